import { formatUptime } from '#basics/text/elapsed.ts';
import type { ConsumerSummary } from '#features/stream/model/consumer.ts';
import type { ChipKind } from '#renderer/ui/Chip.tsx';
import type { IconName } from '#renderer/ui/Icon.tsx';

interface TroubleView {
  kind: ChipKind;
  icon?: IconName | null;
  text: string;
}

const CHIPS = {
  critical: { kind: 'down' },
  warning: { kind: 'late' },
  info: { kind: 'outline', icon: 'info' },
} as const;

/**
 * Returns the chip that shows a consumer's state. A healthy consumer has no colour, and a paused one is not shown as a
 * problem.
 */
export function troubleKind({ figures, trouble, leader, kind }: ConsumerSummary): TroubleView {
  if (figures.paused) return { kind: 'outline', icon: 'pause', text: 'Paused' };
  if (leader === null) return { kind: 'down', text: trouble.text ?? 'No leader' };
  if (trouble.text !== null) return { ...CHIPS[trouble.severity ?? 'warning'], text: sentence(trouble.text) };
  const isIdle = figures.num_pending === 0 && figures.num_ack_pending === 0;
  if (kind === 'pull' && isIdle && figures.num_waiting === 0) return { kind: 'outline', icon: 'pending', text: 'Idle' };
  return { kind: 'outline', icon: 'check', text: isIdle ? 'Caught up' : 'Active' };
}

/**
 * Formats the time since the ack floor last moved, such as "12 s" or "3 d 1 h". Returns "never" if nothing was acked,
 * and a dash if the consumer uses no acks. Returns "not known" after a server restart, which keeps the ack floor but
 * loses its time.
 */
export function lastAckAge(
  { figures, ack_policy }: Pick<ConsumerSummary, 'figures' | 'ack_policy'>,
  now: number,
): string {
  if (ack_policy === 'none') return '–';
  const at = Date.parse(figures.ack_floor.last_active ?? '');
  if (!Number.isNaN(at)) return formatUptime(Math.max(0, now - at));
  return figures.ack_floor.consumer_seq > 0 ? 'not known' : 'never';
}

function sentence(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1);
}
