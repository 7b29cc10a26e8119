import { commandError } from '#basics/errors/command-errors.ts';
import { JetlabError, type ErrorData } from '#basics/errors/errors.ts';
import type { ConnectionId } from '#basics/nats/connection.ts';
import type { Host } from '#features/contracts.ts';
import type { ClientFrame, HostFrame } from './wire.ts';

type Delivery = Extract<HostFrame, { t: 'value' | 'batch' }>;
type OnRefused = (error: JetlabError) => void;

interface Subscription {
  frame: Extract<ClientFrame, { t: 'watch' }>;
  deliver: (frame: Delivery) => void;
  onRefused: OnRefused | undefined;
}

/**
 * Turns calls and subscriptions into the frames of `wire.ts`, and matches the host's answers to them. Used by windows
 * and the command line. The caller owns the connection, and must report its events to this class. This file imports
 * only types from the contract, so that short CLI commands start quickly.
 */
export class WireClient {
  readonly #send: (frame: ClientFrame) => void;
  readonly #onRefused: (error: JetlabError, name: string) => void;
  readonly #calls = new Map<number, { resolve: (output: never) => void; reject: (error: unknown) => void }>();
  readonly #subscriptions = new Map<number, Subscription>();
  #nextId = 1;
  #isOpen = false;

  /**
   * @param send is called only while the connection is open. It throws if a frame is too large.
   * @param onRefused is called for each refused subscription that has no handler of its own
   */
  constructor(send: (frame: ClientFrame) => void, onRefused: (error: JetlabError, name: string) => void = () => {}) {
    this.#send = send;
    this.#onRefused = onRefused;
  }

  /** Returns the API for a connection to other servers, or for the lab if `target` is `null`. */
  hostOf(target: ConnectionId | null): Host {
    const about = target === null ? {} : { site: target };
    const subscribe = (name: string, params: unknown, deliver: Subscription['deliver'], onRefused?: OnRefused) =>
      this.#subscribe({ frame: { t: 'watch', id: this.#nextId++, name, params, ...about }, deliver, onRefused });
    return {
      call: (name, input) => this.#call({ t: 'call', id: this.#nextId++, name, input, ...about }),
      watch: (name, params, onValue, onRefused) =>
        subscribe(name, params, (got) => got.t === 'value' && onValue(got.value as never), onRefused),
      follow: (name, params, onBatch, onRefused) =>
        subscribe(
          name,
          params,
          (got) => got.t === 'batch' && onBatch({ items: got.items as never[], dropped: got.dropped }, got.restarted),
          onRefused,
        ),
    };
  }

  /** Call this when the host has sent its welcome. Starts all subscriptions again. */
  opened(): void {
    this.#isOpen = true;
    for (const { frame } of this.#subscriptions.values()) this.#send(frame);
  }

  /** Call this when the connection is lost. Pending calls reject, because it is unknown whether they took effect. */
  lost(): void {
    this.#isOpen = false;
    for (const { reject } of this.#calls.values()) reject(commandError('host-disconnected', {}));
    this.#calls.clear();
  }

  receive(frame: HostFrame): void {
    if (!('id' in frame)) return;
    const call = this.#calls.get(frame.id);
    const subscription = this.#subscriptions.get(frame.id);
    this.#calls.delete(frame.id);
    if (frame.t === 'answer') call?.resolve(frame.output as never);
    else if (frame.t !== 'refusal') subscription?.deliver(frame);
    else {
      const error = JetlabError.fromData(frame.error as ErrorData);
      if (subscription === undefined) call?.reject(error);
      else if (subscription.onRefused) subscription.onRefused(error);
      else this.#onRefused(error, subscription.frame.name);
    }
  }

  #call(frame: Extract<ClientFrame, { t: 'call' }>): Promise<never> {
    return new Promise((resolve, reject) => {
      if (!this.#isOpen) throw commandError('host-disconnected', {});
      this.#calls.set(frame.id, { resolve, reject });
      try {
        this.#send(frame);
      } catch (error) {
        this.#calls.delete(frame.id);
        throw error;
      }
    });
  }

  #subscribe(subscription: Subscription): () => void {
    const { id } = subscription.frame;
    this.#subscriptions.set(id, subscription);
    if (this.#isOpen) this.#send(subscription.frame);
    return () => {
      if (this.#subscriptions.delete(id) && this.#isOpen) this.#send({ t: 'unwatch', id });
    };
  }
}
