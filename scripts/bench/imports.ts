import { setTimeout as delay } from 'node:timers/promises';
import { tempFolder } from '#core/testing/temp-folder.ts';
import { importDesign } from '#features/import/model/index.ts';
import { uploadText } from '#features/kv/contract/upload.ts';
import { newKvDraft } from '#features/kv/model/kv-config.ts';
import { cpuTicks } from './processes.ts';
import { median, spread } from './statistics.ts';
import { WebLab } from './web-lab.ts';

const BUCKET = 'bench';
/**
 * Divisors of the input size: each import is measured with 1/100, 1/10 and all of the text. The smallest of these is
 * the size of a typical file.
 */
const PARTS = [100, 10, 1] as const;

interface ImportOptions {
  rounds: number;
  keys: number;
  channels: number;
  /** The size of the NDJSON import that tests whether the host releases its memory afterwards. */
  megabytes: number;
}

/**
 * Measures imports of large files: how the time grows with the size, how long other clients wait, and how much memory
 * stays in use.
 */
export async function imports(options: ImportOptions): Promise<object> {
  using folder = tempFolder('jetlab-import-bench-');
  await using lab = await WebLab.start(folder.path);
  await lab.control.call('kv.createBucket', newKvDraft({ bucket: BUCKET, storage: 'memory' }));
  const waits: number[] = [];
  const took = PARTS.map(() => [] as number[]);
  const cpu: number[] = [];
  for (let round = 0; round < options.rounds; round += 1) {
    for (const [i, part] of PARTS.entries()) {
      const before = await cpuTicks(lab.process.pid ?? -1);
      took[i]?.push(await planMs(lab, 'yaml', yamlKeys(options.keys / part), waits));
      if (part === 1) cpu.push(((await cpuTicks(lab.process.pid ?? -1)) - before) * 10);
    }
  }
  const before = lab.hostBytes;
  const bulk = ndjsonKeys(options.megabytes * 1e6);
  await planMs(lab, 'ndjson', bulk, []);
  // Wait, because V8 frees the memory of a terminated thread only after some seconds.
  await delay(15_000);
  return {
    yaml: {
      keys: options.keys,
      ...grown(took),
      processorMs: spread(cpu, 0),
      othersWaitedMs: Math.round(Math.max(...waits)),
      wanted: '100,000 keys < 3,000 ms, ratio < 12, others wait < 100 ms',
    },
    memory: { megabytes: options.megabytes, hostKeepsMB: Math.round((lab.hostBytes - before) / 1e6) },
    asyncApi: asyncApi(options),
  };
}

async function planMs(lab: WebLab, format: 'yaml' | 'ndjson', text: string, waits: number[]): Promise<number> {
  const upload = await uploadText(lab.control, text);
  const startedAt = performance.now();
  let isOver = false;
  const planned = lab.control
    .call('kv.planImport', { upload, bucket: BUCKET, format, existing: 'overwrite' })
    .finally(() => (isOver = true));
  while (!isOver) {
    const askedAt = performance.now();
    await lab.control.call('kv.get', { bucket: BUCKET, key: 'any' });
    waits.push(performance.now() - askedAt);
    await delay(5);
  }
  await planned;
  const took = performance.now() - startedAt;
  await lab.control.call('kv.uploadForget', { upload });
  return took;
}

function asyncApi({ rounds, channels }: ImportOptions): object {
  const took = PARTS.map(() => [] as number[]);
  for (let round = 0; round < rounds; round += 1) {
    for (const [i, part] of PARTS.entries()) took[i]?.push(timed(asyncApiText(channels / part)));
  }
  return { channels, ...grown(took), wanted: '20,000 < 4,000 ms, ratio < 12' };
}

function timed(text: string): number {
  const startedAt = performance.now();
  const { fault } = importDesign(text, 'bench');
  if (fault !== null) throw new Error(fault);
  return performance.now() - startedAt;
}

/**
 * Summarises the import times: the median for each input size, and the ratio of each median to the median of the next
 * smaller size. The sizes differ by a factor of ten.
 */
function grown(took: readonly number[][]): object {
  const medians = took.map((item) => median(item));
  return {
    ms: spread(took.at(-1) ?? [], 0),
    mediansMs: medians.map(Math.round),
    ratios: medians.slice(1).map((median, i) => Number((median / (medians[i] ?? 1)).toFixed(1))),
  };
}

function lines(count: number, line: (i: number) => string): string {
  return Array.from({ length: count }, (_, i) => line(i)).join('\n');
}

const yamlKeys = (count: number): string => lines(count, (i) => `app.s${i % 100}.k${i}: "value ${i}"`);

function ndjsonKeys(length: number): string {
  return lines(length / 50, (i) => `{"key":"app.s${i % 100}.k${i}","value":"value ${i}"}`);
}

function asyncApiText(count: number): string {
  const channel = (i: number): string =>
    `  event${i}:\n    address: shop.area${i % 100}.event${i}\n    description: Event ${i}\n    messages:\n      one:\n        $ref: '#/components/messages/m'`;
  return `asyncapi: 3.0.0\ninfo:\n  title: shop\n  version: 1.0.0\nchannels:\n${lines(count, channel)}\ncomponents:\n  messages:\n    m:\n      payload: {type: object}`;
}
