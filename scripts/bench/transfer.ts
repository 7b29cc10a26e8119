import { readFile, stat, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { jetstream, jetstreamManager } from '@nats-io/jetstream';
import { connect, type NatsConnection } from '@nats-io/transport-node';
import { until } from '#broker/testing/index.ts';
import { tempFolder } from '#core/testing/temp-folder.ts';
import type { TransferJob } from '#features/message/model/transfer.ts';
import { WebLab } from './web-lab.ts';

const PAYLOAD = new Uint8Array(256).fill(120);
const WINDOW = 256;

/**
 * Imports an exported file into a stream of three replicas. The baseline is a bare client that publishes as many
 * messages, with as many pending acks.
 */
export async function transfer({ messages }: { messages: number }): Promise<object> {
  using folder = tempFolder('jetlab-transfer-');
  await using lab = await WebLab.start(folder.path);
  const client = await connect({ servers: lab.clientUrls });
  let jobs: TransferJob[] = [];
  lab.control.watch('transfer.jobs', null, (value) => (jobs = value));
  const ended = (id: string): Promise<TransferJob> =>
    until('the job ends', () => jobs.find((job) => job.id === id && job.at !== 'running') ?? null, {
      withinMs: 600_000,
      lastSeen: () => jobs.find((job) => job.id === id)?.done,
    });

  const manager = await jetstreamManager(client);
  for (const name of ['OUT', 'IN', 'BARE']) {
    await manager.streams.add({ name, subjects: [`${name}.>`], num_replicas: 3, allow_direct: true });
  }
  await publishAll(client, 'OUT', messages);
  const whole = { stream: 'OUT', format: 'ndjson' as const, subject: null, from: null, to: null };
  const out = await ended((await lab.control.call('transfer.export', whole)).id);
  const path = join(folder.path, 'transfers', out.file);
  const { size } = await stat(path);
  await writeFile(path, (await readFile(path, 'utf8')).replaceAll('"OUT.', '"IN.'));
  const target = { file: out.file, stream: 'IN' };
  const check = await ended((await lab.control.call('transfer.check', target)).id);
  const options = { leaveOutActing: true, messageIds: false };
  const back = await ended((await lab.control.call('transfer.import', { ...target, ...options })).id);
  const barePublished = await publishAll(client, 'BARE', messages);
  await client.close();
  return {
    messages,
    payload: PAYLOAD.length,
    fileBytes: size,
    dryRun: rate(check),
    import: {
      ...rate(back),
      counts: back.counts,
      barePublishPerSecond: barePublished,
      ratio: ratio(rate(back).perSecond, barePublished),
    },
  };
}

function rate(job: TransferJob): { done: number; at: string; perSecond: number } {
  const seconds = ((job.endedAt ?? job.startedAt) - job.startedAt) / 1_000;
  return { done: job.done, at: job.at, perSecond: Math.round(job.done / Math.max(0.001, seconds)) };
}

function ratio(one: number, other: number): number {
  return Math.round((one / other) * 100) / 100;
}

/** Publishes `count` messages with the bare client, and returns the rate in messages per second. */
async function publishAll(client: NatsConnection, stream: string, count: number): Promise<number> {
  const js = jetstream(client);
  const startedAt = performance.now();
  let sent = 0;
  const worker = async (): Promise<void> => {
    while (sent < count) await js.publish(`${stream}.${sent++ % 100}`, PAYLOAD, { timeout: 20_000 });
  };
  await Promise.all(Array.from({ length: WINDOW }, worker));
  return Math.round((count * 1_000) / (performance.now() - startedAt));
}
