import { Buffer } from 'node:buffer';
import { pollUntil } from '#broker/wait/index.ts';
import { formatCountOf } from '#domain/text/count.ts';
import { filtersOf } from '#features/consumer/model/config/defaults.ts';
import type { Host } from '#features/contracts.ts';
import { compareBody } from '../../model/request/differences.ts';
import { failed, held, judged, type RequestCheck } from '../../model/request/outcome.ts';
import type { Expectation } from '../../model/request/request-file.ts';

const POLL_MS = 50;
/**
 * How long a consumer's message count must stay at the expected value. Without this wait, `gets: 1` would pass between
 * the first and the second of two messages.
 */
const STEADY_MS = 500;

type Stored = Expectation['stored'][number];

/** The counters of a consumer, in which a redelivery is another delivery, and the last sequence of its stream. */
interface ConsumerPosition {
  deliveries: number;
  pending: number;
  lastSequence: number;
}

/** The positions of streams and consumers before a step, in the same order as in the step's expectation. */
export interface Positions {
  /** The last sequence of each stream. */
  streams: number[];
  consumers: ConsumerPosition[];
  /**
   * For each KV key in the expectation: true if the step is expected to delete it, which means that the key exists now
   * and must be absent afterwards.
   */
  keys: boolean[];
}

export async function positionsOf(host: Host, { stored, keys, consumers }: Expectation): Promise<Positions> {
  const lastOf = async (name: string): Promise<number> => (await host.call('stream.get', { name })).state.last_seq;
  const positionOf = async ({ stream, consumer: name }: Expectation['consumers'][number]) => {
    const { delivered, num_pending: pending } = (await host.call('consumer.get', { stream, name })).figures;
    return { deliveries: delivered.consumer_seq, pending, lastSequence: await lastOf(stream) };
  };
  return {
    streams: await Promise.all(stored.map(({ stream }) => lastOf(stream))),
    consumers: await Promise.all(consumers.map(positionOf)),
    keys: await Promise.all(
      keys.map(async (key) => !key.exists && !key.key.includes('{{') && (await entryOf(host, key)) !== null),
    ),
  };
}

/**
 * Checks the contents of streams, buckets and consumers after the step. Polls for up to `expect.eventually`, because
 * the user's services may need time to process the message.
 */
export async function checksAfter(host: Host, expect: Expectation, before: Positions): Promise<RequestCheck[]> {
  const { stored, keys, consumers, eventually } = expect;
  const polling = { timeoutMs: eventually, everyMs: POLL_MS };
  const once = (check: () => Promise<RequestCheck>) => pollUntil(check, ({ isMet }) => isMet, polling);
  // If the expectation is that nothing happens, poll until the check fails or the time is over.
  const throughout = (check: () => Promise<RequestCheck>, timeoutMs = eventually) =>
    pollUntil(check, ({ isMet }) => !isMet, { timeoutMs, everyMs: POLL_MS });
  const steadily = async (check: () => Promise<RequestCheck>) => {
    const reached = await once(check);
    return reached.isMet ? throughout(check, Math.min(eventually, STEADY_MS)) : reached;
  };
  return Promise.all([
    ...stored.map(async (item, i) => {
      const from = (before.streams[i] ?? 0) + 1;
      const isMet = (check: RequestCheck | null): boolean => check?.isMet === true;
      const check = await pollUntil(() => storedCheck(host, item, from), isMet, polling);
      return check ?? missingMessage(host, item, from);
    }),
    ...keys.map((key, i) => (key.exists || before.keys[i] ? once : throughout)(() => keyCheck(host, key))),
    ...consumers.map((item, i) => {
      const position = before.consumers[i] ?? { deliveries: 0, pending: 0, lastSequence: 0 };
      return (item.gets > 0 ? steadily : throughout)(() => consumerCheck(host, item, position));
    }),
  ]);
}

/** Checks the newest message on the expected subject, from sequence `from` on; `null` if there is none. */
async function storedCheck(host: Host, { stream, subject, body }: Stored, from: number): Promise<RequestCheck | null> {
  const seq = (await storedSince(host, stream, subject, from)).sequences.at(-1);
  if (seq === undefined) return null;
  if (body === undefined) return held(`${stream} gets a message on ${subject}`, `sequence ${seq}`);
  const source = { at: 'message', stream, seq } as const;
  const { base64 } = await host.call('payload.read', { source, packing: 'none', offset: 0, length: 2_097_152 });
  return compareBody(`The message of ${stream} on ${subject}`, body, Buffer.from(base64, 'base64').toString('utf8'));
}

/**
 * The result if no message on the subject was found. If new messages of the stream are deleted already, as in a work
 * queue, the expected one may have been among them.
 */
async function missingMessage(host: Host, { stream, subject }: Stored, from: number): Promise<RequestCheck> {
  const { sequences, last } = await storedSince(host, stream, '>', from);
  const gone = last - from + 1 - sequences.length;
  if (gone <= 0) return failed(`${stream} got no message on ${subject}`, `none after sequence ${from - 1}`);
  return failed(
    `Jetlab cannot check whether ${stream} got a message on ${subject}`,
    `it has none, but has already deleted ${formatCountOf(gone, 'new message')}. For a work queue, expect \`stream\` or \`consumers\``,
  );
}

/** Returns the sequences of the stored messages that match a filter, from sequence `from` on, and the last sequence. */
async function storedSince(host: Host, stream: string, filter: string, from: number) {
  const page = { stream, towards: 'newer' as const, filter, limit: 500, columns: [], withPreview: false };
  const { last_seq: last } = (await host.call('stream.get', { name: stream })).state;
  const sequences: number[] = [];
  // A page can be short, or empty, although the stream has more such messages.
  for (let seq = from; seq <= last;) {
    const { rows, to } = await host.call('message.page', { ...page, seq });
    sequences.push(...rows.map((row) => row.seq));
    // Stop if the page makes no progress, which happens when a replica that is behind answers.
    if (to < seq) break;
    seq = to + 1;
  }
  return { sequences, last };
}

async function keyCheck(host: Host, wanted: Expectation['keys'][number]): Promise<RequestCheck> {
  const { bucket, key, value, exists } = wanted;
  // Fail for a key with a wildcard, such as `order.*`. It is never found, so `exists: false` would always pass.
  if (/[*>]/.test(key)) return failed(`${bucket} cannot have a key ${key}`, 'a key has no wildcards');
  const entry = await entryOf(host, wanted);
  const [has, hasNot] = [`${bucket} has the key ${key}`, `${bucket} has no key ${key}`];
  if (entry === null) return (exists ? failed : held)(hasNot, 'it has no value');
  if (!exists) return failed(`${has}, and should not`, `revision ${entry.revision}`);
  if (value === undefined) return held(has, `revision ${entry.revision}`);
  return compareBody(`The key ${key} of ${bucket}`, value, Buffer.from(entry.value, 'base64').toString('utf8'));
}

async function entryOf(host: Host, { bucket, key }: { bucket: string; key: string }) {
  const { entry } = await host.call('kv.get', { bucket, key, from: 'leader' });
  return entry?.operation === 'put' ? entry : null;
}

async function consumerCheck(host: Host, wanted: Expectation['consumers'][number], before: ConsumerPosition) {
  const { stream, consumer: name } = wanted;
  const { config, figures } = await host.call('consumer.get', { stream, name });
  let got = figures.delivered.consumer_seq - before.deliveries + figures.num_pending - before.pending;
  // The counters are too low if a limit of the stream has deleted messages that were pending before the step.
  if (before.pending > 0) {
    const filters = filtersOf(config);
    const found = await Promise.all(
      (filters.length > 0 ? filters : ['>']).map((filter) =>
        storedSince(host, stream, filter, before.lastSequence + 1),
      ),
    );
    got = Math.max(got, new Set(found.flatMap(({ sequences }) => sequences)).size);
  }
  const count = formatCountOf(wanted.gets, 'new message');
  const texts = [`${name} gets ${count}`, `${name} did not get exactly ${count}`] as const;
  return judged(got === wanted.gets, texts, `it got ${got}`);
}
