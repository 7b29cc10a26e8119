import type { JetlabError } from '#basics/errors/errors.ts';
import type { Actor } from '#broker/cluster/lab/model/node.ts';
import {
  contract,
  type Contract,
  type Host,
  type ParamsOf,
  type TopicName,
  type ValueOf,
} from '#features/contracts.ts';
import { createPartOfHost, type AnsweredCall } from './create-host.ts';
import type { Served, ValueSource } from './serve.ts';

type Part = Partial<Served<Contract>>;

/**
 * The registry of all services of a host, by the names of their commands, topics and feeds. Services call each other
 * through these names, not through object references. So they can be added in any order, as long as none is called
 * before `begin`.
 */
export class Router {
  /** The services that are the same for the lab and for every connection. */
  readonly everywhere: Part = {};
  readonly #served: Part = {};
  readonly #begins: (() => void)[] = [];
  readonly #listeners: ((call: AnsweredCall) => void)[] = [];
  readonly #guards: ((name: string) => void)[] = [];
  /** Called for unexpected errors, that is, anything but a `JetlabError`. */
  readonly onBug: (name: string, error: unknown) => void;
  readonly #explain: (error: JetlabError) => JetlabError;

  /** @param explain can replace an error with one that names its real cause, such as a full disk */
  constructor(onBug: (name: string, error: unknown) => void, explain: (error: JetlabError) => JetlabError) {
    this.onBug = onBug;
    this.#explain = explain;
  }

  add(part: Part): void {
    Object.assign(this.#served, part);
  }

  addEverywhere(part: Part): void {
    Object.assign(this.everywhere, part);
    this.add(part);
  }

  /** Adds a listener for the result of every command, from any client. */
  onAnswered(listener: (call: AnsweredCall) => void): void {
    this.#listeners.push(listener);
  }

  /** Adds a check that runs before every command, and refuses it by throwing. */
  guard(check: (name: string) => void): void {
    this.#guards.push(check);
  }

  hostFor(actor: Actor): Host {
    const onAnswered = (call: AnsweredCall): void => this.#listeners.forEach((listener) => listener(call));
    const admit = async (name: string): Promise<void> => this.#guards.forEach((check) => check(name));
    return createPartOfHost(this.#served, { actor, admit, onAnswered, onBug: this.onBug, explain: this.#explain });
  }

  /**
   * Returns the source of a topic's values, for use inside the host. Listen with its `tap` to avoid the more frequent
   * polling that a subscriber causes.
   */
  source<K extends TopicName>(name: K, params: ParamsOf<K>): ValueSource<ValueOf<K>> {
    const served = this.#served[name] as { handler(params: unknown): ValueSource<ValueOf<K>> } | undefined;
    if (served === undefined) throw new Error(`Nothing serves ${name} yet`);
    return served.handler(params);
  }

  /** Adds a callback that `begin` runs, once all services have been added. */
  onBegin(start: () => void): void {
    this.#begins.push(start);
  }

  /** Call this when every service has been added. @throws Error if a part of the contract has no service */
  begin(): void {
    const missing = Object.keys(contract).filter((name) => !Object.hasOwn(this.#served, name));
    if (missing.length > 0) throw new Error(`Nothing serves ${missing.join(', ')}`);
    for (const start of this.#begins) start();
  }
}
