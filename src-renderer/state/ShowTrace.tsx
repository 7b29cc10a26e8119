import type { TraceStart } from '#broker/observe/trace/model/trace.ts';
import type { PublishResult } from '#features/message/model/publish.ts';
import { useTopicPart } from '#renderer/host/index.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { IconButton } from '#renderer/ui/IconButton.tsx';
import { tracePath } from './paths.ts';
import { currentTarget, navigate } from './route.ts';

interface ShowTraceProps {
  start: TraceStart;
  size?: 'sm' | 'md';
  /** Makes it an icon with this label, for a row of a list. */
  iconLabel?: string;
  onShown?: (() => void) | undefined;
}

/** Opens the trace of a message. Only the lab has traces, so on other servers it is nothing. */
export function ShowTrace({ start, size = 'sm', iconLabel, onShown }: ShowTraceProps) {
  if (currentTarget() !== null) return null;
  const show = () => {
    navigate(tracePath(start));
    onShown?.();
  };
  if (iconLabel !== undefined) return <IconButton icon="trace" size={size} label={iconLabel} onPress={show} />;
  return (
    <Button icon="trace" size={size} onPress={show}>
      Show trace
    </Button>
  );
}

interface SentProps {
  subject: string;
  /** A time shortly before it was sent. */
  at: number;
  result: PublishResult | null;
  onShown?: (() => void) | undefined;
}

/** Opens the trace of a message that Jetlab has sent since the lab started. */
export function ShowTraceOfSent({ subject, at, result, onShown }: SentProps) {
  const startedAt = useTopicPart('lab.snapshot', null, (lab) => lab?.startedAt ?? null);
  if (result === null || result.at === 'refused' || startedAt === null || at < startedAt) return null;
  const ack = result.at === 'acked' && !result.ack.isUnconfirmed ? result.ack : null;
  return (
    <ShowTrace start={ack ? { stream: ack.stream, sequence: ack.seq } : { subject, since: at }} onShown={onShown} />
  );
}
