import type { Delivery } from '#features/consumer/model/playground.ts';
import type { ChipKind } from '#renderer/ui/Chip.tsx';
import type { IconName } from '#renderer/ui/Icon.tsx';
import { latency } from '#renderer/ui/times.ts';

export function formatMaxDeliver(maxDeliver: number): string {
  return maxDeliver < 0 ? 'without limit' : `at most ${maxDeliver}`;
}

/** Milliseconds until the ack wait ends; `null` if the consumer uses no acks. */
export function leftMs(delivery: Delivery, now: number): number | null {
  return delivery.deadline === null ? null : Math.max(0, delivery.deadline - now);
}

/** Returns the kind, icon and text of the chip that shows a delivery's state. */
export function stateChip(delivery: Delivery, now: number): { kind: ChipKind; icon: IconName; text: string } {
  const { state } = delivery;
  switch (state.at) {
    case 'open': {
      const left = leftMs(delivery, now);
      return left === null
        ? { kind: 'outline', icon: 'check', text: 'no ack needed' }
        : { kind: 'outline', icon: 'clock', text: `${Math.ceil(left / 1_000)} s left` };
    }
    case 'late':
      return { kind: 'late', icon: 'clock', text: 'ack wait is over' };
    case 'acked':
      return { kind: 'ok', icon: 'check', text: 'acked' };
    case 'double-acked':
      return { kind: 'ok', icon: 'check', text: `acked, confirmed in ${latency(state.tookMs)}` };
    case 'naked':
      return { kind: 'late', icon: 'restart', text: 'nak sent' };
    case 'termed':
      return { kind: 'down', icon: 'stop', text: 'terminated' };
    case 'unanswered':
      return { kind: 'down', icon: 'error', text: 'not confirmed' };
  }
}
