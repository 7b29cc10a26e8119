import { matchesFilters } from '#basics/subject/subject.ts';
import { filtersOf } from '#features/config/model/consumer/defaults.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';
import type { ConsumerDetail } from '../../model/consumer.ts';
import type { Repeats } from '../../model/restored.ts';
import { consumerDetail } from '../consumer-info.ts';
import { listConsumers } from '../consumer-requests.ts';
import { editConsumers, readArchive, type ArchivedConsumer } from './read-archive.ts';
import { findUnacked, unackedUpTo } from './unacked.ts';

/** How long to search for the unacked messages of all consumers of one stream. */
const SEARCH_MS = 20_000;

/** A consumer that the snapshot has set back to its ack floor. */
interface Rewound {
  archived: ArchivedConsumer;
  /** `null` if the consumer did not answer. */
  live: ConsumerDetail['figures'] | null;
  filters: string[];
  /** The messages of the snapshot that the consumer has delivered above its ack floor. */
  delivered: number[];
}

/**
 * Reads a new archive to its end, and writes the acks into it that the servers have left out.
 *
 * A cluster of nats-server 2.15 sets each consumer that waits for an ack back to its ack floor in the snapshot
 * (`consumerStateFromInfo` in server/stream_backup.go). A single server and older clusters keep the whole state.
 *
 * @param asksConsumers whether Jetlab may send in-progress acks to find out which messages are acked
 * @returns the number of messages in the archive, `null` for an archive of an older server; and the acks it lacks
 * @throws RangeError if the archive is cut off or damaged
 */
export async function keepAcks(
  account: AccountSession,
  { stream, path, lastSeq }: { stream: string; path: string; lastSeq: number },
  { asksConsumers, signal }: { asksConsumers: boolean; signal: AbortSignal | undefined },
): Promise<{ messages: number | null; repeats: Repeats }> {
  let rewound: Rewound[] = [];
  const messages = await readArchive(path, signal, {
    async onConsumers(consumers) {
      if (account.pick(`the backup of ${stream}`).info?.cluster)
        rewound = await findRewound(account, stream, consumers);
    },
    onMessage(seq, subject) {
      for (const { archived, live, filters, delivered } of rewound) {
        if (seq <= archived.state.ack_floor.stream_seq || seq > (live?.delivered.stream_seq ?? lastSeq)) continue;
        if (matchesFilters(subject.toString(), filters)) delivered.push(seq);
      }
    },
  });
  const deadline = performance.now() + SEARCH_MS;
  const edited: ArchivedConsumer[] = [];
  for (const { archived, live, delivered } of rewound) {
    signal?.throwIfAborted();
    const upTo = Math.min(live?.delivered.stream_seq ?? lastSeq, lastSeq);
    const waiting = live === null ? 0 : unackedUpTo(live, upTo);
    const acked = archived.config.ack_policy === 'all' ? 0 : Math.max(0, delivered.length - waiting);
    let found = acked === 0 ? { unacked: delivered, surplus: 0 } : null;
    if (found === null && asksConsumers)
      found = await findUnacked(account, { stream, name: archived.name }, { delivered, upTo }, deadline).catch(
        () => null,
      );
    const state = live && found ? withUnacked(archived.state, live, found.unacked, lastSeq) : archived.state;
    edited.push({ ...archived, state, jetlab_repeats: Math.min(acked, found?.surplus ?? acked) });
  }
  if (edited.length > 0) await editConsumers(path, edited);
  return { messages, repeats: repeatsOf(edited) };
}

/** The acks that an archive with these consumers lacks. */
export function repeatsOf(consumers: readonly Pick<ArchivedConsumer, 'name' | 'jetlab_repeats'>[]): Repeats {
  return consumers.flatMap(({ name, jetlab_repeats: messages }) => (messages ? { consumer: name, messages } : []));
}

async function findRewound(account: AccountSession, stream: string, consumers: ArchivedConsumer[]): Promise<Rewound[]> {
  const atFloor = consumers.filter(
    ({ config, state }) => config.ack_policy !== undefined && state.delivered.stream_seq === state.ack_floor.stream_seq,
  );
  if (atFloor.length === 0) return [];
  const infos = await listConsumers(account, stream, 'LIST').catch(() => null);
  const figures = new Map(infos?.map(consumerDetail).map((detail) => [detail.name, detail.figures]));
  return atFloor.flatMap((archived) => {
    const live = figures.get(archived.name) ?? null;
    const isAhead = infos === null || (live?.delivered.stream_seq ?? 0) > archived.state.delivered.stream_seq;
    return isAhead ? { archived, live, filters: filtersOf(archived.config), delivered: [] } : [];
  });
}

/** The state of a consumer that has delivered as far as `live`, and waits for the acks of `unacked` from now on. */
function withUnacked(
  archived: ArchivedConsumer['state'],
  live: ConsumerDetail['figures'],
  unacked: readonly number[],
  lastSeq: number,
): ArchivedConsumer['state'] {
  const delivered = {
    consumer_seq: Math.max(live.delivered.consumer_seq, archived.ack_floor.consumer_seq + unacked.length),
    stream_seq: Math.min(live.delivered.stream_seq, lastSeq),
  };
  const [first] = unacked;
  if (first === undefined) return { delivered, ack_floor: delivered };
  // The server moves the ack floor only for the delivery right after it, so the unacked ones are numbered from there.
  const floor = archived.ack_floor.consumer_seq;
  const Timestamp = Date.now() * 1e6;
  return {
    delivered,
    ack_floor: { consumer_seq: floor, stream_seq: Math.max(archived.ack_floor.stream_seq, floor && first - 1) },
    pending: Object.fromEntries(unacked.map((seq, i) => [seq, { Sequence: floor + i + 1, Timestamp }])),
  };
}
