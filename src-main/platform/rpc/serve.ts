import type { z } from 'zod';
import type { Actor } from '#broker/cluster/lab/model/node.ts';
import type { Batch, Command, Feed, Topic } from '../protocol/contract.ts';

/** The caller of a command. It is recorded as the actor of the command's effects. */
export interface Caller {
  actor: Actor;
  /**
   * Aborted when the calling client exits or is killed. Set only for clients that have asked for their faults, loads
   * and experiments to end with them.
   */
  gone?: AbortSignal;
}

/**
 * Calls `end` when the caller disconnects, if the caller has asked for its work to end with it. Calls it at once if the
 * caller is already gone.
 */
export function endWithCaller({ gone }: Caller, end: () => unknown): void {
  // Errors are ignored: no caller is left to receive them, and the work has usually ended already.
  const run = (): void =>
    void Promise.resolve()
      .then(end)
      .catch(() => undefined);
  if (gone?.aborted) run();
  else gone?.addEventListener('abort', run, { once: true });
}

/**
 * How soon a new value is delivered. `now` delivers it at once, and is for a change of state. `measure` is for a
 * changed measurement: it waits for the next delivery interval, and only the latest value is sent.
 */
export type Urgency = 'now' | 'measure';

/** The source of a topic's values. Delivers the current value at once, if there is one, then each new value. */
export interface ValueSource<T> {
  subscribe(deliver: (value: T) => void): () => void;
  /**
   * Adds a listener that receives every value as it is set. Unlike a subscriber, it does not cause more frequent
   * polling.
   */
  tap?(listener: (value: T, urgency: Urgency) => void): () => void;
}

/** Returns the current value of a source; `undefined` if it has none yet. */
export function valueOf<T>(source: ValueSource<T>): T | undefined {
  let current: T | undefined;
  const unsubscribe = source.subscribe((value) => void (current = value));
  unsubscribe();
  return current;
}

/**
 * The source of a feed's items. The first batch has the earlier items that are still in memory, and `restarted: true`.
 */
export interface ItemSource<T> {
  subscribe(deliver: (batch: Batch<T>, restarted: boolean) => void): () => void;
}

/** The return type of a command's handler. If the command's output is `null`, the handler may also return nothing. */
type Answer<T> = [T] extends [null] ? null | void : T;

type HandlerOf<Spec> =
  Spec extends Command<infer I, infer O>
    ? (input: z.output<I>, caller: Caller) => Promise<Answer<z.input<O>>> | Answer<z.input<O>>
    : Spec extends Topic<infer P, infer V>
      ? (params: z.output<P>) => ValueSource<z.input<V>>
      : Spec extends Feed<infer P, infer T>
        ? (params: z.output<P>) => ItemSource<z.input<T>>
        : never;

export type Handlers<Part> = { [K in keyof Part]: HandlerOf<Part[K]> };
export type Served<Part> = { [K in keyof Part]: { spec: Part[K]; handler: HandlerOf<Part[K]> } };

/**
 * Binds the handlers of one part of the contract to its names. A missing handler, or one with the wrong type, does not
 * compile. All parts together make up the services that `createHost` takes.
 */
export function serve<Part extends object>(part: Part, handlers: Handlers<Part>): Served<Part> {
  const served: Partial<Served<Part>> = {};
  for (const name of Object.keys(part) as (keyof Part)[]) {
    served[name] = { spec: part[name], handler: handlers[name] };
  }
  return served as Served<Part>;
}
