import type { NatsConnection } from '@nats-io/transport-node';
import { commandError } from '#basics/errors/command-errors.ts';
import { isJetlabError, type JetlabError } from '#basics/errors/errors.ts';
import { natsError } from '#basics/errors/nats-errors.ts';
import { subjectMatches } from '#basics/subject/subject.ts';
import { mapSubject } from '#basics/subject/transform/mapping.ts';
import type { AccountExtras } from '#broker/cluster/access/model/lab-access.ts';
import { explainLimit } from '#broker/cluster/limits/model/explain-limit.ts';
import { streamGroupId } from '#broker/cluster/raft/model/raft-view.ts';
import type { StreamSummary } from '#features/stream/model/stream.ts';
import { whyDown } from '#features/stream/service/require-up.ts';
import { targetError } from '#features/target/model/errors.ts';
import type { Target } from '#features/target/service/target.ts';
import { nodeOfConnection, openTaskConnection, untilReconnected } from '#features/target/service/task-connection.ts';
import type { Server } from '#platform/nats/dial.ts';
import { Cell } from '#platform/rpc/cell.ts';
import { endWithCaller, serve, type Served } from '#platform/rpc/serve.ts';
import type { TargetStore } from '#platform/workspace/lab-store.ts';
import { publish as publishPart } from '../../contract/publish.ts';
import { messageError } from '../../model/errors.ts';
import {
  checkPublish,
  firstMessageOf,
  type PublishCheckContext,
  type PublishDraft,
} from '../../model/publish-draft.ts';
import type { PublishOutcome } from '../../model/publish-outcome.ts';
import type { PublishPlan, PublishRunStatus } from '../../model/publish.ts';
import { capturesBy, type FoundSubjects } from './ack-sender.ts';
import { checkAfterAck } from './after-ack.ts';
import { outgoingOf } from './outgoing.ts';
import { publishBatch } from './publish-batch.ts';
import { gatherReplies, publishOne, type PublishTo } from './publish-one.ts';
import { PublishRun } from './publish-run.ts';
import { formatResult, SavedMessages } from './saved-messages.ts';

type Sending = Pick<PublishDraft, 'how' | 'timeoutMs'> & { isByLink?: boolean | undefined };

/** Publishes single messages, repeated ones, and batches. */
export class PublishService {
  readonly served: Served<typeof publishPart>;
  readonly #target: Target;
  readonly #streams: () => readonly StreamSummary[];
  readonly #extras: { readonly present: AccountExtras } | null;
  readonly #saved: SavedMessages;
  readonly #status = new Cell<PublishRunStatus>({ at: 'idle' });
  readonly #predict: (context: ReturnType<typeof firstMessageOf>) => Promise<PublishOutcome | undefined>;
  #connection: Promise<NatsConnection> | null = null;
  readonly #clientLinks: (() => Server[]) | undefined;
  #byLink: NatsConnection | undefined;
  #run: PublishRun | null = null;
  #playing: Promise<void> = Promise.resolve();

  /**
   * @param options.extras the mappings of the account; `null` where Jetlab does not know them
   * @param options.streams all known streams, also those without a leader
   */
  constructor(options: {
    target: Target;
    store: TargetStore;
    extras: { readonly present: AccountExtras } | null;
    streams(): readonly StreamSummary[];
    /** Only the lab has client links. */
    clientLinks?: (() => Server[]) | undefined;
    /** Predicts the outcome of publishing a message, without sending it. */
    predict(context: ReturnType<typeof firstMessageOf>): Promise<PublishOutcome | undefined>;
  }) {
    this.#predict = options.predict;
    this.#clientLinks = options.clientLinks;
    this.#target = options.target;
    this.#streams = options.streams;
    this.#extras = options.extras;
    this.#saved = new SavedMessages(options.store);
    options.target.beforeStop(() => this.close());
    this.served = this.#serve();
  }

  /** Ends a running publish. Resolves when all its messages have an outcome, or after a second. */
  async close(): Promise<void> {
    this.#run?.stop();
    await Promise.race([this.#playing, new Promise((resolve) => void setTimeout(resolve, 1_000).unref())]);
    await this.#connection?.then((connection) => connection.close()).catch(() => undefined);
  }

  /** Returns the connection and options for publishing a draft, for other services that publish. */
  async to(draft: Sending): Promise<PublishTo> {
    const connection = draft.isByLink ? this.#byLink : await this.#connected();
    if (connection === undefined)
      throw commandError('bad-input', { name: 'publish.send', issues: ['isByLink needs publish.connectByLink first'] });
    // Waiting for a client link would hide its outage from `within` and the timeout.
    if (!draft.isByLink) await untilReconnected(connection, this.#target);
    return {
      connection,
      how: draft.how,
      timeoutMs: draft.timeoutMs,
      hasEdges: (this.#target.runOrNull?.edges?.size ?? 0) > 0,
      leaderOf: (stream) => this.#target.status.group(streamGroupId(stream))?.leader ?? null,
      whySilent: (subject) => this.#whySilent(subject),
      nodeOf: nodeOfConnection,
      explain: (refusal) => explainLimit(refusal, this.#target.runOrNull?.limits),
    };
  }

  #whySilent(subject: string): JetlabError | null {
    const ownerOf = (candidate: string): StreamSummary | undefined =>
      this.#streams().find(({ subjects }) => subjects.some((pattern) => subjectMatches(candidate, pattern)));
    const targets = mapSubject(this.#extras?.present.mappings ?? [], subject).flatMap(({ subject: to }) => to ?? []);
    const lost = targets.find((to) => to !== subject && ownerOf(to) === undefined);
    if (lost !== undefined) return messageError('mapped-to-nowhere', { subject, to: lost });
    const owner = ownerOf(targets[0] ?? subject);
    if (owner === undefined) return null;
    return whyDown(this.#target.status.groups.value, owner.name) ?? natsError('no-leader', { asset: owner.name });
  }

  /** Whether a message on a subject matches one of the patterns, itself or after a mapping. */
  #takes(patterns: readonly string[], subject: string): boolean {
    const mapped = mapSubject(this.#extras?.present.mappings ?? [], subject).flatMap(({ subject: to }) => to ?? []);
    return [subject, ...mapped].some((one) => patterns.some((pattern) => subjectMatches(one, pattern)));
  }

  /** Asks the servers, because Jetlab's list of streams can lack a new stream or subject, and omits those of edges. */
  async #subjectsOf(stream: string): Promise<FoundSubjects> {
    const { account, edges = new Map<string, never>(), isSelfContained = false } = this.#target.run;
    const asked = [account, ...edges.values()].map(({ api }) =>
      api.streamInfo(stream, { request: `the subjects of ${stream}`, stream }).then(
        ({ config }) => config.subjects ?? [],
        (error: unknown) => (isJetlabError(error, 'stream-not-found') ? [] : null),
      ),
    );
    const answers = await Promise.all(asked);
    return { subjects: answers.flatMap((one) => one ?? []), isComplete: isSelfContained && !answers.includes(null) };
  }

  /** Like `to`, but adds `captures`, which verifies that an ack really comes from a stream. */
  async #toChecked(draft: Sending): Promise<PublishTo> {
    const askServers = capturesBy(
      (stream) => this.#subjectsOf(stream),
      (patterns, subject) => this.#takes(patterns, subject),
    );
    const captures = async (stream: string, subject: string) =>
      this.#takes(this.#streams().find(({ name }) => name === stream)?.subjects ?? [], subject) ||
      askServers(stream, subject);
    return { ...(await this.to(draft)), captures };
  }

  #serve(): Served<typeof publishPart> {
    return serve(publishPart, {
      'publish.place': ({ bytes }) => this.checkContext(bytes),
      'publish.connectByLink': async ({ node }, caller) => {
        const links = this.#clientLinks?.();
        if (links === undefined) throw targetError('lab-only', { what: 'client links' });
        const connection = await openTaskConnection(this.#target, { name: 'requests', first: node, links });
        endWithCaller(caller, () => connection.close());
        this.#byLink = connection;
        return { node: nodeOfConnection(connection) };
      },
      'publish.send': async ({ isKept, moreRepliesMs, skipsLookup, isByLink, ...draft }) => {
        await this.check(draft);
        const message = outgoingOf(draft)({ index: 0, now: Date.now(), random: Math.random });
        const to = await this.#toChecked({ ...draft, isByLink });
        const answer = await publishOne(message, { ...to, waitsForMoreReplies: true, moreRepliesMs });
        // Skip the lookup of the stored message if the lab has edges, because it is unknown which site's JetStream has
        // the stream.
        const result =
          to.hasEdges || skipsLookup ? answer : await checkAfterAck(this.#target.run.account, answer, message);
        if (isKept) this.#saved.remember(draft, formatResult(result));
        return result;
      },
      'publish.gather': async (given) => {
        const draft = { ...given, how: 'request' as const };
        await this.check(draft);
        return gatherReplies(
          outgoingOf(draft)({ index: 0, now: Date.now(), random: Math.random }),
          await this.#toChecked(draft),
        );
      },
      'publish.batch': async ({ messages }) => {
        for (const message of messages) await this.check({ ...message, how: 'jetstream' });
        const timeoutMs = Math.max(...messages.map((message) => message.timeoutMs));
        return publishBatch(messages, await this.#toChecked({ how: 'jetstream', timeoutMs }));
      },
      'publish.start': async (plan, caller) => {
        await this.check(plan.draft);
        await this.#start(plan);
        const run = this.#run;
        endWithCaller(caller, () => run?.isOver === false && run.stop());
      },
      'publish.stop': () => this.#run?.stop(),
      'publish.run': () => this.#status,
      'publish.saved': () => this.#saved.cell,
      'publish.saveTemplate': ({ name, draft }) => this.#saved.saveTemplate(name, draft),
      'publish.removeTemplate': ({ name }) => this.#saved.removeTemplate(name),
      'publish.clearHistory': () => this.#saved.clearHistory(),
    });
  }

  async #start(plan: PublishPlan): Promise<void> {
    if (this.#run !== null && !this.#run.isOver) throw messageError('publish-running', {});
    const to = await this.#toChecked(plan.draft);
    const run = new PublishRun(plan, this.#status);
    this.#run = run;
    this.#playing = run.play(to);
    this.#saved.remember(plan.draft, `${plan.count ?? 'many'} times`);
  }

  /**
   * Returns the server's current limits. Also updates the limit that the client library enforces.
   *
   * @param bytes the size of the message to send
   */
  async checkContext(bytes: number): Promise<PublishCheckContext> {
    const connection = await this.#connected();
    const maxPayload = await this.#target.run.account.messageLimit(connection, bytes);
    return { maxPayload, version: versionOf(this.#target) };
  }

  /** Checks a draft before it is published. @throws JetlabError `invalid-config`, which names the invalid field */
  async check(draft: PublishDraft): Promise<void> {
    const serverLimits = await this.checkContext(draft.body.length);
    const wrong = checkPublish(draft, serverLimits).find((problem) => problem.severity === 'error');
    if (wrong !== undefined)
      throw natsError('invalid-config', { field: wrong.field, reason: wrong.text.replace(/\.$/, '') });
    await this.#spareStream(draft);
  }

  /**
   * Refuses a message whose `Nats-Expected-Last-Msg-Id` is wrong, if it would make a replicated stream reject all later
   * writes, permanently.
   *
   * @throws JetlabError `invalid-config`
   */
  async #spareStream(draft: PublishDraft): Promise<void> {
    const message = firstMessageOf(draft);
    if (!message.headers.some(([name]) => name === 'Nats-Expected-Last-Msg-Id')) return;
    const outcome = await this.#predict(message);
    if (outcome?.at !== 'refused' || !outcome.isFatal) return;
    const reason = `it is not the id of the last message, and ${outcome.stream} would never take another message after this one`;
    throw natsError('invalid-config', { field: 'options.expectedLastMessageId', reason });
  }

  async #connected(): Promise<NatsConnection> {
    const known = await this.#connection?.catch(() => null);
    if (known && !known.isClosed()) return known;
    this.#connection = openTaskConnection(this.#target, { name: 'publish' });
    return this.#connection;
  }
}

function versionOf(target: Target): [number, number] | null {
  const version = target.status.program?.version;
  const parts = /^v?(\d+)\.(\d+)/.exec(version ?? '');
  return parts === null ? null : [Number(parts[1]), Number(parts[2])];
}
