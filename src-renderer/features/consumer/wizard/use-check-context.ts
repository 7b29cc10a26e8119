import type { ConsumerConfig, ConsumerCheckContext } from '#features/config/model/consumer/index.ts';
import type { StreamConfig } from '#features/config/model/stream/index.ts';
import type { OutputOf } from '#features/contracts.ts';
import { useAnswer, useTopic } from '#renderer/host/index.ts';
import { useAccountLimits } from '#renderer/state/use-account-limits.ts';
import { capturingStreamOf } from './dead-letters.ts';
import { filtersOf } from './filters.ts';
import { useServers } from './use-servers.ts';

/**
 * Loads what is needed to validate a new consumer: its stream, the stream's other consumers, and how many messages
 * match its filters now.
 */
export function useCheckContext(
  stream: string,
  config: ConsumerConfig,
  options: { now?: ConsumerConfig; keepsDead?: boolean } = {},
): ConsumerCheckContext {
  const streams = useTopic('stream.list', null);
  const consumers = useTopic('consumer.list', { stream });
  const { version } = useServers();
  const account = useAccountLimits();
  const matches = useMatches(stream, filtersOf(config));
  // If the stream does not respond, fall back to its values from the stream list.
  const { answer: detail } = useAnswer('stream.get', { name: stream });
  const listed = streams?.find((candidate) => candidate.name === stream);
  const known: StreamConfig = detail?.config ?? {
    name: stream,
    subjects: listed?.subjects ?? [],
    retention: (listed?.retention ?? 'limits') as NonNullable<StreamConfig['retention']>,
    num_replicas: listed?.num_replicas ?? 1,
  };
  return {
    stream: known,
    existing: (consumers ?? []).flatMap(({ name, filters, untold }) => (untold ? [] : { name, filters })),
    version,
    account,
    ...(matches ? { matches: Object.fromEntries(matches.map((match) => [match.filter, match.messages])) } : {}),
    ...(streams ? { streams } : {}),
    deadLetters: { kept: options.keepsDead === true || capturingStreamOf(stream, streams ?? []) !== null },
    ...(options.now ? { now: options.now } : {}),
  };
}

type Matches = OutputOf<'consumer.matches'>;

const QUIET_MS = 350;

/**
 * How many messages of the stream match each filter. Requests the counts when the user stops typing; `null` while they
 * are unknown.
 */
function useMatches(stream: string, filters: readonly string[]): Matches | null {
  const asked = filters.length === 0 ? undefined : { stream, filters: [...filters] };
  // A stream that does not respond has no counts; the form works without them.
  const { answer, isCurrent } = useAnswer('consumer.matches', asked, { quietMs: QUIET_MS });
  return isCurrent ? answer : null;
}
