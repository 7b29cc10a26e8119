import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { createWriteStream } from 'node:fs';
import { rm, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { jetstream, jetstreamManager, type JsMsg } from '@nats-io/jetstream';
import { connect, headers, type NatsConnection } from '@nats-io/transport-node';
import { until } from '#broker/testing/index.ts';
import { tempFolder } from '#core/testing/temp-folder.ts';
import type { TopicName, ValueOf } from '#features/contracts.ts';
import { textQuery } from '#features/message/model/text-query.ts';
import { ratioOf, type Ratio } from './ratio.ts';
import { WebLab } from './web-lab.ts';

const NEEDLE = 'a-4711';
const STREAMS = [
  { name: 'DIRECT', allow_direct: true, atLeast: 2 },
  { name: 'PLAIN', allow_direct: false, atLeast: 1 },
];

/**
 * Measures a text search and an export against scripts that do the same with the official client's ordered consumer,
 * directly on the leader's own port. The messages are JSON of 200 to 400 B, and every second one has a header.
 */
export async function bulkReads({ rounds, count }: { rounds: number; count: number }): Promise<object> {
  using folder = tempFolder('jetlab-bulk-');
  await using lab = await WebLab.start(folder.path);
  const figures: Record<string, Ratio> = {};
  for (const { name: stream, allow_direct, atLeast } of STREAMS) {
    await using client = await filled(lab, { name: stream, allow_direct }, count);
    const readAll = async (take: (message: JsMsg) => void): Promise<void> => {
      const consumer = await jetstream(client).consumers.get(stream);
      for await (const message of await consumer.consume({ max_messages: 5_000 })) {
        take(message);
        if (message.seq === count) break;
      }
    };

    const bareSearch = async () => {
      let found = 0;
      await readAll((message) => (found += Number(message.string().toLowerCase().includes(NEEDLE))));
      if (found !== 1) throw new Error(`the script found ${found} messages`);
    };
    const search = async () => {
      const { id } = await lab.control.call('message.startSearch', { stream, query: textQuery(NEEDLE) });
      const state = await first<'message.search'>(
        (take) => lab.control.watch('message.search', { id }, take),
        (now) => now?.at !== 'running',
      );
      if (state?.scanned !== count || state.found !== 1) throw new Error(`the search: ${JSON.stringify(state)}`);
    };
    figures[`search${stream}`] = await ratioOf(bareSearch, search, { rounds, atLeast });

    let bareBytes = 0;
    const bareExport = async () => {
      const path = join(folder.path, 'bare.ndjson');
      const file = createWriteStream(path);
      await readAll((message) => file.write(`${lineOf(message)}\n`));
      await once(file.end(), 'close');
      bareBytes = (await stat(path)).size;
    };
    const exportAll = async () => {
      const whole = { stream, format: 'ndjson' as const, subject: null, from: null, to: null };
      const { id } = await lab.control.call('transfer.export', whole);
      const jobs = await first<'transfer.jobs'>(
        (take) => lab.control.watch('transfer.jobs', null, take),
        (all) => all.some((job) => job.id === id && job.at !== 'running'),
      );
      const path = join(folder.path, 'transfers', jobs.find((job) => job.id === id)?.file ?? '');
      // The official client gives only the milliseconds of a time.
      const extra = (await stat(path)).size - bareBytes;
      if (extra < 0 || extra > 6 * count) throw new Error(`the export has ${extra} bytes more than the script's file`);
      await rm(path);
    };
    figures[`export${stream}`] = await ratioOf(bareExport, exportAll, { rounds, atLeast });
  }
  return { count, ...figures };
}

function lineOf(message: JsMsg): string {
  const { seq, time, subject } = message;
  const pairs = [...(message.headers ?? [])].flatMap(([name, values]) => values.map((value) => [name, value]));
  return JSON.stringify({ seq, time, subject, ...(pairs.length > 0 && { headers: pairs }), text: message.string() });
}

/** Fills a new stream of one replica, and returns a connection to its node. */
async function filled(
  lab: WebLab,
  config: { name: string; allow_direct: boolean },
  count: number,
): Promise<NatsConnection> {
  const { name } = config;
  const ports = lab.snapshot.nodes.find((node) => node.name === 'n1')?.ports;
  const client = await connect({ servers: `127.0.0.1:${ports?.directClient}`, ignoreClusterUpdates: true });
  const { streams } = await jetstreamManager(client, { timeout: 60_000 });
  await streams.add({ ...config, subjects: [`${name}.>`], placement: { cluster: '', tags: ['node:n1'] } });
  const js = jetstream(client, { timeout: 60_000 });
  for (let n = 1; n <= count; n += 1) {
    const own = n % 2 === 0 ? headers() : null;
    own?.set('Trace-Id', randomBytes(16).toString('hex'));
    const note = randomBytes(80 + (n % 100)).toString('hex');
    const body = JSON.stringify({ order: n === Math.floor(count / 2) ? NEEDLE : `b-${n}`, amount: n % 997, note });
    const subject = `${name}.${n % 16}.created`;
    // An ack now and then keeps the server's queue short.
    if (n % 2_000 === 1) await js.publish(subject, body);
    else client.publish(subject, body, own === null ? {} : { headers: own });
  }
  await until('all are stored', async () => (await streams.info(name)).state.messages === count);
  return client;
}

/** The first value of a topic that fits. */
async function first<K extends TopicName>(
  watch: (take: (value: ValueOf<K>) => void) => () => void,
  fits: (value: ValueOf<K>) => boolean,
): Promise<ValueOf<K>> {
  const { promise, resolve } = Promise.withResolvers<ValueOf<K>>();
  const stop = watch((value) => {
    if (fits(value)) resolve(value);
  });
  return promise.finally(stop);
}
