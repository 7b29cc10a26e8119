import { setTimeout as delay } from 'node:timers/promises';
import type { NodeName } from '#broker/cluster/lab/model/node.ts';
import type { StreamDetail } from '#broker/cluster/monitor/index.ts';
import type { RunClock } from '../client/run-clock.ts';
import type { CreatedSample, FloorSample } from '../history/history.ts';
import type { ExperimentContext } from './context.ts';
import { consumerOf, leaderOf, wholeness, type ReplicaReports } from './replica-reports.ts';

const EVERY_MS = 120;
/** Ignores a node's answer when it is older than this. */
const STALE_MS = 1_500;
const KEPT_MS = 4_000;
/** The creation time of the stream and its consumers is recorded again at this interval, even if it has not changed. */
const CREATED_EVERY_MS = 2_000;

interface WatchedStream {
  name: string;
  replicas: number;
  notBefore: number;
}

interface Answer {
  at: number;
  view: StreamDetail | 'no-replica';
}

/**
 * Polls each node independently for its state of the experiment's stream, and records the samples that the verdict
 * needs. Ignores an older stream with the same name, which a node may still report for a moment.
 */
export class Watch {
  readonly created: CreatedSample[] = [];
  readonly floors: FloorSample[] = [];
  readonly #context: ExperimentContext;
  readonly #stream: WatchedStream;
  readonly #clock: RunClock;
  readonly #answers = new Map<NodeName, Answer>();
  readonly #followed = new Set<NodeName>();
  readonly #polls: ReplicaReports[] = [];
  readonly #over = new AbortController();

  /** @param stream.notBefore start of the run in milliseconds since the epoch */
  constructor(context: ExperimentContext, stream: WatchedStream, clock: RunClock) {
    this.#context = context;
    this.#stream = stream;
    this.#clock = clock;
    this.#followAll();
  }

  /** The latest response of each node, without responses that are stale. */
  get replicaReports(): ReplicaReports {
    const at = this.#clock();
    const fresh = [...this.#answers].filter(([, answer]) => at - answer.at < STALE_MS);
    const views = new Map(
      this.#context.nodes.map((node) => [node, fresh.find(([name]) => name === node)?.[1].view ?? null]),
    );
    return { at, oldest: Math.min(at, ...fresh.map(([, answer]) => answer.at)), views };
  }

  /** The nodes that report a replica of the stream. */
  get holders(): NodeName[] {
    return [...this.#answers].flatMap(([node, { view }]) => (view === 'no-replica' ? [] : node));
  }

  get leader(): NodeName | null {
    return leaderOf(this.replicaReports, this.#stream.replicas);
  }

  get wholeness(): { isWhole: boolean; evidence: string } {
    return this.wholenessSince(0);
  }

  /**
   * Whether every replica has caught up. Compares each replica's latest response with an earlier state of the leader.
   * That state comes from a poll made before all these responses, but not before `since`.
   */
  wholenessSince(since: number): { isWhole: boolean; evidence: string } {
    const now = this.replicaReports;
    const earlier = this.#polls.findLast((reports) => reports.at <= now.oldest);
    if (!earlier || earlier.oldest < since) return { isWhole: false, evidence: 'not every node has answered twice' };
    return wholeness(earlier, now, this.#stream.replicas);
  }

  close(): void {
    this.#over.abort();
  }

  /** Starts to poll the nodes that are not polled yet, such as one that has just joined. */
  #followAll(): void {
    const joined = this.#context.nodes.filter((node) => !this.#followed.has(node));
    for (const node of joined) this.#followed.add(node);
    for (const node of joined) void this.#follow(node);
  }

  async #follow(node: NodeName): Promise<void> {
    const { signal } = this.#over;
    while (!signal.aborted && this.#context.nodes.includes(node)) {
      this.#followAll();
      await this.#ask(node);
      await delay(EVERY_MS, undefined, { signal }).catch(() => undefined);
    }
  }

  async #ask(node: NodeName): Promise<void> {
    const at = this.#clock();
    const jsz = await this.#context
      .ask(node)
      .jsz('assets')
      .catch(() => null);
    if (jsz === null || this.#over.signal.aborted) return;
    const streams = jsz.account_details.flatMap((account) => account.stream_detail);
    const { name, notBefore } = this.#stream;
    const own = streams.find((stream) => stream.name === name && Date.parse(stream.created) >= notBefore);
    const view = own ?? 'no-replica';
    this.#answers.set(node, { at, view });
    if (view !== 'no-replica') this.#note(view, node, at);
    this.#keep();
  }

  #note(view: StreamDetail, node: NodeName, at: number): void {
    // Records a creation time only if this node leads the stream or consumer. A node that is still opening its replica
    // reports the current time as the creation time.
    const leads = ({ cluster }: Pick<StreamDetail, 'cluster'>): boolean => cluster === null || cluster.leader === node;
    if (leads(view)) this.#noteCreated(null, view.created, at);
    for (const consumer of view.consumer_detail.filter(leads)) this.#noteCreated(consumer.name, consumer.created, at);
    for (const { name } of view.consumer_detail) {
      const ackFloor = consumerOf(this.replicaReports, name, this.#stream.replicas)?.ack_floor?.stream_seq;
      const before = this.floors.findLast((floor) => floor.consumer === name)?.ackFloor;
      if (ackFloor !== undefined && ackFloor !== before) this.floors.push({ at, consumer: name, ackFloor });
    }
  }

  #noteCreated(consumer: string | null, created: string, at: number): void {
    const before = this.created.findLast((sample) => sample.consumer === consumer);
    if (before?.created === created && at - before.at < CREATED_EVERY_MS) return;
    this.created.push({ at, consumer, created });
  }

  #keep(): void {
    const { replicaReports } = this;
    this.#polls.push(replicaReports);
    while ((this.#polls[0]?.at ?? Infinity) < replicaReports.at - KEPT_MS) this.#polls.shift();
  }
}
