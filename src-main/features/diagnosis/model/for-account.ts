import type { StreamConfig } from '#basics/nats/stream-config/schema.ts';
import { formatBytes } from '#basics/text/bytes.ts';
import type { AccountLimits } from '#broker/cluster/limits/model/account-limits.ts';
import type { StreamDetail } from '#features/stream/model/stream.ts';
import type { Finding, Remedy, Verdict } from './finding.ts';
import { action, advice, command, wordsOf } from './format.ts';
import { editStream } from './publish/facts.ts';

const OPTION = 'max_bytes=';
const PENDING = 'max_ack_pending';

/**
 * Whether a verdict proposes something that an account can limit: `max_bytes`, `max_ack_pending`, a stream or a
 * consumer.
 */
export function needsAccount({ findings }: Verdict): boolean {
  return findings.some(({ ways }) => ways.some(isLimited));
}

/** Appends a note that the account's limits are unknown to each remedy that those limits could affect. */
export function forUnknownAccount(verdict: Verdict): Verdict {
  return withWays(verdict, (remedy) =>
    isLimited(remedy)
      ? {
          ...remedy,
          text: `${remedy.text} (not checked against the account, because Jetlab could not read its limits or all its streams)`,
        }
      : remedy,
  );
}

function isLimited(remedy: Remedy): boolean {
  return (
    proposalOf(remedy) !== null ||
    pendingOf(remedy) !== null ||
    streamOfNewConsumer(remedy) !== null ||
    addsStream(remedy)
  );
}

function withWays(verdict: Verdict, fit: (remedy: Remedy, finding: Finding) => Remedy): Verdict {
  const findings = verdict.findings.map((finding) => ({
    ...finding,
    ways: finding.ways.map((way) => fit(way, finding)),
  }));
  return { ...verdict, findings };
}

/**
 * Lowers each proposed `max_bytes` and `max_ack_pending` to what the account allows. If the lowered value would not
 * help, or the account allows no further consumer, the remedy is replaced by advice without a command.
 *
 * @param details the streams of the account, each of which reserves its own `max_bytes`
 */
export function forAccount(verdict: Verdict, account: AccountLimits, details: readonly StreamDetail[]): Verdict {
  const streams = details.map(({ config }) => config);
  const fitted = (remedy: Remedy, finding: Finding): Remedy => {
    if (pendingOf(remedy) !== null) return withinPending(remedy, finding, account, streams);
    if (addsStream(remedy)) return withinStreams(remedy, account, streams);
    const extended = details.find(({ config }) => config.name === streamOfNewConsumer(remedy));
    if (extended !== undefined) return withinConsumers(remedy, extended, account);
    const proposal = proposalOf(remedy);
    const config = streams.find(({ name }) => name === proposal?.stream);
    if (proposal === null || config === undefined) return remedy;
    const most = maxBytesFor(config, account, streams);
    if (proposal.bytes <= most) return remedy;
    // The proposed size is about twice the needed one, so a limit above half of it still helps.
    if (most > Math.max(config.max_bytes ?? 0, proposal.bytes / 2))
      return editStream(
        { config },
        'Raise the limit as far as the account allows',
        ...proposal.others,
        `${OPTION}${most}`,
      );
    return advice(
      `The account allows ${config.name} a max_bytes of at most ${formatBytes(most)}. For more, raise the limits of the account, or lower max_bytes of other streams`,
    );
  };
  return withWays(verdict, fitted);
}

function pendingOf(remedy: Remedy): number | null {
  const [kind, verb, , , change = ''] = wordsOf(remedy);
  const [field, value] = change.split('=');
  return kind === 'consumer' && verb === 'edit' && field === PENDING ? Number(value) : null;
}

function withinPending(
  remedy: Remedy,
  { evidence }: Finding,
  { limits, tiers }: AccountLimits,
  streams: readonly StreamConfig[],
): Remedy {
  const [, , stream = '', consumer = ''] = wordsOf(remedy);
  const replicas = Math.max(1, streams.find(({ name }) => name === stream)?.num_replicas ?? 1);
  const { max_ack_pending: most = Infinity } = tiers[`R${replicas}`] ?? limits;
  if ((pendingOf(remedy) ?? 0) <= most) return remedy;
  if (most <= Number(evidence.find(({ label }) => label === PENDING)?.value))
    return advice(`To let clients hold more, first raise ${PENDING} of the account, which allows ${most}`);
  const lowered = command(remedy.text, 'consumer', 'edit', stream, consumer, `${PENDING}=${most}`);
  return action('consumer.edit', { stream, consumer }, remedy.nats ? lowered : { ...lowered, nats: null });
}

function addsStream(remedy: Remedy): boolean {
  const [kind, verb] = wordsOf(remedy);
  return kind === 'stream' && verb === 'add';
}

/**
 * Checks whether the account's limits allow the stream that `remedy` would create. If not, returns advice that names
 * the limit instead of the command. The proposed stream always has one replica, file storage and no `max_bytes`.
 */
function withinStreams(remedy: Remedy, account: AccountLimits, streams: readonly StreamConfig[]): Remedy {
  const tiers = Object.keys(account.tiers);
  const tier = account.tiers['R1'];
  if (tiers.length > 0 && tier === undefined)
    return advice(`${remedy.text}. Its replicas must fit a tier of the account: ${tiers.join(', ')}`);
  const { max_streams: most = Infinity, max_bytes_required: needsSize, max_storage: storage } = tier ?? account.limits;
  const counted = streams.filter(({ num_replicas: replicas = 1 }) => tier === undefined || replicas <= 1);
  if (counted.length >= most)
    return advice(`${remedy.text}. That needs a higher max_streams of the account, which allows ${most}`);
  if (storage === 0) return advice(`${remedy.text}. The account allows no file storage for it`);
  if (maxBytesFor({ name: '' }, account, streams) === 0)
    return advice(
      `${remedy.text}. Other streams have reserved all file storage of the account, so first lower their max_bytes, or raise its limit`,
    );
  return needsSize ? advice(`${remedy.text}. The account requires a max_bytes for it`) : remedy;
}

function streamOfNewConsumer(remedy: Remedy): string | null {
  const [kind, verb, stream = null] = wordsOf(remedy);
  return kind === 'consumer' && verb === 'add' ? stream : null;
}

/** The account's `max_consumers` applies to each stream. */
function withinConsumers(remedy: Remedy, { config, state }: StreamDetail, { limits, tiers }: AccountLimits): Remedy {
  const { max_consumers: most = Infinity } = tiers[`R${Math.max(1, config.num_replicas ?? 1)}`] ?? limits;
  if (state.consumers < most) return remedy;
  return advice(`${remedy.text}. That needs a higher max_consumers of the account, which allows ${most} for a stream`);
}

function proposalOf(remedy: Remedy): { stream: string; bytes: number; others: string[] } | null {
  const [kind, verb, stream = '', ...changes] = wordsOf(remedy);
  const change = changes.find((word) => word.startsWith(OPTION));
  if (kind !== 'stream' || verb !== 'edit' || change === undefined) return null;
  return { stream, bytes: Number(change.slice(OPTION.length)), others: changes.filter((word) => word !== change) };
}

/** The highest `max_bytes` that the account accepts for a stream (`checkBytesLimits` in server/jetstream.go). */
function maxBytesFor(own: StreamConfig, { limits, tiers }: AccountLimits, streams: readonly StreamConfig[]): number {
  const replicasOf = (config: StreamConfig): number => Math.max(1, config.num_replicas ?? 1);
  const isMemory = (config: StreamConfig): boolean => config.storage === 'memory';
  const tier = tiers[`R${replicasOf(own)}`];
  // A tier has only the streams with its number of replicas.
  const sharesLimit = (other: StreamConfig): boolean =>
    isMemory(other) === isMemory(own) && (tier === undefined || replicasOf(other) === replicasOf(own));
  const reserved = streams
    .filter((other) => other.name !== own.name && sharesLimit(other))
    .reduce((sum, other) => sum + Math.max(0, other.max_bytes ?? 0) * replicasOf(other), 0);
  const set = tier ?? limits;
  const [total = Infinity, each = Infinity] = isMemory(own)
    ? [set.max_memory, set.memory_max_stream_bytes]
    : [set.max_storage, set.storage_max_stream_bytes];
  return Math.max(0, Math.min(each, Math.floor((total - reserved) / replicasOf(own))));
}
