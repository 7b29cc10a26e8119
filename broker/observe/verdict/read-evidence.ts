import type { NatsConnection } from '@nats-io/nats-core';
import { z } from 'zod';
import { apiSubjects } from '#basics/nats/api-subjects.ts';
import { subjectMatches } from '#basics/subject/subject.ts';
import { idIn, printOf } from '../program/hash.ts';
import type { Ledger } from '../program/model/ledger.ts';
import type { ConsumerReading, Evidence, Question, StoredEntry, StreamReading } from './model/evidence.ts';

/** Traffic from this long before the judged period is read too. It shows how the programs usually behave. */
const CONTEXT_MS = 5_000;
/** The maximum number of messages to read from one stream for one verdict. */
const MAX_READ = 50_000;
const AT_ONCE = 64;
const ANSWER_MS = 5_000;
/** The error codes for "no message found" and "consumer not found" (server/errors.json). */
const NOT_THERE = new Set([10037, 10014]);

const Refused = z.object({ error: z.object({ err_code: z.number().optional(), description: z.string() }) });
const StreamInfo = z.object({
  config: z.object({ name: z.string(), subjects: z.array(z.string()).default([]) }),
  state: z.object({ first_seq: z.number(), last_seq: z.number() }),
});
const StreamPage = z.object({
  total: z.number(),
  streams: z.array(StreamInfo).nullable(),
  missing: z.array(z.string()).nullish(),
});
const Stored = z.object({
  message: z.object({
    subject: z.string(),
    time: z.string(),
    hdrs: z.string().default(''),
    data: z.string().default(''),
  }),
});
const ConsumerInfo = z.object({
  config: z.object({
    ack_policy: z.string(),
    ack_wait: z.number().default(0),
    max_deliver: z.number().default(-1),
    filter_subject: z.string().optional(),
    filter_subjects: z.array(z.string()).default([]),
  }),
  ack_floor: z.object({ stream_seq: z.number() }),
});

/**
 * Collects the evidence for a verdict: first the programs' recorded traffic, then the same period's data from their
 * streams and consumers. It creates no consumer, so it changes nothing in a work queue. The result lists anything that
 * could not be read.
 *
 * @param connection to the account of the programs, bypassing the client links
 */
export async function readEvidence(
  question: Question,
  ledgerOf: (from: number) => Promise<Ledger>,
  connection: NatsConnection,
): Promise<Evidence> {
  const now = Date.now();
  const ledger = await ledgerOf(Math.min(question.since ?? Infinity, question.from - CONTEXT_MS));
  const isOwn = ({ program }: { program: string }) => question.programs.includes(program);
  const [sent, taken] = [ledger.sent.filter(isOwn), ledger.taken.filter(isOwn)];
  const named = new Set([...sent, ...taken].flatMap(({ stream }) => stream ?? []));
  const subjects = [...new Set(sent.map(({ subject }) => subject))];
  const evidence: Evidence = { ...question, now, ledger, streams: [], consumers: [], unread: [] };
  const tryTo = (what: string, read: () => Promise<unknown>) =>
    read().catch((error: unknown) => {
      evidence.unread.push(`Jetlab could not read ${what}: ${error instanceof Error ? error.message : String(error)}.`);
    });

  await tryTo('the streams', async () => {
    const { all, missing } = await listStreams(connection);
    const isCovered = (subject: string) =>
      all.some(({ config }) => config.subjects.some((pattern) => subjectMatches(subject, pattern)));
    // The server lists a stream without a leader only by name, in `missing`. If no other stream covers a subject that
    // the programs publish to, that subject may belong to a leaderless stream.
    if (missing.length > 0 && !subjects.every(isCovered)) for (const name of missing) named.add(name);
    for (const info of all) {
      const { name, subjects: patterns } = info.config;
      if (
        !named.delete(name) &&
        !patterns.some((pattern) => subjects.some((subject) => subjectMatches(subject, pattern)))
      )
        continue;
      await tryTo(name, async () => evidence.streams.push(await readStream(connection, info, evidence)));
    }
    for (const name of named) evidence.unread.push(`Jetlab could not read ${name}: it does not answer, or is gone.`);
  });
  for (const { stream, consumer } of new Map(
    taken.map((taken) => [`${taken.stream} ${taken.consumer}`, taken]),
  ).values()) {
    await tryTo(`the consumer ${consumer}`, async () => {
      const reading = await readConsumer(connection, stream, consumer);
      if (reading !== null) evidence.consumers.push(reading);
    });
  }
  return evidence;
}

/** Sends a JetStream API request and parses the response. Returns `null` if the message or consumer does not exist. */
async function ask<T>(
  connection: NatsConnection,
  subject: string,
  body: object,
  answer: z.ZodType<T>,
): Promise<T | null> {
  const fields = (await connection.request(subject, JSON.stringify(body), { timeout: ANSWER_MS })).json<object>();
  if (!('error' in fields)) return answer.parse(fields);
  const { error } = Refused.parse(fields);
  if (NOT_THERE.has(error.err_code ?? 0)) return null;
  throw new Error(error.description);
}

async function listStreams(
  connection: NatsConnection,
): Promise<{ all: z.infer<typeof StreamInfo>[]; missing: string[] }> {
  const all: z.infer<typeof StreamInfo>[] = [];
  for (;;) {
    const page = await ask(connection, apiSubjects.listStreams, { offset: all.length }, StreamPage);
    all.push(...(page?.streams ?? []));
    if (!page?.streams?.length || all.length + (page.missing?.length ?? 0) >= page.total)
      return { all, missing: page?.missing ?? [] };
  }
}

/** Reads backwards from the newest message, until one is older than the judged period. */
async function readStream(
  connection: NatsConnection,
  { config: { name, subjects }, state }: z.infer<typeof StreamInfo>,
  { ledger, from }: Evidence,
): Promise<StreamReading> {
  // The highest sequence that a program had seen before the judged period. All messages of the judged period have
  // higher sequences.
  const floor = [...ledger.sent.map((sent) => ({ ...sent, at: sent.answeredAt ?? Infinity })), ...ledger.taken].reduce(
    (max, item) => (item.stream === name && item.at < from ? Math.max(max, item.sequence ?? 0) : max),
    0,
  );
  const known = floor <= state.last_seq ? floor : 0;
  const reading = { name, subjects, lastSequence: state.last_seq, entries: [] as StoredEntry[] };
  const oldest = Math.max(known + 1, state.first_seq, state.last_seq - MAX_READ + 1);
  for (let newest = state.last_seq; newest >= oldest; newest -= AT_ONCE) {
    const sequences = Array.from({ length: Math.min(AT_ONCE, newest - oldest + 1) }, (_, i) => newest - i);
    for (const entry of await Promise.all(sequences.map((sequence) => readEntry(connection, name, sequence)))) {
      if (entry === null) continue;
      if (entry.at < from - 1)
        return { ...reading, entries: reading.entries.reverse(), after: entry.sequence, reachesBack: true };
      reading.entries.push(entry);
    }
  }
  const reachesBack = state.last_seq - Math.max(known, state.first_seq) < MAX_READ;
  return { ...reading, entries: reading.entries.reverse(), after: known, reachesBack };
}

async function readEntry(connection: NatsConnection, stream: string, sequence: number): Promise<StoredEntry | null> {
  const found = await ask(connection, apiSubjects.getMessage(stream), { seq: sequence }, Stored);
  if (found === null) return null;
  const { subject, time, hdrs, data } = found.message;
  const id = idIn(Buffer.from(hdrs, 'base64').toString());
  return { sequence, at: Date.parse(time), subject, id, print: printOf(Buffer.from(data, 'base64')) };
}

async function readConsumer(connection: NatsConnection, stream: string, name: string): Promise<ConsumerReading | null> {
  const info = await ask(connection, apiSubjects.consumerInfo(stream, name), {}, ConsumerInfo);
  if (info === null) return null;
  const { ack_policy, ack_wait, max_deliver, filter_subject, filter_subjects } = info.config;
  return {
    stream,
    name,
    ackPolicy: ack_policy,
    ackWaitMs: ack_wait / 1e6,
    maxDeliver: max_deliver,
    filters: filter_subject ? [filter_subject] : filter_subjects,
    ackFloor: info.ack_floor.stream_seq,
  };
}
