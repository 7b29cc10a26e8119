import { randomBytes } from 'node:crypto';
import { open, rm, writeFile, type FileHandle } from 'node:fs/promises';
import { join } from 'node:path';
import { Objm } from '@nats-io/obj';
import { connect, type NatsConnection } from '@nats-io/transport-node';
import { until } from '#broker/testing/index.ts';
import { tempFolder } from '#core/testing/temp-folder.ts';
import { newObjectBucketDraft } from '#features/object/model/object-bucket.ts';
import { median, spread } from './statistics.ts';
import { WebLab } from './web-lab.ts';

const BUCKET = 'bench';
const PIECE_BYTES = 384 * 1024;
const MIB = 1_048_576;

/**
 * Measures the upload and download of one large object in a bucket with three replicas. Jetlab transfers it the way its
 * command line does: the upload goes in pieces over the control socket, and the host writes the download to a file. The
 * baseline is the official client, in alternating rounds.
 */
export async function objects({
  rounds,
  mebibytes,
  many,
}: {
  rounds: number;
  mebibytes: number;
  many: number;
}): Promise<object> {
  using folder = tempFolder('jetlab-objects-bench-');
  await using lab = await WebLab.start(join(folder.path, 'workspace'));
  const app = await connect({ servers: lab.clientUrls });
  const source = join(folder.path, 'source.bin');
  await writeFile(source, new Uint8Array());
  const file = await open(source, 'a');
  for (let written = 0; written < mebibytes; written += 16) await file.write(randomBytes(16 * MIB));
  await file.close();
  await lab.control.call('object.createBucket', { ...newObjectBucketDraft(), bucket: BUCKET });
  const figures = { bareIn: [] as number[], in: [] as number[], bareOut: [] as number[], out: [] as number[] };
  const before = lab.hostBytes;
  let max = before;
  const watch = setInterval(() => (max = Math.max(max, lab.hostBytes)), 200);
  for (let round = 0; round < rounds; round += 1) {
    figures.bareIn.push(await bareIn(app, source));
    figures.bareOut.push(await bareOut(app));
    await removed(app, 'bare');
    figures.in.push(await jetlabIn(lab, source));
    figures.out.push(await jetlabOut(lab, folder.path, round));
    await removed(app, 'jetlab');
  }
  clearInterval(watch);
  const perSecond = (seconds: number[]) => seconds.map((second) => mebibytes / second);
  const listed = await listing(lab, app, many);
  await app.close();
  return {
    mebibytes,
    uploadMiBPerSecond: { bare: spread(perSecond(figures.bareIn), 1), jetlab: spread(perSecond(figures.in), 1) },
    uploadRatio: Number((median(figures.bareIn) / median(figures.in)).toFixed(2)),
    downloadMiBPerSecond: { bare: spread(perSecond(figures.bareOut), 1), jetlab: spread(perSecond(figures.out), 1) },
    downloadRatio: Number((median(figures.bareOut) / median(figures.out)).toFixed(2)),
    hostMemoryMB: { before: Math.round(before / 1e6), most: Math.round(max / 1e6) },
    list: listed,
    wanted: 'ratios ≥ 0.9; growth of memory < 150 MB',
  };
}

async function bareIn(app: NatsConnection, source: string): Promise<number> {
  const store = await new Objm(app).open(BUCKET);
  const file = await open(source);
  const startedAt = performance.now();
  await store.put({ name: 'bare' }, file.readableWebStream() as ReadableStream<Uint8Array>, { timeout: 60_000 });
  await file.close().catch(() => undefined);
  return (performance.now() - startedAt) / 1_000;
}

/**
 * Downloads the object with the official client, which also checks its digest, and returns the seconds. Discards the
 * data.
 */
async function bareOut(app: NatsConnection): Promise<number> {
  const store = await new Objm(app).open(BUCKET);
  const startedAt = performance.now();
  const found = await store.get('bare');
  if (!found) throw new Error('the object is not there');
  const reader = found.data.getReader();
  while (!(await reader.read()).done);
  const error = await found.error;
  if (error) throw error;
  return (performance.now() - startedAt) / 1_000;
}

async function jetlabIn(lab: WebLab, source: string): Promise<number> {
  const file = await open(source);
  const { size } = await file.stat();
  const startedAt = performance.now();
  const { transfer } = await lab.control.call('object.putBegin', {
    bucket: BUCKET,
    name: 'jetlab',
    size,
    replaces: await revisionOf(lab),
    chunkSize: null,
    description: '',
    headers: {},
    metadata: {},
  });
  let last: Promise<unknown> = Promise.resolve();
  for await (const piece of pieces(file)) {
    const before = last;
    // Stay one piece ahead: this piece is read and sent while the previous one is being stored.
    last = lab.control.call('object.putPiece', { transfer, base64: piece.toString('base64') });
    await before;
  }
  await last;
  await lab.control.call('object.putEnd', { transfer });
  await file.close();
  return (performance.now() - startedAt) / 1_000;
}

async function revisionOf(lab: WebLab): Promise<number> {
  return lab.control.call('object.get', { bucket: BUCKET, name: 'jetlab' }).then(
    (entry) => entry.revision,
    () => 0,
  );
}

async function jetlabOut(lab: WebLab, folder: string, round: number): Promise<number> {
  const startedAt = performance.now();
  const input = { bucket: BUCKET, name: 'jetlab', directory: folder, fileName: `out-${round}.bin` };
  const { transfer } = await lab.control.call('object.save', input);
  await ended(lab, transfer);
  await rm(join(folder, input.fileName));
  return (performance.now() - startedAt) / 1_000;
}

function ended(lab: WebLab, id: string): Promise<void> {
  const { promise, resolve, reject } = Promise.withResolvers<void>();
  const stop = lab.control.watch('object.transfers', null, (transfers) => {
    const found = transfers.find((transfer) => transfer.id === id);
    if (found?.state === 'done') resolve();
    if (found?.state === 'failed') reject(new Error(found.error?.message));
  });
  return promise.finally(() => stop());
}

async function removed(app: NatsConnection, name: string): Promise<void> {
  const store = await new Objm(app).open(BUCKET);
  await store.delete(name);
}

/** Measures a complete listing of many small objects. */
async function listing(lab: WebLab, app: NatsConnection, many: number): Promise<object> {
  const store = await new Objm(app).open(BUCKET);
  let next = 0;
  const worker = async () => {
    while (next < many) {
      const i = next++;
      await store.putBlob({ name: `dir${i % 100}/object-${i}` }, new Uint8Array(8));
    }
  };
  await Promise.all(Array.from({ length: 100 }, worker));
  const startedAt = performance.now();
  let count = 0;
  let isWhole = false;
  let firstMs: number | null = null;
  const stop = lab.control.follow('object.list', { bucket: BUCKET }, ({ items }) => {
    for (const item of items) {
      if (item.kind === 'entries') {
        firstMs ??= performance.now() - startedAt;
        count += item.entries.length;
      }
      if (item.kind === 'listed') isWhole = true;
    }
  });
  await until('the list is whole', () => isWhole, { withinMs: 60_000 });
  const allMs = performance.now() - startedAt;
  stop();
  return { objects: count, firstMs: Math.round(firstMs ?? allMs), allMs: Math.round(allMs) };
}

async function* pieces(file: FileHandle): AsyncGenerator<Buffer> {
  for (;;) {
    const { bytesRead, buffer } = await file.read(Buffer.allocUnsafe(PIECE_BYTES), 0, PIECE_BYTES, null);
    if (bytesRead === 0) return;
    yield buffer.subarray(0, bytesRead);
  }
}
