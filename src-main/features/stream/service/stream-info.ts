import { z } from 'zod';
import { StreamConfig } from '#basics/nats/stream-config/schema.ts';
import type { StreamCopy, StreamDetail, StreamMove } from '../model/stream.ts';
import { revisionOf, describeWithoutServer } from './own-config.ts';

const count = z.number().catch(0);
const text = z.string().catch('');
const textOrNull = z.string().nullable().catch(null);
const flag = z.boolean().catch(false);

const Peer = z.object({ name: text, current: flag, offline: flag, lag: count });

const Copy = z.object({
  name: text,
  lag: count,
  /** Nanoseconds; -1 if there was never a connection to the origin. */
  active: z.number().catch(-1),
  filter_subject: textOrNull,
  error: z.object({ description: text }).nullable().catch(null),
});

/** The fields that Jetlab uses from a STREAM.INFO response. Missing fields, or fields of another type, become empty. */
const Info = z.object({
  config: StreamConfig,
  created: text,
  state: z.object({
    messages: count,
    bytes: count,
    first_seq: count,
    first_ts: text,
    last_seq: count,
    last_ts: text,
    consumer_count: count,
    num_subjects: count,
    num_deleted: count,
  }),
  cluster: z
    .object({
      leader: textOrNull,
      raft_group: textOrNull,
      replicas: z.array(Peer).catch([]),
      /** The replicas that the stream will have after a running scale or move. Reported since nats-server 2.15. */
      desired: z
        .looseObject({
          replicas: z.array(z.object({ name: text })).catch([]),
          status: z.object({ description: text, type: text, err: text }).nullable().catch(null),
        })
        .nullable()
        .catch(null),
    })
    .nullable()
    .catch(null),
  mirror: Copy.nullable().catch(null),
  sources: z.array(Copy).catch([]),
});
type Info = z.infer<typeof Info>;

/** Converts a response to STREAM.INFO, or to the creation or update of a stream, to the contract's `StreamDetail`. */
export function streamDetail(answer: unknown): StreamDetail {
  const info = Info.parse(answer);
  const { state, cluster } = info;
  const config = describeWithoutServer(info.config);
  return {
    config,
    revision: revisionOf(config),
    created: info.created,
    state: {
      messages: state.messages,
      bytes: state.bytes,
      first_seq: state.first_seq,
      first_ts: state.first_ts,
      last_seq: state.last_seq,
      last_ts: state.last_ts,
      consumers: state.consumer_count,
      subjects: state.num_subjects,
      deleted: state.num_deleted,
    },
    cluster: {
      leader: cluster?.leader ?? null,
      group: cluster?.raft_group ?? null,
      replicas: (cluster?.replicas ?? []).map(({ name, ...rest }) => ({ node: name, ...rest })),
    },
    mirror: info.mirror === null ? null : copyOf(info.mirror),
    sources: info.sources.map(copyOf),
    move: moveOf(info),
  };
}

function copyOf(copy: z.infer<typeof Copy>): z.infer<typeof StreamCopy> {
  return {
    name: copy.name,
    lag: copy.lag,
    activeMs: copy.active < 0 ? null : copy.active / 1e6,
    filter: copy.filter_subject,
    error: copy.error?.description ?? null,
  };
}

/**
 * Returns the scale or move that is in progress, if any. There is one if the server reports it (`desired`, since 2.15),
 * or if the stream does not have the configured number of replicas. A replica that is only behind does not count.
 */
function moveOf({ cluster, config }: Info): StreamMove | null {
  if (cluster === null) return null;
  const members = cluster.replicas.map(({ name, current, lag, offline }) => ({ node: name, current, lag, offline }));
  const wanted = config.num_replicas ?? 1;
  const { desired } = cluster;
  if (desired !== null) {
    const statusTexts = [desired.status?.description, desired.status?.err].filter(
      (part) => part !== undefined && part !== '',
    );
    const to = desired.replicas.map(({ name }) => name);
    return { replicas: to.length || wanted, to, text: statusTexts.join(': ') || 'In progress', members };
  }
  const has = members.length + (cluster.leader === null ? 0 : 1);
  return has === wanted ? null : { replicas: wanted, to: [], text: `${has} of ${wanted} replicas`, members };
}
