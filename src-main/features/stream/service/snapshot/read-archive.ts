import { z } from 'zod';
import { tarEntries } from '#basics/bytes/tar.ts';
import { parseExactJson } from '#basics/text/exact-json.ts';
import { encodeRecord, hasRecords, readRecords, RECORDS_MAGIC, type ArchiveRecord } from './archive-records.ts';
import { replaceStart, S2Reader } from './s2-file.ts';

const TAR_BLOCK = 512;
const CONSUMERS = 'consumers/';

const Config = z.object({
  name: z.string().optional(),
  durable_name: z.string().optional(),
  /** Missing for a consumer that tracks no acks. */
  ack_policy: z.enum(['explicit', 'all']).optional().catch(undefined),
  filter_subject: z.string().optional(),
  filter_subjects: z.array(z.string()).optional(),
  inactive_threshold: z.number().optional(),
  num_replicas: z.number().optional(),
  direct: z.boolean().optional(),
  sourcing: z.boolean().optional(),
});
const Position = z.object({ consumer_seq: z.number(), stream_seq: z.number() });
const Consumer = z.object({
  config: Config,
  state: z.looseObject({ delivered: Position, ack_floor: Position }),
  /** Jetlab's own field, which the server ignores: at most this many acked messages come again. */
  jetlab_repeats: z.number().optional(),
});
export type ArchivedConsumer = z.infer<typeof Consumer> & { name: string };

/**
 * Reads an archive to its end. Returns the number of its messages; `null` for the tar archive of a server before 2.15,
 * whose consumers and messages are not passed on.
 *
 * @throws RangeError if the archive is cut off or damaged
 */
export async function readArchive(
  path: string,
  signal: AbortSignal | undefined,
  on: { onConsumers(consumers: ArchivedConsumer[]): Promise<void>; onMessage(seq: number, subject: Buffer): void },
): Promise<number | null> {
  await using archive = new S2Reader(path, signal);
  if (!(await hasRecords(archive))) return archive.skipRest().then(() => null);
  const consumers: ArchivedConsumer[] = [];
  let messages = 0;
  for await (const record of readRecords(archive)) {
    if (isHead(record)) {
      consumers.push(...consumerIn(record));
      continue;
    }
    if (messages === 0) await on.onConsumers(consumers);
    if (record.sequence === 0n) return archive.skipRest().then(() => messages);
    messages += 1;
    on.onMessage(Number(record.sequence), record.name);
  }
  throw new RangeError('the archive has no end');
}

/** Reads the consumers of an archive of any server. @throws if the archive cannot be read, or `signal` is aborted */
export async function readConsumers(path: string, signal?: AbortSignal): Promise<Omit<ArchivedConsumer, 'state'>[]> {
  await using archive = new S2Reader(path, signal);
  if (!(await hasRecords(archive))) return await inTar(archive);
  return (await readHead(archive)).flatMap(consumerIn);
}

/** Gives consumers of an archive a new state. Their configurations and all messages stay as they are. */
export async function editConsumers(path: string, edited: readonly ArchivedConsumer[]): Promise<void> {
  let head: ArchiveRecord[];
  {
    await using archive = new S2Reader(path);
    head = await readHead(archive);
  }
  const changes = new Map(edited.map(({ name, config: _, ...change }) => [CONSUMERS + name, change]));
  const edit = (record: ArchiveRecord): ArchiveRecord => {
    const change = changes.get(record.name.toString());
    if (change === undefined) return record;
    // Durations in nanoseconds can have more digits than a number holds.
    const own = parseExactJson(record.payload.toString(), 'digits') as object;
    return { ...record, payload: Buffer.from(JSON.stringify({ ...own, ...change })) };
  };
  const encode = (records: ArchiveRecord[]) => Buffer.concat([RECORDS_MAGIC, ...records.map(encodeRecord)]);
  await replaceStart(path, encode(head).length, encode(head.map(edit)));
}

/** Whether a record is the stream's state or a consumer. They come before the messages and the empty end. */
function isHead({ sequence, name }: ArchiveRecord): boolean {
  return sequence === 0n && name.length > 0;
}

async function readHead(archive: S2Reader): Promise<ArchiveRecord[]> {
  const head: ArchiveRecord[] = [];
  for await (const record of readRecords(archive)) {
    if (!isHead(record)) break;
    head.push(record);
  }
  return head;
}

function consumerIn({ name, payload }: ArchiveRecord): ArchivedConsumer[] {
  const entry = name.toString();
  if (!entry.startsWith(CONSUMERS)) return [];
  return [{ ...Consumer.parse(JSON.parse(payload.toString())), name: entry.slice(CONSUMERS.length) }];
}

async function inTar(archive: S2Reader): Promise<Omit<ArchivedConsumer, 'state'>[]> {
  const consumers: Omit<ArchivedConsumer, 'state'>[] = [];
  // Tar stores a long file name in a PAX entry before the file's own entry. Keep it in `pax`, and parse both together.
  for (let pax: Buffer[] = []; ;) {
    const [entry] = [...tarEntries(Buffer.concat([...pax, await archive.peek(TAR_BLOCK)]))].slice(pax.length);
    if (entry === undefined) return consumers;
    if (entry.size === null) throw new RangeError('an entry of the archive is damaged');
    const length = TAR_BLOCK * (1 + Math.ceil(entry.size / TAR_BLOCK));
    pax = entry.type === 'x' ? [await archive.take(length)] : [];
    if (entry.type === 'x') continue;
    if (/^obs[/\\].+[/\\]meta\.inf$/.test(entry.name)) {
      const file = (await archive.take(length)).subarray(TAR_BLOCK, TAR_BLOCK + entry.size);
      const config = Config.parse(JSON.parse(file.toString()));
      consumers.push({ name: config.durable_name || config.name || '', config });
    } else await archive.skip(length);
  }
}
