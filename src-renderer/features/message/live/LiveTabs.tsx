import { callsPath, TRACES } from '#renderer/state/paths.ts';
import { navigate } from '#renderer/state/route.ts';
import { BarLinks } from '#renderer/ui/BarLinks.tsx';
import { BarDivider } from '#renderer/ui/ScreenBar.tsx';
import { useLive } from './live-store.ts';

let chosen: string | null = null;

/** The links to the views of Live. */
export function LiveTabs({ current }: { current: 'programs' | 'traces' | 'messages' }) {
  const links = [
    { to: callsPath(), label: 'Programs', isCurrent: current === 'programs' },
    { to: TRACES, label: 'Traces', isCurrent: current === 'traces' },
    { to: '/live', label: 'Messages', isCurrent: current === 'messages' },
  ];
  return (
    <>
      <BarDivider />
      <BarLinks label="Views of Live" links={links} onGo={(to) => navigate((chosen = to))} />
    </>
  );
}

/** Whether the user has chosen the messages last, or, before any choice, is listening to some. */
export function prefersMessages(): boolean {
  return chosen === null ? useLive.getState().id !== null : chosen === '/live';
}
