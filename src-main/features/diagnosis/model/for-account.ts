import type { AccountLimits } from '#domain/limits/account-limits.ts';
import type { StreamConfig } from '#domain/stream/config/schema.ts';
import { formatBytes } from '#domain/text/bytes.ts';
import type { StreamDetail } from '#features/stream/model/stream.ts';
import type { Remedy, Verdict } from './finding.ts';
import { wordsOf } from './for-login.ts';
import { advice } from './format.ts';
import { editStream } from './publish/facts.ts';

const OPTION = 'max_bytes=';

/** Whether a verdict proposes something that an account can limit: a new `max_bytes`, or a new consumer. */
export function needsAccount({ findings }: Verdict): boolean {
  return findings.some(({ ways }) =>
    ways.some((remedy) => proposalOf(remedy) !== null || streamOfNewConsumer(remedy) !== null),
  );
}

/**
 * Lowers each proposed `max_bytes` to what the account can reserve. If that would not help, or the account allows no
 * further consumer, the remedy becomes advice.
 *
 * @param details the streams of the account, each of which reserves its own `max_bytes`
 */
export function forAccount(verdict: Verdict, account: AccountLimits, details: readonly StreamDetail[]): Verdict {
  const streams = details.map(({ config }) => config);
  const fitted = (remedy: Remedy): Remedy => {
    const extended = details.find(({ config }) => config.name === streamOfNewConsumer(remedy));
    if (extended !== undefined) return withinConsumers(remedy, extended, account);
    const proposal = proposalOf(remedy);
    const config = streams.find(({ name }) => name === proposal?.stream);
    if (proposal === null || config === undefined) return remedy;
    const most = mostBytes(config, account, streams);
    if (proposal.bytes <= most) return remedy;
    // The proposed size is about twice the needed one, so a limit above half of it still helps.
    if (most > Math.max(config.max_bytes ?? 0, proposal.bytes / 2))
      return editStream({ config }, 'Raise the limit as far as the account allows', `${OPTION}${most}`);
    return advice(
      `The account allows ${config.name} a max_bytes of at most ${formatBytes(most)}. For more, raise the limits of the account, or lower max_bytes of other streams`,
    );
  };
  return { ...verdict, findings: verdict.findings.map((finding) => ({ ...finding, ways: finding.ways.map(fitted) })) };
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

function proposalOf(remedy: Remedy): { stream: string; bytes: number } | null {
  const [kind, verb, stream = '', change = ''] = wordsOf(remedy);
  if (kind !== 'stream' || verb !== 'edit' || !change.startsWith(OPTION)) return null;
  return { stream, bytes: Number(change.slice(OPTION.length)) };
}

/** The highest `max_bytes` that the account accepts for a stream (`checkBytesLimits` in server/jetstream.go). */
function mostBytes(own: StreamConfig, { limits, tiers }: AccountLimits, streams: readonly StreamConfig[]): number {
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
