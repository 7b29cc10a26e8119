import { Emitter } from '#basics/emitter.ts';
import { isJetlabError, type JetlabError, type ErrorData } from '#basics/errors/errors.ts';
import { natsError } from '#basics/errors/nats-errors.ts';
import { toErrorData } from '#basics/errors/to-error-data.ts';
import { formatFew } from '#basics/text/count.ts';
import type { NodeName } from '#broker/cluster/lab/model/node.ts';
import { Jsz, type ConsumerDetail, type StreamDetail } from '#broker/cluster/monitor/index.ts';
import type { Advisory } from '#broker/cluster/raft/model/advisory.ts';
import type { RaftGroup } from '#broker/cluster/raft/model/raft.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';
import type { Cell } from '#platform/rpc/cell.ts';
import { allConsumers } from './consumer-pages.ts';
import { findStreams, type Denied } from './find-streams.ts';
import { GivenUpCounts } from './given-up-counts.ts';
import { groupOf, silentGroup } from './group-of.ts';
import type { NodeAnswer } from './node-answers.ts';
import type { TargetPoller } from './target.ts';

/**
 * The poll interval is `POLL_MS`, or `PER_STREAM_MS` times the number of streams if that is longer. It grows with the
 * streams because in a cluster, one list of 200 streams costs the servers about 300 messages.
 */
const POLL_MS = 5_000;
const PER_STREAM_MS = 30;
/** The slow poll interval, used while only Jetlab's history needs the data and no window shows it. */
const CALM_EVERY_MS = 30_000;
/**
 * The burst size for requests that list a stream's consumers. After a burst, only two requests per second are sent. A
 * CLI command polls only once, so it may use a larger burst, as an audit does.
 */
const AT_ONCE = 8;
export const AT_ONCE_FOR_COMMAND = 40;
const REQUEST_EVERY_MS = 500;
/** Errors that do not change until the connection is opened again. */
const REFUSALS = ['not-permitted', 'jetstream-not-for-account'] as const;
const MAX_NAMED = 3;
/** The minimum time between two polls, because the events that trigger them arrive in bursts. */
const SOONEST_MS = 250;
const TIMEOUT_MS = 10_000;

/** The consumers of a stream that answered, and the names of those that did not. */
interface Consumers {
  details: ConsumerDetail[];
  missing: string[];
}

interface WatchOptions {
  /** `null` while the target is closed. */
  account: () => AccountSession | null;
  /** The server that Jetlab is connected to; `null` while there is none. */
  server: () => NodeName | null;
  groups: Cell<RaftGroup[]>;
  /** The burst size: how many consumer lists a poll requests without a pause in between. Defaults to `AT_ONCE`. */
  atOnce?: number;
  /** Called with the reason why the list of streams is incomplete, or with `null` if it is complete. */
  onProblem(problem: ErrorData | null): void;
}

/**
 * Polls the streams and consumers of an account on remote servers, only while a subscriber or the history needs them.
 * It reads in pages, with at most two requests per second on average.
 */
export class RemotePoller implements TargetPoller {
  readonly givenUp = new GivenUpCounts();
  readonly #options: WatchOptions;
  readonly #listeners = new Emitter();
  readonly #reasons: (() => boolean)[] = [];
  #isWantedCalmly = (): boolean => false;
  /**
   * For each stream, the number of subscribers to its list of consumers. The key `null` counts the subscribers to the
   * consumers of all streams.
   */
  readonly #watchedStreams = new Map<string | null, number>();
  readonly #consumers = new Map<string, Consumers>();
  #streams: StreamDetail[] = [];
  #isClosed = false;
  apartMs = CALM_EVERY_MS;
  /** Streams that did not answer the last time. */
  #silent: readonly string[] = [];
  #denied: (Denied & { account: AccountSession }) | null = null;
  readonly #deniedConsumers = new Map<string, JetlabError>();
  #first = Promise.withResolvers<void>();
  #onFailure: (error: unknown) => void = () => undefined;
  /** When the last complete list came, in milliseconds since the epoch. */
  completeAt: number | null = null;
  /** How many of the streams are known. Before the first response, an empty list does not mean that there are none. */
  #known: 'none' | 'some' | 'all' = 'none';
  #wake: () => void = () => undefined;

  constructor(options: WatchOptions) {
    this.#options = options;
    void this.#loop();
  }

  get answers(): NodeAnswer[] {
    const node = this.#options.server();
    if (node === null && this.#streams.length === 0) return [];
    const streams = this.#streams.map((stream) => ({
      ...stream,
      consumer_detail: this.#consumers.get(stream.name)?.details ?? [],
    }));
    if (this.#known === 'none') return [{ node: node ?? '', jsz: null, isOfLeaders: true }];
    const jsz = { ...Jsz.parse({}), account_details: [{ name: '', stream_detail: streams }] };
    return [{ node: node ?? '', jsz, isOfLeaders: true }];
  }

  /**
   * Whether the poller has received the wanted data: all streams (`all`), at least some of them (`some`), or the
   * consumers of a stream (`consumersOf`, where `null` means every stream).
   */
  knows(what: 'all' | 'some' | { consumersOf: string | null }): boolean {
    if (what === 'some') return this.#known !== 'none';
    if (this.#known !== 'all' || what === 'all') return this.#known === 'all';
    const { consumersOf } = what;
    return this.#streams.every(
      ({ name, state }) =>
        (consumersOf !== null && name !== consumersOf) || state.consumer_count === 0 || this.#consumers.has(name),
    );
  }

  /** Every server that is named in an answer. */
  get nodes(): NodeName[] {
    return [
      ...new Set(this.#options.groups.value.flatMap(({ members }) => members.map(({ node }) => node))),
    ].toSorted();
  }

  onAssets(notify: () => void): () => void {
    return this.#listeners.on(notify);
  }

  alsoWatchedBy(isWatched: () => boolean): void {
    this.#reasons.push(isWatched);
  }

  /** Polls at the slow interval while `isWanted` returns true. */
  pollSlowlyWhile(isWanted: () => boolean): void {
    this.#isWantedCalmly = isWanted;
  }

  watchersChanged(): void {
    this.pollNow();
  }

  watchConsumers(stream: string | null): () => void {
    this.#watchedStreams.set(stream, (this.#watchedStreams.get(stream) ?? 0) + 1);
    this.pollNow();
    return () => {
      const left = (this.#watchedStreams.get(stream) ?? 1) - 1;
      if (left === 0) this.#watchedStreams.delete(stream);
      else this.#watchedStreams.set(stream, left);
    };
  }

  get isIdle(): boolean {
    return !this.#reasons.some((isWatchedBy) => isWatchedBy()) && !this.#isWantedCalmly();
  }

  pollNow(): void {
    this.#wake();
  }

  /** Resolves when the servers have listed their streams, or have returned an error. */
  async firstPoll(): Promise<void> {
    await this.#first.promise;
  }

  /** Sets the callback for when the servers fail to list the streams or consumers. */
  onFailure(notify: (error: unknown) => void): void {
    this.#onFailure = notify;
  }

  /** Forgets the streams. Call it when the target has been closed. */
  forget(): void {
    this.#consumers.clear();
    this.#known = 'none';
    this.completeAt = null;
    this.#silent = [];
    this.#deniedConsumers.clear();
    this.#first.resolve();
    this.#first = Promise.withResolvers<void>();
    this.#show([]);
  }

  close(): void {
    this.#isClosed = true;
    this.#wake();
  }

  /** Handles an advisory about a stream or a consumer. */
  handleAdvisory(advisory: Advisory): void {
    this.givenUp.handleAdvisory(advisory);
    this.pollNow();
  }

  async #loop(): Promise<void> {
    while (!this.#isClosed) {
      const account = this.#options.account();
      const isWatched = this.#reasons.some((isWatchedBy) => isWatchedBy());
      if (account === null || this.#options.server() === null || this.isIdle) {
        await this.#pause(null);
        continue;
      }
      try {
        const problem = await this.#pollStreams(account);
        await this.#pollAllConsumers(account);
        this.#options.onProblem(problem);
      } catch (error) {
        this.#options.onProblem(toErrorData(error, 'stream.list'));
        this.#onFailure(error);
        this.#listeners.emit();
      }
      this.#first.resolve();
      this.apartMs = Math.max(isWatched ? POLL_MS : CALM_EVERY_MS, this.#streams.length * PER_STREAM_MS);
      await this.#pause(this.apartMs);
    }
  }

  /**
   * Lists the streams, and passes each page on to the listeners as it arrives. Returns an error if some streams are
   * missing from the list, and otherwise `null`.
   */
  async #pollStreams(account: AccountSession): Promise<ErrorData | null> {
    const known = this.#denied?.account === account ? this.#denied : null;
    const listing = findStreams(account, (page) => this.#showPage(page), known);
    const { infos, missing, problem, denied } = await listing.catch((error: unknown) => {
      if (REFUSALS.some((code) => isJetlabError(error, code))) this.#denied = { account, error, allowed: [] };
      throw error;
    });
    if (denied !== undefined) this.#denied = { account, ...denied };
    this.#known = 'all';
    this.completeAt = problem === null ? Date.now() : null;
    this.#silent = missing;
    this.#show(detailsOf(infos));
    if (missing.length === 0) return problem;
    return natsError('no-leader', { asset: formatFew(missing.toSorted(), MAX_NAMED) }).toData();
  }

  #showPage(page: readonly unknown[]): void {
    const found = detailsOf(page);
    const names = new Set(found.map(({ name }) => name));
    if (this.#known === 'none') this.#known = 'some';
    this.#show([...found, ...this.#streams.filter(({ name }) => !names.has(name))]);
  }

  async #pollAllConsumers(account: AccountSession): Promise<void> {
    const wanted = this.#streams.filter(
      ({ name, state }) =>
        (this.#watchedStreams.has(null) || this.#watchedStreams.has(name)) && state.consumer_count > 0,
    );
    for (const name of this.#consumers.keys()) {
      if (!wanted.some((item) => item.name === name)) this.#consumers.delete(name);
    }
    for (const [at, { name }] of wanted.entries()) {
      if (this.#isClosed) return;
      if (at >= (this.#options.atOnce ?? AT_ONCE))
        await new Promise((resolve) => setTimeout(resolve, REQUEST_EVERY_MS));
      const denied = this.#deniedConsumers.get(name);
      if (denied !== undefined) throw denied;
      const consumers = await this.#consumersOf(account, name).catch((error: unknown) => {
        if (isJetlabError(error, 'not-permitted')) this.#deniedConsumers.set(name, error);
        throw error;
      });
      this.#consumers.set(name, consumers);
      this.#show(this.#streams);
    }
  }

  async #consumersOf(account: AccountSession, stream: string): Promise<Consumers> {
    const context = { request: `the consumers of ${stream}`, stream, timeoutMs: TIMEOUT_MS };
    const { infos, missing } = await allConsumers((offset) => account.api.listConsumers(stream, context, { offset }));
    const [detail] = detailsOf([{ config: { name: stream }, consumer_detail: infos }]);
    return { details: detail?.consumer_detail ?? [], missing };
  }

  #show(streams: StreamDetail[]): void {
    this.#streams = streams;
    const server = this.#options.server();
    const groups = streams.flatMap((stream) => [
      groupOf({ stream: stream.name, cluster: stream.cluster, server }),
      ...(this.#consumers.get(stream.name)?.details ?? []).map(({ name, cluster }) =>
        groupOf({ stream: stream.name, consumer: name, cluster, server }),
      ),
      ...(this.#consumers.get(stream.name)?.missing ?? []).map((consumer) =>
        silentGroup({ stream: stream.name, consumer }),
      ),
    ]);
    const reported = new Set(streams.map(({ name }) => name));
    const silent = this.#silent.filter((stream) => !reported.has(stream)).map((stream) => silentGroup({ stream }));
    this.#options.groups.set([...groups, ...silent]);
    this.#listeners.emit();
  }

  /** Waits until the poller is woken, at most for `ms`. */
  async #pause(ms: number | null): Promise<void> {
    const startedAt = performance.now();
    await new Promise<void>((resolve) => {
      const timer = ms === null ? undefined : setTimeout(resolve, ms);
      this.#wake = () => {
        clearTimeout(timer);
        resolve();
      };
    });
    const early = SOONEST_MS - (performance.now() - startedAt);
    if (early > 0 && !this.#isClosed && ms !== null) await new Promise((resolve) => setTimeout(resolve, early));
  }
}

/** Converts responses to STREAM.LIST and STREAM.INFO to the form that a monitor port reports. */
export function detailsOf(infos: unknown): StreamDetail[] {
  const all = (Array.isArray(infos) ? infos : []) as { config?: { name?: string } }[];
  const details = all.map((info) => ({ ...info, name: info.config?.name }));
  return Jsz.parse({ account_details: [{ name: '', stream_detail: details }] }).account_details[0]?.stream_detail ?? [];
}
