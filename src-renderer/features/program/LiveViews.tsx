import { LiveScreen, prefersMessages } from '#renderer/features/message/live/index.ts';
import type { HostClient } from '#renderer/host/index.ts';
import { callsPath, traceStartIn } from '#renderer/state/paths.ts';
import { currentTarget, partsOf, usePath } from '#renderer/state/route.ts';
import { lazyPart } from '#renderer/ui/lazy-part.tsx';

const ProgramsTab = lazyPart(async () => (await import('./calls/ProgramsTab.tsx')).ProgramsTab);
const TracesTab = lazyPart(async () => (await import('./traces/TracesTab.tsx')).TracesTab);
const TraceScreen = lazyPart(async () => (await import('./traces/TraceScreen.tsx')).TraceScreen);
/** A trace in a dialog, for a screen that must stay open. */
export const TraceDialog = lazyPart(async () => (await import('./traces/TraceDialog.tsx')).TraceDialog);

/** The Live screen: the calls of programs, the traces of their messages, or messages as they pass. */
export function LiveViews() {
  const path = usePath();
  const [, tab, ...rest] = partsOf(path);
  if (tab === 'programs') return <ProgramsTab program={rest[0] ?? null} />;
  if (tab !== 'traces') return <LiveScreen />;
  const start = currentTarget() === null ? traceStartIn(rest) : null;
  return start === null ? <TracesTab /> : <TraceScreen start={start} />;
}

/** Where Live opens: with the programs if there are any, unless the user was last among the messages. */
export function liveHome(host: HostClient): string {
  const hasPrograms = currentTarget() === null && Boolean(host.peek('program.list', null)?.length);
  return hasPrograms && !prefersMessages() ? callsPath() : '/live';
}
