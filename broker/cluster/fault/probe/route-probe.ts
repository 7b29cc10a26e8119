import { randomBytes } from 'node:crypto';
import { setTimeout as delay } from 'node:timers/promises';
import { RawClient, type Login } from '../../login/index.ts';
import { Mailbox } from './mailbox.ts';

const DIAL_MS = 1_000;
/** Time for the subscriptions to propagate between the servers. */
const INTEREST_MS = 2_000;
const ASK_EVERY_MS = 25;

/** `forward` is from the probe's first server (a) to its second (b). */
export type ProbeDirection = 'forward' | 'backward';

/**
 * Sends test messages between two servers to measure their route. It connects directly to each server, so that the
 * route is the only link that the messages pass. Open it before the fault, because afterwards the servers may not learn
 * about each other's subscriptions.
 */
export class RouteProbe {
  readonly #a: RawClient;
  readonly #b: RawClient;
  readonly #subjects: Record<ProbeDirection, string>;
  readonly #boxes: Record<ProbeDirection, Mailbox>;

  private constructor(a: RawClient, b: RawClient) {
    const name = `_jetlab.probe.${randomBytes(6).toString('hex')}`;
    this.#a = a;
    this.#b = b;
    this.#subjects = { forward: `${name}.forward`, backward: `${name}.backward` };
    this.#boxes = { forward: new Mailbox(), backward: new Mailbox() };
    b.subscribe(this.#subjects.forward, (bytes) => this.#boxes.forward.put(bytes));
    a.subscribe(this.#subjects.backward, (bytes) => this.#boxes.backward.put(bytes));
  }

  /**
   * Opens a probe between two servers. `null` if a server does not respond, or if messages do not pass in both
   * directions within two seconds.
   */
  static async open(portA: number, portB: number, login: Login): Promise<RouteProbe | null> {
    const [a, b] = await Promise.all([RawClient.dial(portA, login, DIAL_MS), RawClient.dial(portB, login, DIAL_MS)]);
    if (a.at !== 'answers' || b.at !== 'answers') {
      if (a.at === 'answers') a.client.close();
      if (b.at === 'answers') b.client.close();
      return null;
    }
    const probe = new RouteProbe(a.client, b.client);
    if (await probe.#passesMessages()) return probe;
    probe.close();
    return null;
  }

  /** Measures a round trip in milliseconds; `null` if it took longer than `withinMs`. */
  async roundTrip(withinMs: number): Promise<number | null> {
    const sentAt = performance.now();
    const there = this.#boxes.forward.next(withinMs);
    this.send('forward', 16);
    if (!(await there)) return null;
    const back = this.#boxes.backward.next(withinMs - (performance.now() - sentAt));
    this.send('backward', 16);
    return (await back) ? performance.now() - sentAt : null;
  }

  send(direction: ProbeDirection, bytes: number): void {
    const client = direction === 'forward' ? this.#a : this.#b;
    // The payload is random so that it cannot be compressed. Servers compress the data on a slow leaf connection.
    client.publish(this.#subjects[direction], randomBytes(bytes));
  }

  /** How many messages have arrived. */
  arrived(direction: ProbeDirection): { messages: number; bytes: number } {
    const { messages, bytes } = this.#boxes[direction];
    return { messages, bytes };
  }

  /** Resolves with `true` when this many messages have arrived since the probe was opened. */
  hasArrived(direction: ProbeDirection, messages: number, withinMs: number): Promise<boolean> {
    return this.#boxes[direction].reaches(messages, withinMs);
  }

  close(): void {
    this.#a.close();
    this.#b.close();
  }

  async #passesMessages(): Promise<boolean> {
    const deadline = performance.now() + INTEREST_MS;
    const boxes = Object.values(this.#boxes);
    while (performance.now() < deadline) {
      this.send('forward', 1);
      this.send('backward', 1);
      const observed = Promise.all(boxes.map((box) => box.reaches(1, ASK_EVERY_MS)));
      if ((await observed).every(Boolean)) {
        await this.#quiet();
        return true;
      }
    }
    return false;
  }

  /** Waits until no more messages arrive, because a later measurement would count those that are still in flight. */
  async #quiet(): Promise<void> {
    let before = -1;
    for (;;) {
      const now = this.arrived('forward').messages + this.arrived('backward').messages;
      if (now === before) return;
      before = now;
      await delay(ASK_EVERY_MS);
    }
  }
}
