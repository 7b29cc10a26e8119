import { expect, test } from 'vitest';
import { natsError } from '#basics/errors/nats-errors.ts';
import { BulkJob, refusedItem, type BulkItem } from './bulk-job.ts';

const about = { kind: 'delete', bucket: 'b', title: 'Delete' } as const;
const noAck = () => natsError('server-timeout', { request: 'the write', ms: 1 });

/** Returns a job item whose first write is stored, but whose ack is lost. */
function storedWithoutAck(): { item: BulkItem; runs: string[] } {
  const runs: string[] = [];
  const item: BulkItem = {
    key: 'k',
    run(writeId) {
      runs.push(writeId);
      return Promise.reject(noAck());
    },
    wasStored: (writeId) => Promise.resolve(runs.includes(writeId)),
  };
  return { item, runs };
}

test('checks whether a write without an ack was stored before it sends the write again', async () => {
  const { item, runs } = storedWithoutAck();
  const job = new BulkJob([item], about, { changed: () => {} });

  await job.run();

  expect(job.value).toMatchObject({ at: 'done', stored: 1, unknown: 0 });
  expect(runs).toHaveLength(1);
});

test('counts a write as unknown while nobody answers, and a retry finds that it was stored', async () => {
  const { item, runs } = storedWithoutAck();
  const silent = { ...item, wasStored: () => Promise.reject(noAck()) };
  let isSilent = true;
  const wasStored = (id: string) => (isSilent ? silent : item).wasStored(id);
  const job = new BulkJob([{ ...item, wasStored }], about, { changed: () => {}, timeoutMs: 0 });

  await job.run();
  expect(job.value).toMatchObject({ unknown: 1, unknownKeys: ['k'], stored: 0 });
  isSilent = false;
  const again = job.again(() => {});
  await again.run();

  expect(again.value).toMatchObject({ unknown: 0, stored: 1 });
  expect(runs).toHaveLength(1);
});

test('calls onEnd before it reports the end of a job or retry, and keeps the reasons of failures', async () => {
  const observed: string[] = [];
  const reported: string[] = [];
  const job = new BulkJob([refusedItem('a..b', 'Token 2 is empty.')], about, {
    changed: () => reported.push(`${job.value.at} ${job.undo}`),
    onEnd: (job) => {
      observed.push(job.value.at);
      job.undo = 'shelf';
    },
  });

  await job.run();
  const again = job.again(() => {});
  again.cancel();
  await again.run();

  expect(reported.at(-1)).toBe('done shelf');
  expect(observed).toEqual(['running', 'cancelling']);
  expect(again.value).toMatchObject({ at: 'cancelled', failed: 1, failures: [{ key: 'a..b' }], undo: 'shelf' });
});
