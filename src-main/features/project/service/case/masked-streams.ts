import { createReadStream, readdirSync } from 'node:fs';
import { appendFile, mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout as delay } from 'node:timers/promises';
import { z } from 'zod';
import type { JetlabError } from '#basics/errors/errors.ts';
import { StreamConfig } from '#basics/nats/stream-config/schema.ts';
import { formatCountOf } from '#basics/text/count.ts';
import { ConsumerConfig } from '#features/config/model/consumer/schema.ts';
import { labConfig } from '#features/connection/service/copy/lab-config.ts';
import type { Mask } from '#features/connection/service/copy/mask.ts';
import { originsFirst } from '#features/connection/service/copy/order.ts';
import { headersOf } from '#features/message/service/publish/outgoing.ts';
import { publishOne } from '#features/message/service/publish/publish-one.ts';
import { readRange } from '#features/message/service/range/read-range.ts';
import { isActing, takes } from '#features/message/service/transfer/check-file.ts';
import type { StreamDetail } from '#features/stream/model/stream.ts';
import { consumerDetail } from '#features/stream/service/consumer-info.ts';
import { createConsumer, listConsumers } from '#features/stream/service/consumer-requests.ts';
import { createStream } from '#features/stream/service/create-stream.ts';
import { settledMeta } from '#features/stream/service/meta-quorum.ts';
import type { Target } from '#features/target/service/target.ts';
import { openTaskConnection } from '#features/target/service/task-connection.ts';

/*
 * The first line of the file that holds a masked copy of a stream. It describes the stream and its consumers, and each
 * later line is one message. A case with masks has such files because values cannot be masked in a server's store
 * files.
 */
const Head = z.object({
  config: StreamConfig,
  firstSeq: z.number().int().min(0),
  consumers: z.array(z.object({ config: ConsumerConfig, ackedUpTo: z.number() })),
});
const Line = z.object({
  seq: z.number(),
  subject: z.string(),
  base64: z.string(),
  headers: z.array(z.tuple([z.string(), z.string()])),
});

const AT_ONCE = 200;
const AGAIN_MS = 50;
const ACK_MS = 20_000;

/**
 * Writes masked copies of the streams into a folder. A stream is written before the streams that mirror or source it.
 * Returns notes for the user about the messages that were left out.
 */
export async function packMasked(
  target: Target,
  streams: readonly StreamDetail[],
  mask: Mask,
  dir: string,
): Promise<string[]> {
  const { account } = target.run;
  const notes: string[] = [];
  await mkdir(dir, { recursive: true });
  for (const [i, { config, state }] of originsFirst(streams).entries()) {
    const file = join(dir, `${String(i).padStart(5, '0')}.ndjson`);
    const consumers = (await listConsumers(account, config.name, 'LIST'))
      .map(consumerDetail)
      .filter((item) => (item.config.durable_name ?? '') !== '')
      .map((item) => ({ config: item.config, ackedUpTo: item.figures.ack_floor.stream_seq }));
    await writeFile(file, `${JSON.stringify({ config, firstSeq: state.first_seq, consumers })}\n`);
    if (config.mirror || state.messages === 0) continue;
    const left = { 'that are not JSON, which Jetlab cannot mask': 0, 'on subjects that it does not take now': 0 };
    const range = { stream: config.name, subject: null, from: state.first_seq, to: state.last_seq };
    for await (const messages of readRange(account, range)) {
      const lines = messages.flatMap(({ seq, subject, headers, data }) => {
        // Leaves out a message that came from a source, because the restored stream gets it from that source again.
        if (config.sources?.length && headers.some(([name]) => name.toLowerCase() === 'nats-stream-source')) return [];
        const payload = mask.payload(data);
        const isTaken = takes(config.subjects ?? [], subject);
        if (payload === null) left['that are not JSON, which Jetlab cannot mask'] += 1;
        else if (!isTaken) left['on subjects that it does not take now'] += 1;
        if (payload === null || !isTaken) return [];
        const kept = headers.flatMap(([name, value]) => (isActing(name) ? [] : [[name, mask.header(name, value)]]));
        return `${JSON.stringify({ seq, subject, headers: kept, base64: Buffer.from(payload).toString('base64') })}\n`;
      });
      await appendFile(file, lines.join(''));
    }
    for (const [why, count] of Object.entries(left))
      if (count > 0) notes.push(`${config.name} lacks ${formatCountOf(count, 'message')}: those ${why}.`);
  }
  return notes;
}

/** Restores the streams from a folder of masked copies into the lab. Returns a sentence for each failure. */
export async function unpackMasked(lab: Target, dir: string): Promise<string[]> {
  const made = new Set<string>();
  const problems: string[] = [];
  for (const name of readdirSync(dir).toSorted())
    await unpackOne(lab, join(dir, name), made).catch((error: unknown) => {
      problems.push(error instanceof Error ? error.message : String(error));
    });
  return problems;
}

async function unpackOne(lab: Target, file: string, made: Set<string>): Promise<void> {
  const { account } = lab.run;
  const connection = await openTaskConnection(lab, { name: 'case' });
  await using closes = new AsyncDisposableStack();
  closes.defer(() => connection.close());
  const lines = createInterface({ input: createReadStream(file) })[Symbol.asyncIterator]();
  const { config: origin, firstSeq, consumers } = Head.parse(JSON.parse(String((await lines.next()).value)));
  const config = labConfig(origin, lab.status.nodes.length, made);
  const isCopy = Boolean(config.mirror) || Boolean(config.sources?.length);
  await createStream(account, { ...config, ...(!isCopy && { first_seq: firstSeq }) }, await settledMeta(lab));
  made.add(config.name);

  /** For each consumer, the last message that it had acked, by its sequence in the restored stream. */
  const acked = consumers.map(() => 0);
  const makeConsumers = async (): Promise<void> => {
    for (const [i, { config: given }] of consumers.entries()) {
      const { opt_start_seq: _seq, opt_start_time: _time, num_replicas: _replicas, ...rest } = given;
      const seq = acked[i] ?? 0;
      const start =
        seq === 0
          ? { deliver_policy: 'all' as const }
          : { deliver_policy: 'by_start_sequence' as const, opt_start_seq: seq + 1 };
      await createConsumer(account, config.name, { ...rest, ...start });
    }
  };
  // Interest and work-queue streams keep a message only for existing consumers, so their consumers are created before
  // the messages.
  const isForConsumers = config.retention !== 'limits';
  if (isForConsumers) await makeConsumers();

  const to = {
    connection,
    how: 'jetstream',
    timeoutMs: ACK_MS,
    leaderOf: () => null,
    whySilent: () => null,
    explain: (refusal: JetlabError) => account.explain(refusal),
    nodeOf: () => null,
  } as const;
  const send = async (
    { seq, subject, headers, base64 }: z.infer<typeof Line>,
    isFirst: boolean,
  ): Promise<string | null> => {
    if (!takes(config.subjects ?? [], subject)) return `it does not take ${subject}`;
    const payload = Buffer.from(base64, 'base64');
    const message = { subject, payload, reply: '', headers: headers.length > 0 ? headersOf(headers) : undefined };
    let result = await publishOne(message, to);
    // Retries the first publish, because not every server knows a new stream at once.
    const deadline = performance.now() + ACK_MS;
    while (
      isFirst &&
      result.at === 'refused' &&
      result.error.code === 'no-stream-listens' &&
      performance.now() < deadline
    ) {
      await delay(AGAIN_MS);
      result = await publishOne(message, to);
    }
    if (result.at !== 'acked') return result.at === 'refused' ? result.error.message : 'no ack came';
    for (const [i, { ackedUpTo }] of consumers.entries())
      if (seq <= ackedUpTo) acked[i] = Math.max(acked[i] ?? 0, result.ack.seq);
    return null;
  };
  const refusals: string[] = [];
  const waiting: Promise<string | null>[] = [];
  const settle = async () => refusals.push(...(await Promise.all(waiting.splice(0))).filter((item) => item !== null));
  let isFirst = true;
  for await (const line of lines) {
    waiting.push(send(Line.parse(JSON.parse(line)), isFirst));
    if (isFirst || waiting.length >= AT_ONCE) await settle();
    isFirst = false;
  }
  await settle();
  if (!isForConsumers) await makeConsumers();
  if (refusals.length > 0)
    throw new Error(`${config.name} lacks ${formatCountOf(refusals.length, 'message')}: ${refusals[0]}`);
}
