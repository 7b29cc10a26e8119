import { createInbox, type NatsConnection } from '@nats-io/transport-node';
import { z } from 'zod';
import { pollUntil, waitUntil } from '#basics/node/wait/index.ts';
import { subjectMatches } from '#basics/subject/subject.ts';
import { streamGroupId } from '#broker/cluster/raft/model/raft-view.ts';
import { subjectIn } from '#features/stream/model/stored-subject.ts';
import { listConsumers } from '#features/stream/service/consumer-requests.ts';
import { readStream } from '#features/stream/service/read-stream.ts';
import type { Target } from '#features/target/service/target.ts';
import { serve, type Served } from '#platform/rpc/serve.ts';
import { trace as tracePart } from '../../contract/trace.ts';
import type { PublishDraft } from '../../model/publish-draft.ts';
import type { PublishResult } from '../../model/publish.ts';
import type { TraceHop, TraceReport } from '../../model/trace.ts';
import { outgoingOf } from '../publish/outgoing.ts';
import { publishOne } from '../publish/publish-one.ts';
import type { PublishService } from '../publish/publish-service.ts';
import { inPathOrder, parseTraceEvent } from './trace-events.ts';

/** How long to wait for the servers' trace reports. A server reports within milliseconds; a paused one never does. */
const TIMEOUT_MS = 2_000;
const REPLICA_TIMEOUT_MS = 2_000;

type Traced = Extract<TraceReport, { at: 'traced' }>;

const ConsumerInfo = z.object({
  name: z.string(),
  config: z.looseObject({ filter_subject: z.string().optional(), filter_subjects: z.array(z.string()).optional() }),
  delivered: z.object({ stream_seq: z.number().catch(0) }).catch({ stream_seq: 0 }),
  paused: z.boolean().catch(false),
});

/**
 * Publishes a message with the server's message tracing turned on. Combines the servers' trace reports with the state
 * of the stream's replicas and consumers.
 */
export class TraceService {
  readonly served: Served<typeof tracePart>;
  readonly #target: Target;
  readonly #publish: PublishService;

  constructor(options: { target: Target; publish: PublishService }) {
    this.#target = options.target;
    this.#publish = options.publish;
    this.served = serve(tracePart, { 'trace.publish': ({ draft, isOnlyTraced }) => this.#trace(draft, isOnlyTraced) });
  }

  async #trace(draft: PublishDraft, isOnlyTraced: boolean): Promise<TraceReport> {
    const version = this.#target.status.program?.version ?? '';
    const [major = 0, minor = 0] = version.replace(/^v/, '').split('.').map(Number);
    if (major === 2 && minor < 11) return { at: 'unsupported', version };
    await this.#publish.check(draft);
    const startedAt = performance.now();
    const to = await this.#publish.to(draft);
    const collecting = collect(to.connection);
    const marked: PublishDraft = {
      ...draft,
      headers: [
        ...draft.headers,
        ['Nats-Trace-Dest', collecting.inbox],
        ...(isOnlyTraced ? [['Nats-Trace-Only', 'true'] as [string, string]] : []),
      ],
    };
    const message = outgoingOf(marked)({ index: 0, now: Date.now(), random: Math.random });
    // A message that is only traced gets no ack, so this does not wait for one.
    const result = await publishOne(message, isOnlyTraced ? { ...to, how: 'core' } : to);
    const hops = await collecting.end();
    const stored = result.at === 'acked' ? result.ack : null;
    const destination = destinationOf(hops);
    const stream = stored?.stream ?? destination?.stream ?? null;
    // Prefer the subject from the trace, because an account mapping may have changed it.
    const subject = destination?.subject || message.subject;
    return {
      at: 'traced',
      isOnlyTraced,
      tookMs: performance.now() - startedAt,
      hops,
      result: isOnlyTraced ? null : result,
      replicas: stored === null ? [] : await this.#replicas(stored),
      consumers: stream === null ? [] : await this.#consumers(stream, subject, stored),
    };
  }

  /** Polls each replica directly for the stored message, until all replicas have it or the time limit is reached. */
  async #replicas(ack: Extract<PublishResult, { at: 'acked' }>['ack']): Promise<Traced['replicas']> {
    return pollUntil(
      () => this.#pollReplicas(ack),
      (replicas) => replicas.every(({ state }) => state === 'stored'),
      { timeoutMs: REPLICA_TIMEOUT_MS, everyMs: 100 },
    );
  }

  async #pollReplicas({ stream, seq }: { stream: string; seq: number }): Promise<Traced['replicas']> {
    const group = this.#target.status.group(streamGroupId(stream));
    const nodes = group?.members.map((member) => member.node) ?? [];
    const found = await Promise.all(
      nodes.map(async (node): Promise<Traced['replicas'][number]> => {
        const isLeader = node === group?.leader;
        const jsz = await this.#target.runOrNull
          ?.monitorOf(node)
          ?.jsz()
          .catch(() => null);
        const details = jsz?.account_details.flatMap((account) => account.stream_detail) ?? [];
        const detail = details.find((detail) => detail.name === stream);
        if (detail === undefined) return { node, isLeader, state: 'unknown' };
        return { node, isLeader, state: detail.state.last_seq >= seq ? 'stored' : 'behind' };
      }),
    );
    return found.toSorted((a, b) => Number(b.isLeader) - Number(a.isLeader) || a.node.localeCompare(b.node));
  }

  async #consumers(stream: string, arrived: string, stored: { seq: number } | null): Promise<Traced['consumers']> {
    const { account } = this.#target.run;
    const [listed, subject] = await Promise.all([
      listConsumers(account, stream, 'LIST').catch(() => []),
      readStream(account, stream).then(
        ({ config }) => subjectIn(config, arrived).subject,
        () => arrived,
      ),
    ]);
    const infos = z.array(ConsumerInfo).safeParse(listed).data ?? [];
    return infos.flatMap(({ name, config, delivered, paused }) => {
      const single = config.filter_subject ?? '';
      const filters = config.filter_subjects ?? (single === '' ? [] : [single]);
      if (filters.length > 0 && !filters.some((filter) => subjectMatches(subject, filter))) return [];
      const state =
        stored === null ? null : delivered.stream_seq >= stored.seq ? 'delivered' : paused ? 'paused' : 'pending';
      return [{ name, filters, state }];
    });
  }
}

/** Collects the reports of the servers until all expected ones are there or the time is over. */
function collect(connection: NatsConnection): { inbox: string; end(): Promise<TraceHop[]> } {
  const inbox = createInbox();
  const hops: (TraceHop & { hops: number })[] = [];
  const subscription = connection.subscribe(inbox, {
    callback(error, message) {
      const event = error === null ? parseTraceEvent(message.string()) : null;
      if (event !== null) hops.push(event);
    },
  });
  const isWhole = (): boolean => hops.length > 0 && hops.length > hops.reduce((sum, hop) => sum + hop.hops, 0);
  return {
    inbox,
    async end() {
      await waitUntil(isWhole, { timeoutMs: TIMEOUT_MS, everyMs: 20 });
      subscription.unsubscribe();
      return inPathOrder(hops).map(({ node, hop, steps }) => ({ node, hop, steps }));
    },
  };
}

/** The stream and the subject under which the message is stored, or would be. */
function destinationOf(hops: readonly TraceHop[]): { stream: string; subject: string } | null {
  for (const { steps } of hops) for (const step of steps) if (step.at === 'stored') return step;
  return null;
}
