import { ActionButton } from '#renderer/actions/index.ts';
import { useTopicPart } from '#renderer/host/index.ts';
import { currentTarget } from '#renderer/state/route.ts';
import { startLoad, stopLoad } from './load-actions.tsx';

interface LoadButtonProps {
  stream: string;
  variant?: 'outline' | 'quiet';
  size?: 'sm' | 'md';
}

/** The button that starts the load generator on a stream, or stops it if it is already publishing to that stream. */
export function LoadButton({ stream, variant = 'outline', size = 'md' }: LoadButtonProps) {
  const isOnIt = useTopicPart(
    'load.status',
    null,
    (load) => load !== undefined && load.at !== 'idle' && load.at !== 'ended' && load.plan.stream === stream,
  );
  // The load generator works only in the lab, so show no button for other servers.
  if (currentTarget() !== null) return null;
  return isOnIt ? (
    <ActionButton action={stopLoad} context={null} variant={variant} size={size} words="label" />
  ) : (
    <ActionButton action={startLoad} context={{ stream }} variant={variant} size={size} words="label" />
  );
}
