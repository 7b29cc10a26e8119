import { isJetlabError } from '#basics/errors/errors.ts';
import type { StreamConfig } from '#basics/nats/stream-config/schema.ts';
import { formatCountOf } from '#basics/text/count.ts';
import type { Cli } from '#cli/cli.ts';
import { valueOf, type Lab } from '#cli/lab.ts';
import { arrivalsOf, type Arrival } from '#features/stream/model/arrivals.ts';
import type { StreamDetail } from '#features/stream/model/stream.ts';
import { filterOf } from '../model/message-template.ts';

/**
 * An upper bound for the bytes that a stream stores for a message besides its subject and payload. It covers the
 * storage record, and the headers that a republish or a source adds.
 */
const OVERHEAD_BYTES = 300;

/** A number of messages, and the size of all their payloads and headers. */
interface Amount {
  count: number;
  bytes: number;
}

/** Returns a warning for each stream in which a message with these headers would delete stored messages by a rollup. */
export async function rollupLosses(
  lab: Lab,
  cli: Cli,
  subject: string,
  headers: readonly [string, string][],
): Promise<string[]> {
  const scope = headers.find(([name]) => name === 'Nats-Rollup')?.[1].toLowerCase();
  if (scope !== 'all' && scope !== 'sub') return [];
  const reached = await reachedStreams(lab, cli, [subject], (config) => config.allow_rollup_hdrs === true);
  const sentences = reached.map(
    async ({
      detail: {
        config: { name },
        state,
      },
      arrival,
    }) => {
      const stored = scope === 'all' ? [state] : await storedOn(lab, name, arrival.subjects);
      const count = stored.reduce((sum, { messages }) => sum + messages, 0);
      return count === 0 ? [] : [`The rollup deletes up to ${formatCountOf(count, 'message')} of ${name}.`];
    },
  );
  return (await Promise.all(sentences)).flat();
}

/** Returns a warning for each stream that would delete stored messages to make space for new ones on these subjects. */
export async function limitLosses(lab: Lab, cli: Cli, subjects: readonly string[], sent: Amount): Promise<string[]> {
  const reached = await reachedStreams(lab, cli, subjects, (config) =>
    [config.max_msgs, config.max_bytes, config.max_msgs_per_subject].some((limit = 0) => limit > 0),
  );
  const sentences = reached.map(async ({ detail, arrival }) => {
    const added = { subjects: arrival.subjects, count: sent.count * arrival.times, bytes: storedBytes(arrival, sent) };
    const limit = await exceededLimit(lab, detail, added);
    const has = `${detail.config.name} has ${formatCountOf(detail.state.messages, 'message')}`;
    return limit === null ? [] : [`${has}. It can reach its ${limit}, and then deletes the oldest.`];
  });
  return (await Promise.all(sentences)).flat();
}

/**
 * Returns the non-empty streams that pass `isAtRisk` and would store messages from these subjects. Skips a stream that
 * does not respond, because the publish itself will then report the error.
 */
async function reachedStreams(
  lab: Lab,
  cli: Cli,
  subjects: readonly string[],
  isAtRisk: (config: StreamConfig) => boolean,
): Promise<{ detail: StreamDetail; arrival: Arrival }[]> {
  const streams = await lab.host.call('stream.configs', null).catch(() => []);
  const atRisk = streams.filter(isAtRisk);
  if (atRisk.length === 0) return [];
  // Read the account mappings only for the lab, because Jetlab cannot see those of remote servers.
  const access = cli.context === null ? await valueOf(lab, 'access.state', null).catch(() => null) : null;
  const routes = { streams, mappings: access?.accounts.flatMap(({ mappings }) => mappings) ?? [] };
  const arrivals = arrivalsOf(
    subjects.map((subject) => ({ subject: filterOf(subject) })),
    routes,
  );
  const reached = atRisk.map(async ({ name }) => {
    const arrival = arrivals.get(name);
    if (arrival === undefined) return [];
    const detail = await lab.host.call('stream.get', { name }).catch(() => null);
    return detail === null || detail.state.messages === 0 ? [] : [{ detail, arrival }];
  });
  return (await Promise.all(reached)).flat();
}

/**
 * Returns an upper bound for the bytes that the messages take in a stream.
 *
 * @public for optional features
 */
export function storedBytes({ subjects, times }: Arrival, { count, bytes }: Amount): number {
  const overhead = OVERHEAD_BYTES + Math.max(...subjects.map((subject) => Buffer.byteLength(subject)));
  return (bytes + count * overhead) * times;
}

/**
 * Returns the limit that would make a stream delete older messages to store the new ones; `null` if it would delete
 * none.
 *
 * @public for optional features
 */
export async function exceededLimit(
  lab: Lab,
  { config, state }: StreamDetail,
  { subjects, count, bytes }: Amount & { subjects: readonly string[] },
): Promise<string | null> {
  const exceeds = (limit: number | undefined, total: number): boolean =>
    limit !== undefined && limit > 0 && total > limit;
  if (config.discard !== 'new' && exceeds(config.max_msgs, state.messages + count)) return 'max_msgs';
  if (config.discard !== 'new' && exceeds(config.max_bytes, state.bytes + bytes)) return 'max_bytes';
  if (config.discard_new_per_subject || !exceeds(config.max_msgs_per_subject, Infinity)) return null;
  if (count === Infinity) return 'max_msgs_per_subject';
  const stored = await storedOn(lab, config.name, subjects);
  const isOver = stored.some(({ subjects: each }) =>
    each.some(({ messages }) => exceeds(config.max_msgs_per_subject, messages + count)),
  );
  return isOver ? 'max_msgs_per_subject' : null;
}

/** For each filter, returns the stream's message counts by subject. Empty if the stream no longer exists. */
async function storedOn({ host }: Lab, name: string, filters: readonly string[]) {
  try {
    return await Promise.all(filters.map((filter) => host.call('stream.subjects', { name, filter, limit: 10_000 })));
  } catch (error) {
    if (isJetlabError(error, 'stream-not-found')) return [];
    throw error;
  }
}
