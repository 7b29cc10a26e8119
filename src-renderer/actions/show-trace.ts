import type { TraceStart } from '#broker/observe/trace/model/trace.ts';
import { tracePath } from '#renderer/state/paths.ts';
import { navigate } from '#renderer/state/route.ts';
import { defineAction } from './action.ts';

export const showTrace = defineAction<TraceStart>({
  id: 'trace.show',
  icon: 'trace',
  kind: 'plain',
  reads: true,
  title: () => 'Show trace',
  available: (_, { site }) => site?.kind !== 'remote' || 'Only the lab has traces.',
  run: (start) => navigate(tracePath(start)),
});
