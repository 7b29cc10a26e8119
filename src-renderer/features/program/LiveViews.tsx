import { LiveScreen, prefersMessages } from '#renderer/features/message/live/index.ts';
import type { HostClient } from '#renderer/host/index.ts';
import { callsPath } from '#renderer/state/paths.ts';
import { currentTarget, partsOf, usePath } from '#renderer/state/route.ts';
import { lazyPart } from '#renderer/ui/lazy-part.tsx';

const ProgramsTab = lazyPart(async () => (await import('./calls/ProgramsTab.tsx')).ProgramsTab);

/** The Live screen: the calls of programs, or messages as they pass. */
export function LiveViews() {
  const [, tab, program] = partsOf(usePath());
  return tab === 'programs' ? <ProgramsTab program={program ?? null} /> : <LiveScreen />;
}

/** Where Live opens: with the programs if there are any, unless the user was last among the messages. */
export function liveHome(host: HostClient): string {
  const hasPrograms = currentTarget() === null && Boolean(host.peek('program.list', null)?.length);
  return hasPrograms && !prefersMessages() ? callsPath() : '/live';
}
