import { LEDGER_LENGTH } from '../program/model/ledger.ts';
import type { CallRecord, Consumer } from './record.ts';

/** Each ordered consumer has a new name, so only the latest are remembered. */
const MAX_CONSUMERS = 2_000;

/**
 * The calls that wait for a frame. They are kept for all connections together, because the frame can come on another
 * connection than the call, as after a reconnect.
 */
export class OpenCalls {
  /** Publishes and requests that wait for an answer, by reply subject. */
  readonly asked = new Map<string, CallRecord>();
  /** Requests that a program has received and not replied to, by reply subject. */
  readonly received = new Map<string, CallRecord>();
  readonly #consumers = new Map<string, Consumer>();
  #latest: Consumer | null = null;

  consumer(stream: string, name: string): Consumer {
    if (this.#latest?.name === name && this.#latest.stream === stream) return this.#latest;
    const key = `${stream} ${name}`;
    const consumer = this.#consumers.get(key) ?? {
      stream,
      name,
      config: null,
      lastSeq: 0,
      open: new Map(),
      unacked: new Set(),
    };
    // Sets it anew, so that a consumer in use is never among the oldest.
    this.#consumers.delete(key);
    remember(this.#consumers, key, consumer, MAX_CONSUMERS);
    return (this.#latest = consumer);
  }

  /** The publishes, requests and deliveries that wait for an answer. */
  *waiting(): Iterable<CallRecord> {
    yield* this.asked.values();
    for (const { open } of this.#consumers.values()) yield* open.values();
  }

  forget(isOver: (call: CallRecord) => boolean): void {
    const maps: Map<unknown, CallRecord>[] = [this.asked, this.received];
    for (const { open, unacked } of this.#consumers.values()) {
      maps.push(open);
      for (const call of unacked) if (isOver(call)) unacked.delete(call);
    }
    for (const map of maps) for (const [key, call] of map) if (isOver(call)) map.delete(key);
  }
}

/** Adds an entry. Beyond `max` entries, drops the oldest tenth: dropping one at a time makes a `Map` slow. */
export function remember<K, V>(map: Map<K, V>, key: K, value: V, max = LEDGER_LENGTH): void {
  if (map.set(key, value).size <= max) return;
  for (const old of map.keys()) {
    if (map.size <= max * 0.9) break;
    map.delete(old);
  }
}
