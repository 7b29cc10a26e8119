import type { Delivery } from '#domain/consumer/delivery.ts';
import type { ClientFault } from '#domain/experiment/experiment-file.ts';
import { formatLength } from '#domain/text/elapsed.ts';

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
  take(delivery: Delivery, ackOps: AckOps): void;
}

export type ConsumerFault = Exclude<ClientFault, { kind: 'publisher.repeat' }>;

/** Acks each message at once. */
export function behaves(): Behaviour {
  return { take: (_, ackOps) => ackOps.ack() };
}

/**
 * Returns the behaviour of a consumer client with this fault. The fault is proved when the server redelivers a message
 * that got no ack.
 *
 * @param proved called once, with the evidence
 */
export function misbehaves(fault: ConsumerFault, proved: (evidence: string, at: number) => void): Behaviour {
  const affected = new Affected(proved);
  switch (fault.kind) {
    case 'consumer.silent':
      return { take: (delivery, ackOps) => affected.add(delivery, ackOps.now) };
    case 'consumer.nak':
      return {
        take: (delivery, ackOps) => {
          affected.add(delivery, ackOps.now);
          ackOps.nak();
        },
      };
    case 'consumer.slow':
      return {
        take: (delivery, ackOps) => {
          affected.add(delivery, ackOps.now);
          setTimeout(() => ackOps.ack(), fault.work);
        },
      };
    case 'consumer.poison':
      return poison(affected);
    case 'consumer.crash':
      return crash(fault.holding, affected);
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

  add({ sequence, delivery }: Delivery, now: number): void {
    const before = this.#since.get(sequence);
    this.#since.set(sequence, now);
    if (before === undefined || delivery < 2 || this.#isProved) return;
    this.#isProved = true;
    this.#proved(`sequence ${sequence} came again, delivery ${delivery}, ${formatLength(now - before)} later`, now);
  }
}

/** Naks every delivery of the first message that it receives, and acks all other messages. */
function poison(affected: Affected): Behaviour {
  let poisoned: number | null = null;
  return {
    take: (delivery, ackOps) => {
      poisoned ??= delivery.sequence;
      if (delivery.sequence !== poisoned) return ackOps.ack();
      affected.add(delivery, ackOps.now);
      ackOps.nak();
    },
  };
}

/**
 * Receives messages without acking them until it has as many as `holding`, then crashes. Acks the messages that arrive
 * after the crash.
 */
function crash(holding: number, affected: Affected): Behaviour {
  let isOver = false;
  return {
    take: (delivery, ackOps) => {
      affected.add(delivery, ackOps.now);
      if (isOver) return ackOps.ack();
      if (affected.count < holding) return;
      isOver = true;
      ackOps.crash();
    },
  };
}
