import type { StreamConfig } from '#basics/nats/stream-config/schema.ts';
import { valueOf } from '#cli/lab.ts';
import { filterOf } from '#features/message/model/message-template.ts';
import type { Entry } from '#features/stream/model/arrivals.ts';
import type { Call } from './call.ts';
import { addedByOthers } from './own-writes.ts';

/**
 * Which servers a tool call stops. A list names the nodes. `any-one`: any node, but one at a time. `all`: all at once.
 */
export type EndedServers = readonly string[] | 'any-one' | 'all';

/**
 * Returns a warning about the user's memory streams that lose their messages when these servers stop; `null` if there
 * are none.
 */
export async function lossOfMemory(call: Call, ended: EndedServers): Promise<string | null> {
  const streams = await valueOf(await call.freshLab(), 'stream.list', null);
  const losesAll = (replicas: readonly string[], count: number): boolean =>
    ended === 'all' || (ended === 'any-one' ? count === 1 : replicas.every((node) => ended.includes(node)));
  const names = streams
    .filter(
      ({ storage, messages, name, created }) =>
        storage === 'memory' && messages > 0 && !call.session.owns(name, created),
    )
    .filter(({ replicas, num_replicas: count }) => losesAll(replicas, count))
    .map(({ name }) => name);
  return names.length === 0 ? null : `Streams in memory can lose all their messages: ${names.join(', ')}.`;
}

/** Describes the messages that a tool call will cause to be published. */
interface Sent {
  /** The subjects of the messages. A subject can have placeholder fields, which match any token. */
  entries: readonly Entry[];
  /** The number of messages; `Infinity` if it is unknown. */
  count: number;
  /** The total size of the payloads and headers. */
  bytes: number;
  /** The configuration that the call will give a stream. It is checked instead of the current one. */
  planned?: StreamConfig;
  /**
   * The stream of a KV bucket in which the caller overwrites a key on purpose. The key's older values then do not count
   * as a loss.
   */
  replacesIn?: string;
}

/** The count and size to use for an endless inflow of messages, such as that from a stream source. */
export const UNLIMITED = { count: Infinity, bytes: Infinity };

/**
 * Returns a warning for each of the user's streams that would delete stored messages to make room for the messages in
 * `sent`. This includes streams that get those messages indirectly, for example through a source.
 */
export async function lossesByLimits(call: Call, sent: Sent): Promise<string[]> {
  if (sent.entries.length === 0) return [];
  const { exceededLimit, storedBytes } = await import('#features/message/cli/publish-losses.ts');
  const { arrivalsOf } = await import('#features/stream/model/arrivals.ts');
  const { planned } = sent;
  const lab = await call.freshLab();
  const [listed, access] = await Promise.all([valueOf(lab, 'stream.list', null), valueOf(lab, 'access.state', null)]);
  // Skips streams without a leader: they store nothing, and the publish itself reports why.
  const read = await Promise.all(
    listed
      .filter(({ leader }) => leader !== null)
      .map(({ name }) => lab.host.call('stream.get', { name }).catch(() => null)),
  );
  const details = read
    .filter((item) => item !== null)
    .map((item) => (item.config.name === planned?.name ? { ...item, config: planned } : item));
  const arrivals = arrivalsOf(
    sent.entries.map((entry) => ({ ...entry, subject: filterOf(entry.subject) })),
    {
      streams: [...new Set([...details.map(({ config }) => config), ...(planned ? [planned] : [])])],
      mappings: access.accounts.flatMap(({ mappings }) => mappings),
    },
  );
  const sentences = details.map(async (detail) => {
    const { name } = detail.config;
    const arrival = arrivals.get(name);
    if (arrival === undefined) return [];
    const count = sent.count * arrival.times;
    if (detail.state.messages === 0 && count !== Infinity) return [];
    const bytes = storedBytes(arrival, sent);
    const isReplaced = name === sent.replacesIn && arrival.times === 1;
    const limit = await exceededLimit(lab, detail, { subjects: isReplaced ? [] : arrival.subjects, count, bytes });
    if (limit === null || (call.session.owns(name, detail.created) && !(await addedByOthers(call, name)))) return [];
    return [`${name} can reach its ${limit}, and then deletes older messages.`];
  });
  return (await Promise.all(sentences)).flat();
}
