import { isJetlabError, type ErrorCode } from '#basics/errors/errors.ts';
import { pollUntil, retry } from '#basics/node/wait/index.ts';
import { JetStreamApi } from '#broker/cluster/jetstream/api.ts';
import type { NodeName } from '#broker/cluster/lab/model/node.ts';
import type { ExperimentFile } from '../model/experiment-file.ts';
import type { ExperimentContext } from './context.ts';

/**
 * The metadata key that marks a stream as created by an experiment. Its value names the run. Jetlab never deletes a
 * stream without this key.
 */
const RUN_MARK = 'jetlab.experiment';
const NANOS = 1_000_000;
const LEADER_MS = 15_000;

/**
 * Creates the stream and the consumers of an experiment. Deletes what an earlier run left under the same name. Refuses
 * if the name belongs to a stream that does not come from an experiment.
 *
 * @param leader the node for a stream with one replica, whose leader cannot be moved later
 * @param peers the preferred nodes for the other replicas
 * @returns the nodes that have a replica
 * @throws JetlabError `stream-exists` and other refusals of the server
 */
export async function setUp(
  context: ExperimentContext,
  file: ExperimentFile,
  runId: string,
  leader?: NodeName,
  peers?: readonly NodeName[],
): Promise<NodeName[]> {
  const { name } = file.stream;
  await withRetry(() => removeLeftover(context, name));
  const config = streamConfig(file, runId, leader);
  const isPlaceable = leader !== undefined && peers !== undefined && !('placement' in config);
  const avoided = isPlaceable ? [...new Set([leader, ...peers, ...context.nodes])].slice(file.stream.num_replicas) : [];
  if (avoided.length > 0 && (await createWithout(context, name, config, avoided)))
    // The placement must not keep a later step from moving a replica.
    await withRetry(() => apiOf(context).updateStream(name, config, `update ${name}`));
  else await withRetry(() => apiOf(context).createStream(name, config, `create ${name}`));
  for (const consumer of file.consumers) {
    const body = { stream_name: name, config: consumerConfig(consumer), action: '' };
    await withRetry(() => apiOf(context).createConsumer(name, consumer.name, body, `create consumer ${consumer.name}`));
  }
  return replicasOf(context, name);
}

/** Creates a stream on other nodes than these. Returns `false` if the server cannot: old ones lack negated tags. */
async function createWithout(context: ExperimentContext, name: string, config: object, nodes: readonly NodeName[]) {
  const placement = { tags: nodes.map((node) => `!node:${node}`) };
  return withRetry(async () => {
    try {
      await apiOf(context).createStream(name, { ...config, placement }, `create ${name}`);
      return true;
    } catch (error) {
      if (isJetlabError(error, 'no-suitable-peers')) return false;
      throw error;
    }
  });
}

/** Asks the leader of a stream, or of one of its consumers, to step down in favour of this node. */
export async function preferLeader(
  context: ExperimentContext,
  node: NodeName,
  stream: string,
  consumer?: string,
): Promise<void> {
  const [what, options] = [`move the leader of ${consumer ?? stream}`, { placement: { preferred: node } }];
  if (consumer === undefined) await apiOf(context).streamStepDown(stream, what, options);
  else await apiOf(context).consumerStepDown(stream, consumer, what, options);
}

/**
 * Deletes the stream of a run with its consumers. Does nothing if the stream belongs to another run, or does not come
 * from an experiment.
 *
 * @throws JetlabError if no server confirms the deletion
 */
export async function tearDown(
  context: Pick<ExperimentContext, 'request'>,
  { name, runId, tries }: { name: string; runId: string; tries: 'once' | 'patiently' },
): Promise<void> {
  const remove = (): Promise<void> => removeLeftover(context, name, runId);
  await (tries === 'once' ? remove() : withRetry(remove));
}

/**
 * The error codes of temporary refusals. After a node restarts, the meta leader counts it as missing for some seconds,
 * or there is no meta leader yet.
 */
const TRANSIENT_CODES: readonly ErrorCode[] = [
  'no-suitable-peers',
  'jetstream-unavailable',
  'server-timeout',
  'no-leader',
];
const TIMEOUT_MS = 20_000;

/**
 * Repeats a request that the server refused for a temporary reason. The request is always the same, so it is safe to
 * repeat.
 */
async function withRetry<T>(ask: () => Promise<T>): Promise<T> {
  const isTransient = (error: unknown): boolean => isJetlabError(error) && TRANSIENT_CODES.includes(error.code);
  return retry(ask, isTransient, { timeoutMs: TIMEOUT_MS, everyMs: 300 });
}

function streamConfig({ stream }: ExperimentFile, runId: string, leader: NodeName | undefined): object {
  const { duplicate_window: windowMs, max_msgs, max_bytes, region, ...own } = stream;
  const isLimited = max_msgs !== undefined || max_bytes !== undefined;
  return {
    ...own,
    ...(leader !== undefined && own.num_replicas === 1 && { placement: { tags: [`node:${leader}`] } }),
    ...(region !== undefined && { placement: { cluster: region } }),
    retention: 'limits',
    discard: isLimited ? 'new' : 'old',
    max_msgs: max_msgs ?? -1,
    max_bytes: max_bytes ?? -1,
    duplicate_window: windowMs * NANOS,
    metadata: { [RUN_MARK]: runId },
  };
}

function consumerConfig(consumer: ExperimentFile['consumers'][number]): object {
  const { name, ack_wait, max_deliver, max_ack_pending, num_replicas } = consumer;
  return {
    name,
    durable_name: name,
    deliver_policy: 'all',
    ack_policy: 'explicit',
    ack_wait: ack_wait * NANOS,
    max_deliver,
    max_ack_pending,
    num_replicas,
  };
}

/**
 * Deletes a stream that an experiment has created.
 *
 * @param runId if given, the stream is deleted only if this run created it
 */
async function removeLeftover(
  context: Pick<ExperimentContext, 'request'>,
  name: string,
  runId?: string,
): Promise<void> {
  const config = await infoOf(context, name)
    .then((info) => (info as { config?: { metadata?: Record<string, string> } }).config)
    .catch((error: unknown) => {
      if (isJetlabError(error, 'stream-not-found')) return null;
      throw error;
    });
  const madeFor = config?.metadata?.[RUN_MARK];
  if (madeFor === undefined || (runId !== undefined && madeFor !== runId)) return;
  await apiOf(context).deleteStream(name, `delete ${name}`);
}

/** The nodes that have a replica of the stream, as its leader names them. */
export async function replicasOf(context: ExperimentContext, name: string): Promise<NodeName[]> {
  const readCluster = async () => {
    const info = await infoOf(context, name).catch(() => null);
    return (info as { cluster?: { leader?: string; replicas?: { name: string }[] } } | null)?.cluster ?? {};
  };
  const polling = { timeoutMs: LEADER_MS, everyMs: 100 };
  const { leader, replicas } = await pollUntil(readCluster, (cluster) => cluster.leader !== undefined, polling);
  return leader === undefined
    ? [...context.nodes]
    : [leader, ...(replicas ?? []).map((replica) => replica.name)].sort();
}

function infoOf(context: Pick<ExperimentContext, 'request'>, name: string): Promise<Record<string, unknown>> {
  return apiOf(context).streamInfo(name, `information on ${name}`);
}

function apiOf(context: Pick<ExperimentContext, 'request'>): JetStreamApi<string> {
  return new JetStreamApi((subject, body, what) => context.request(subject, body, what));
}
