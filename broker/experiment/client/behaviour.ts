import type { DeliveryInfo } from '#basics/nats/ack-subject.ts';
import { formatLength } from '#basics/text/elapsed.ts';
import { misbehave, type Misbehaviour } from '#broker/cluster/client/index.ts';
import type { ClientFault } from '../model/experiment-file.ts';

/** The operations that a client can apply to a message. */
export interface AckOps {
  ack(): void;
  nak(): void;
  /** The client crashes, and another client replaces it. */
  crash(): void;
  /** Milliseconds since the start of the run. */
  now: number;
}

/** What an experiment's consumer client does with each delivered message. */
export interface Behaviour {
  take(delivery: DeliveryInfo, ackOps: AckOps): void;
}

export type ConsumerFault = Exclude<ClientFault, { kind: 'publisher.repeat' }>;

/** Acks each message at once. */
export function behaves(): Behaviour {
  return { take: (_, ackOps) => ackOps.ack() };
}

/**
 * Returns the behaviour of a consumer client with this fault. The fault is proved when the server redelivers a message
 * that got no ack. The poison message is the first that arrives. The client crashes only once, and acks afterwards.
 *
 * @param proved called once, with the evidence
 */
export function misbehaves(fault: ConsumerFault, proved: (evidence: string, at: number) => void): Behaviour {
  const affected = new Affected(proved);
  const how = misbehaviourOf(fault);
  let firstSeq: number | null = null;
  let hasCrashed = false;
  return {
    take: (delivery, { ack, nak, crash, now }) => {
      firstSeq ??= delivery.streamSeq;
      misbehave(how, {
        isPoison: delivery.streamSeq === firstSeq,
        ack,
        nak,
        hold: () => affected.add(delivery, now),
        ackAfter: (delayMs) => setTimeout(ack, delayMs),
        crashIfHolding: (count) => {
          if (hasCrashed) return ack();
          hasCrashed = affected.count >= count;
          if (hasCrashed) crash();
        },
      });
    },
  };
}

function misbehaviourOf(fault: ConsumerFault): Misbehaviour {
  switch (fault.kind) {
    case 'consumer.silent':
      return { does: 'silent' };
    case 'consumer.nak':
      return { does: 'nak' };
    case 'consumer.slow':
      return { does: 'slow', workMs: fault.work };
    case 'consumer.poison':
      return { does: 'poison' };
    case 'consumer.crash':
      return { does: 'crash', holding: fault.holding };
  }
}

/**
 * Tracks the messages that a misbehaving client did not ack properly. When the server redelivers one of them, the fault
 * has taken effect.
 */
class Affected {
  readonly #since = new Map<number, number>();
  readonly #proved: (evidence: string, at: number) => void;
  #isProved = false;

  constructor(proved: (evidence: string, at: number) => void) {
    this.#proved = proved;
  }

  get count(): number {
    return this.#since.size;
  }

  add({ streamSeq: sequence, attempt: delivery }: DeliveryInfo, now: number): void {
    const before = this.#since.get(sequence);
    this.#since.set(sequence, now);
    if (before === undefined || delivery < 2 || this.#isProved) return;
    this.#isProved = true;
    this.#proved(`sequence ${sequence} came again, delivery ${delivery}, ${formatLength(now - before)} later`, now);
  }
}
