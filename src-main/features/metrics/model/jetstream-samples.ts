import { fieldOf, listOf, numberOf, textOf, type Report } from './report.ts';
import type { Sample } from './sample.ts';

type Labels = Sample['labels'];

/** Maps the name of each series to its field in the server's report. */
const SERVER = {
  jetstream_disabled: 'disabled',
  total_streams: 'streams',
  total_consumers: 'consumers',
  total_messages: 'messages',
  total_message_bytes: 'bytes',
  max_memory: 'config.max_memory',
  max_storage: 'config.max_storage',
};
const ACCOUNT = {
  max_memory: 'reserved_memory',
  max_storage: 'reserved_storage',
  memory_used: 'memory',
  storage_used: 'storage',
};
const STREAM = {
  total_messages: 'state.messages',
  total_bytes: 'state.bytes',
  first_seq: 'state.first_seq',
  last_seq: 'state.last_seq',
  consumer_count: 'state.consumer_count',
  subject_count: 'state.num_subjects',
  limit_messages: 'config.max_msgs',
  limit_bytes: 'config.max_bytes',
};
const CONSUMER = {
  num_pending: 'num_pending',
  num_ack_pending: 'num_ack_pending',
  num_redelivered: 'num_redelivered',
  num_waiting: 'num_waiting',
  delivered_consumer_seq: 'delivered.consumer_seq',
  delivered_stream_seq: 'delivered.stream_seq',
  ack_floor_consumer_seq: 'ack_floor.consumer_seq',
  ack_floor_stream_seq: 'ack_floor.stream_seq',
};
const SINCE = { last_delivery_seconds: 'delivered.last_active', last_ack_seconds: 'ack_floor.last_active' };

/**
 * Returns the Prometheus samples for the streams and consumers that one server reports. Each replica reports its own
 * figures, so the same stream can appear three times; the labels `is_stream_leader` and `is_consumer_leader` tell which
 * server leads it.
 */
export function jetstreamSamples(node: string, jsz: Report): Sample[] {
  const ofServer = {
    server_id: node,
    server_name: node,
    cluster: textOf(jsz, 'meta_cluster.name'),
    domain: textOf(jsz, 'config.domain'),
    ...leaderOf('meta', fieldOf(jsz, 'meta_cluster'), node),
  };
  return [
    ...samplesOf('server', SERVER, jsz, ofServer),
    ...listOf(jsz, 'account_details').flatMap((account) => {
      const name = textOf(account, 'name');
      const ofAccount = { ...ofServer, account: name, account_name: name, account_id: textOf(account, 'id') };
      return [
        ...samplesOf('account', ACCOUNT, account, ofAccount),
        ...listOf(account, 'stream_detail').flatMap((stream) =>
          streamSamples(node, stream, ofAccount, Date.parse(textOf(jsz, 'now'))),
        ),
      ];
    }),
  ];
}

function streamSamples(node: string, stream: Report, ofAccount: Labels, now: number): Sample[] {
  const ofStream = {
    ...ofAccount,
    stream_name: textOf(stream, 'name'),
    ...leaderOf('stream', stream['cluster'], node),
    stream_raft_group: textOf(stream, 'stream_raft_group'),
  };
  const origins = [
    ...listOf(stream, 'sources').map((origin) => ({ kind: 'source', origin })),
    ...listOf({ mirror: [stream['mirror']] }, 'mirror').map((origin) => ({ kind: 'mirror', origin })),
  ];
  return [
    ...samplesOf('stream', STREAM, stream, ofStream),
    ...origins.flatMap(({ kind, origin }) =>
      samplesOf('stream', { [`${kind}_lag`]: 'lag', [`${kind}_active_duration_ns`]: 'active' }, origin, {
        ...ofStream,
        [`${kind}_name`]: textOf(origin, 'name'),
        [`${kind}_api`]: textOf(origin, 'external.api'),
        [`${kind}_deliver`]: textOf(origin, 'external.deliver'),
      }),
    ),
    ...listOf(stream, 'consumer_detail').flatMap((consumer) => {
      const ofConsumer = {
        ...ofStream,
        consumer_name: textOf(consumer, 'name'),
        ...leaderOf('consumer', consumer['cluster'], node),
        consumer_desc: textOf(consumer, 'config.description'),
      };
      return [
        ...samplesOf('consumer', CONSUMER, consumer, ofConsumer),
        ...Object.entries(SINCE).map(([name, field]) => ({
          name: `jetstream_consumer_${name}`,
          from: `time since ${field} in /jsz`,
          labels: ofConsumer,
          value: (now - Date.parse(textOf(consumer, field))) / 1_000,
        })),
      ];
    }),
  ];
}

function samplesOf(
  of: string,
  fields: Readonly<Record<string, string>>,
  assetReport: Report,
  labels: Labels,
): Sample[] {
  return Object.entries(fields).map(([name, field]) => ({
    name: `jetstream_${of}_${name}`,
    from: `${field} of each ${of} in /jsz`,
    labels,
    value: numberOf(assetReport, field),
  }));
}

/**
 * Returns the labels that name the leader and say whether it is this node. `of` is the prefix of the labels, such as
 * `stream`. Without a cluster, the node itself counts as the leader.
 */
function leaderOf(of: string, cluster: unknown, node: string): Labels {
  const leader = textOf(cluster, 'leader');
  return { [`${of}_leader`]: leader, [`is_${of}_leader`]: String(cluster === undefined || leader === node) };
}
