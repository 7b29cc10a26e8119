import type { HeldMessage } from '#features/consumer/model/next-delivery.ts';
import type { ConsumerFigures } from '#features/stream/model/consumer.ts';

/** The behaviour of a simulated application: how it publishes and processes messages. Times are in seconds. */
export interface Everyday {
  /** Messages published in the second `at`. */
  publishes(at: number): number;
  /** Clients that run in the second `at`. */
  clients(at: number): number;
  /** Seconds of work for each message. */
  work: number;
  /** Messages that a client takes at a time. */
  batch: number;
  ackWait: number;
  maxAckPending: number;
}

interface Held {
  /** When the client acks the message. */
  done: number;
  /** When the server redelivers the message if it gets no ack. */
  due: number;
  isAgain: boolean;
}

const STEP = 0.1;

/** The state of the simulated consumer at the second `at`, as a diagnosis would read it. */
export interface Moment {
  at: number;
  first: ConsumerFigures;
  second: ConsumerFigures;
  /** The unacked messages, as in the consumer's state file. */
  held: HeldMessage[];
  /** When the oldest undelivered message arrived; `null` if there is none. */
  waitsSince: number | null;
}

/**
 * Simulates the counters of a pull consumer, second by second. A client pulls a batch, processes one message after the
 * other, sends in-progress acks, and pulls again. The messages of a client that has exited are redelivered after
 * ack_wait.
 */
export function* figuresOf(options: Everyday, seconds: number): Generator<Moment> {
  /** How many messages came in each second. */
  const came: number[] = [0];
  let [stored, pending, deliveries, last, lastAck] = [0, 0, 0, 0, 0];
  let clients: Held[][] = [];
  let orphans: Held[] = [];
  const iso = (at: number): string | null => (at === 0 ? null : new Date(at * 1_000).toISOString());
  const sample = (): ConsumerFigures => {
    const held = [...clients.flat(), ...orphans];
    const position = { consumer_seq: deliveries, stream_seq: stored - pending, last_active: iso(last) };
    const floor = { consumer_seq: deliveries - held.length, stream_seq: stored - pending - held.length };
    return {
      num_pending: pending,
      num_ack_pending: held.length,
      num_waiting: clients.filter((client) => client.length === 0).length,
      num_redelivered: held.filter((held) => held.isAgain).length,
      delivered: position,
      ack_floor: { ...floor, last_active: iso(lastAck) },
      paused: false,
      pauseRemainingMs: null,
      push_bound: null,
      priority_groups: [],
    };
  };
  const oldest = (): number | null => {
    let at = came.length;
    for (let left = pending; left > 0; left -= came[at] ?? 0) at -= 1;
    return pending === 0 ? null : at;
  };
  for (let at = 1; at <= seconds; at += 1) {
    came.push(options.publishes(at));
    stored += came[at] ?? 0;
    pending += came[at] ?? 0;
    const running = options.clients(at);
    orphans.push(...clients.slice(running).flat());
    clients = [
      ...clients.slice(0, running),
      ...Array.from({ length: Math.max(0, running - clients.length) }, () => []),
    ];
    let first = sample();
    for (let now = at; now < at + 1 - STEP / 2; now += STEP) {
      if (Math.abs(now - at - 3 * STEP) < STEP / 2) first = sample();
      clients = clients.map((held) => {
        const open = held.filter((held) => held.done > now);
        if (open.length < held.length) lastAck = now;
        // The client sends in-progress acks. They postpone the redelivery, but change no counter.
        if (Math.floor(now) % 10 === 0) for (const held of open) held.due = now + options.ackWait;
        return open;
      });
      for (const held of clients.filter((client) => client.length === 0)) {
        const freeSlots = options.maxAckPending - clients.flat().length - orphans.length;
        const again = orphans.filter((orphan) => orphan.due <= now).slice(0, options.batch);
        const fresh = Math.max(0, Math.min(pending, freeSlots, options.batch - again.length));
        orphans = orphans.filter((orphan) => !again.includes(orphan));
        pending -= fresh;
        for (let i = 0; i < again.length + fresh; i += 1)
          held.push({ done: now + (i + 1) * options.work, due: now + options.ackWait, isAgain: i < again.length });
        deliveries += held.length;
        if (held.length > 0) last = now;
      }
    }
    const held = [...clients.flat(), ...orphans].map(({ due, isAgain }, i) => {
      return { seq: i + 1, deliveries: isAgain ? 2 : 1, due: due * 1_000 };
    });
    yield { at, first, second: sample(), held, waitsSince: oldest() };
  }
}
