import type { Answer, PlaygroundState } from '#features/consumer/model/playground.ts';
import type { Host, TopicName, ValueOf } from '#features/contracts.ts';
import type { TimelineEvent } from '#features/event/model/event.ts';
import type { LiveSourceState } from '#features/message/model/live.ts';
import type { PublishRunStatus } from '#features/message/model/publish.ts';
import type { AnsweredCall } from '#platform/rpc/create-host.ts';
import type {
  Facts,
  ManualAnswer,
  ManualDelivery,
  KeyFacts,
  ManyPublishes,
  WriteResult,
} from '../../../model/lesson/facts.ts';
import type { Value } from '../../../model/lesson/reading.ts';
import { watchOther, type OtherTopics } from '../other-features.ts';
import { DesignFacts } from './design-facts.ts';
import { outcomeOf } from './outcomes.ts';
import { SampleFacts } from './sample-facts.ts';

/** How many items of each kind a lesson remembers. */
const MAX_KEPT = 2_000;
const WATCHED = [
  'lab.snapshot',
  'raft.groups',
  'stream.list',
  'consumer.list',
  'load.status',
  'fault.injections',
  'kv.buckets',
  'recovery.copies',
  'member.operation',
] as const satisfies readonly TopicName[];
type PlaygroundAnswer = { id: string; delivery: number; answer: Answer };
type Watched = { [K in (typeof WATCHED)[number]]?: ValueOf<K> };

export interface FactSources {
  host: Host;
  /** Returns the subscriptions of the live message views in all windows. */
  listening(): LiveSourceState[];
  /** Returns the consumers from which a user is receiving messages by hand, in any window. */
  byHand(): PlaygroundState[];
}

/**
 * Collects facts about the lab while a lesson is open, from the topics that screens also use and from the results of
 * commands.
 */
export class LabFacts {
  readonly #sources: FactSources;
  readonly #lessonAt = Date.now();
  readonly #watched: Watched = {};
  readonly #others: Partial<OtherTopics> = {};
  readonly #stops: (() => void)[] = [];
  readonly #events = new Map<number, TimelineEvent>();
  readonly #deliveries = new Map<string, ManualDelivery>();
  readonly #publishRuns = new Map<number, ManyPublishes>();
  readonly #samples: SampleFacts;
  readonly #design: DesignFacts;
  #outcomes: WriteResult[] = [];
  #answers: ManualAnswer[] = [];
  #keys: KeyFacts[] = [];
  #isAsking = false;
  #isOver = false;

  constructor(sources: FactSources) {
    this.#sources = sources;
    const { host } = sources;
    this.#samples = new SampleFacts(host);
    this.#design = new DesignFacts(host);
    this.#stops.push(this.#samples.close, this.#design.close);
    for (const name of WATCHED) {
      const params = name === 'consumer.list' ? { stream: null } : null;
      this.#stops.push(host.watch(name, params as never, (value) => Object.assign(this.#watched, { [name]: value })));
    }
    for (const name of ['experiment.status', 'experiment.files'] as const) {
      this.#stops.push(watchOther(host, name, (value) => Object.assign(this.#others, { [name]: value })));
    }
    this.#stops.push(host.watch('publish.run', null, (run) => this.#rememberRun(run)));
    this.#stops.push(
      host.follow('timeline.live', null, ({ items }) => items.forEach((event) => this.#remember(event))),
    );
  }

  /** Records the result of a command of any client. */
  onCall(call: AnsweredCall): void {
    const outcome = outcomeOf(call, Date.now());
    if (outcome) this.#outcomes = [...this.#outcomes, outcome].slice(-MAX_KEPT);
    if (call.name === 'playground.answer' && call.answer.ok) this.#rememberAnswer(call.input as PlaygroundAnswer);
  }

  at(step: { at: number; values: ReadonlyMap<string, Value> }): Facts {
    this.#collectDeliveries();
    const watched = this.#watched;
    const files = this.#others['experiment.files'] ?? [];
    return {
      now: Date.now(),
      stepAt: step.at,
      lessonAt: this.#lessonAt,
      lab: watched['lab.snapshot'] ?? null,
      groups: watched['raft.groups'] ?? [],
      streams: watched['stream.list'] ?? [],
      consumers: watched['consumer.list'] ?? [],
      copies: watched['recovery.copies'] ?? [],
      operation: watched['member.operation'] ?? null,
      load: watched['load.status'] ?? { at: 'idle' },
      injections: watched['fault.injections'] ?? [],
      events: [...this.#events.values()],
      listening: this.#sources.listening(),
      deliveries: [...this.#deliveries.values()],
      answers: this.#answers,
      outcomes: this.#outcomes,
      publishRuns: [...this.#publishRuns.values()],
      buckets: watched['kv.buckets'] ?? [],
      keys: this.#keys,
      ...this.#samples.now,
      ...this.#design.now,
      experiment: this.#others['experiment.status'] ?? { at: 'idle' },
      experiments: new Map(
        files.flatMap(({ file, from, name }) => (from === 'catalogue' ? [[file.replace(/\.yaml$/, ''), name]] : [])),
      ),
      values: step.values,
    };
  }

  /** Reads the KV keys that the step needs. Does nothing while an earlier read is still running. */
  async askKeys(wanted: readonly { bucket: string; key: string }[]): Promise<void> {
    if (this.#isAsking || this.#isOver || wanted.length === 0) return;
    this.#isAsking = true;
    try {
      const there = new Set((this.#watched['kv.buckets'] ?? []).map(({ config }) => config.bucket));
      const asked = wanted.filter(({ bucket }) => there.has(bucket));
      this.#keys = await Promise.all(asked.map((item) => this.#keyFacts(item)));
    } catch {
      // The read failed because the bucket has no leader or no longer exists. The old values may be wrong, so they are
      // dropped.
      this.#keys = [];
    } finally {
      this.#isAsking = false;
    }
  }

  close(): void {
    this.#isOver = true;
    for (const stop of this.#stops) stop();
  }

  async #keyFacts({ bucket, key }: { bucket: string; key: string }, retries = 2): Promise<KeyFacts> {
    const { host } = this.#sources;
    const { revisions } = await host.call('kv.history', { bucket, key, from: 'leader' });
    const newest = revisions[0];
    const { entry } = await host.call('kv.get', { bucket, key, from: 'leader' });
    // A write between the two reads would give the new value with the old number of revisions.
    if (entry?.revision !== newest?.revision && retries > 0) return this.#keyFacts({ bucket, key }, retries - 1);
    const isThere = entry !== null && entry.operation === 'put';
    const value = isThere ? Buffer.from(entry.value, 'base64').toString('utf8').slice(0, 2_000) : null;
    return { bucket, key, value, revision: newest?.revision ?? 0, revisions: revisions.length };
  }

  #rememberRun(run: PublishRunStatus): void {
    if (run.at === 'idle' || run.startedAt < this.#lessonAt) return;
    const { startedAt, acked, duplicates, refused, indeterminate } = run;
    const { subject } = run.plan.draft;
    const lastSequence = run.lastAck?.seq ?? null;
    this.#publishRuns.set(startedAt, { startedAt, subject, acked, duplicates, refused, indeterminate, lastSequence });
  }

  #rememberAnswer({ id, delivery, answer: { how } }: PlaygroundAnswer): void {
    const playground = this.#sources.byHand().find((item) => item.id === id);
    const given = playground?.deliveries.find((candidate) => candidate.id === delivery);
    if (playground === undefined || given === undefined) return;
    const { stream, consumer } = playground;
    const { streamSeq: sequence, attempt } = given;
    this.#answers = [...this.#answers, { stream, consumer, sequence, attempt, how, at: Date.now() }].slice(-MAX_KEPT);
  }

  #remember(event: TimelineEvent): void {
    if ((event.endedAt ?? event.at) < this.#lessonAt && !event.open) return;
    this.#events.set(event.id, event);
    const [oldest] = this.#events.keys();
    if (this.#events.size > MAX_KEPT && oldest !== undefined) this.#events.delete(oldest);
  }

  /**
   * Copies the deliveries of the consumers that the user has open, so that they are kept after the user closes a
   * consumer.
   */
  #collectDeliveries(): void {
    for (const { id, stream, consumer, deliveries } of this.#sources.byHand()) {
      for (const delivery of deliveries.toReversed()) {
        const key = `${id} ${delivery.id}`;
        if (this.#deliveries.has(key) || delivery.deliveredAt < this.#lessonAt) continue;
        const { streamSeq: sequence, attempt, deliveredAt: at } = delivery;
        this.#deliveries.set(key, { stream, consumer, sequence, attempt, at });
      }
    }
  }
}
