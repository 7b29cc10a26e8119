import { Buffer } from 'node:buffer';
import { pollUntil } from '#broker/wait/index.ts';
import { formatCountOf } from '#domain/text/count.ts';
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

/** The positions of streams and consumers before a step, in the same order as in the step's expectation. */
export interface Positions {
  /** The last sequence of each stream. */
  streams: number[];
  /** How many messages each consumer has delivered or has pending. */
  consumers: number[];
  /**
   * For each KV key in the expectation: true if the step is expected to delete it, which means that the key exists now
   * and must be absent afterwards.
   */
  keys: boolean[];
}

export async function positionsOf(host: Host, { stored, keys, consumers }: Expectation): Promise<Positions> {
  const lastOf = async (name: string): Promise<number> => (await host.call('stream.get', { name })).state.last_seq;
  return {
    streams: await Promise.all(stored.map(({ stream }) => lastOf(stream))),
    consumers: await Promise.all(consumers.map((consumer) => messagesFor(host, consumer))),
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
  const once = (check: () => Promise<RequestCheck>) =>
    pollUntil(check, ({ isMet }) => isMet, { timeoutMs: eventually, everyMs: POLL_MS });
  // If the expectation is that nothing happens, poll until the check fails or the time is over.
  const throughout = (check: () => Promise<RequestCheck>, timeoutMs = eventually) =>
    pollUntil(check, ({ isMet }) => !isMet, { timeoutMs, everyMs: POLL_MS });
  const steadily = async (check: () => Promise<RequestCheck>) => {
    const reached = await once(check);
    return reached.isMet ? throughout(check, Math.min(eventually, STEADY_MS)) : reached;
  };
  return Promise.all([
    ...stored.map((item, i) => once(() => storedCheck(host, item, (before.streams[i] ?? 0) + 1))),
    ...keys.map((key, i) => (key.exists || before.keys[i] ? once : throughout)(() => keyCheck(host, key))),
    ...consumers.map((item, i) =>
      (item.gets > 0 ? steadily : throughout)(() => consumerCheck(host, item, before.consumers[i] ?? 0)),
    ),
  ]);
}

/** Checks an expected stored message against the newest message on its subject, from sequence `from` on. */
async function storedCheck(host: Host, wanted: Expectation['stored'][number], from: number): Promise<RequestCheck> {
  const { stream, subject, body } = wanted;
  const seq = await newestOn(host, wanted, from);
  if (seq === undefined) return failed(`${stream} got no message on ${subject}`, `none after sequence ${from - 1}`);
  if (body === undefined) return held(`${stream} gets a message on ${subject}`, `sequence ${seq}`);
  const source = { at: 'message', stream, seq } as const;
  const { base64 } = await host.call('payload.read', { source, packing: 'none', offset: 0, length: 2_097_152 });
  return compareBody(`The message of ${stream} on ${subject}`, body, Buffer.from(base64, 'base64').toString('utf8'));
}

/** Returns the sequence of the newest message on a subject, from sequence `from` on. */
async function newestOn(host: Host, { stream, subject }: Expectation['stored'][number], from: number) {
  const page = {
    stream,
    towards: 'newer' as const,
    filter: subject,
    limit: 500,
    columns: [],
    withPreview: false,
  };
  const { last_seq: end } = (await host.call('stream.get', { name: stream })).state;
  let newest: number | undefined;
  // A page can be short, or empty, although the stream has more such messages.
  for (let seq = from; seq <= end;) {
    const { rows, to } = await host.call('message.page', { ...page, seq });
    newest = rows.at(-1)?.seq ?? newest;
    // Stop if the page makes no progress, which happens when a replica that is behind answers.
    if (to < seq) break;
    seq = to + 1;
  }
  return newest;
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

async function consumerCheck(host: Host, wanted: Expectation['consumers'][number], before: number) {
  const got = (await messagesFor(host, wanted)) - before;
  const count = formatCountOf(wanted.gets, 'new message');
  const texts = [`${wanted.consumer} gets ${count}`, `${wanted.consumer} did not get exactly ${count}`] as const;
  return judged(got === wanted.gets, texts, `it got ${got}`);
}

/**
 * Returns the number of a consumer's delivered and pending messages, as the server counts them. A redelivery is counted
 * as another message.
 */
async function messagesFor(
  host: Host,
  { stream, consumer: name }: { stream: string; consumer: string },
): Promise<number> {
  const { figures } = await host.call('consumer.get', { stream, name });
  return figures.num_pending + figures.delivered.consumer_seq;
}
