import { expect, test } from 'vitest';
import { natsError } from '#basics/errors/nats-errors.ts';
import type { Host } from '#features/contracts.ts';
import type { LessonContext } from './context.ts';
import { removeStream } from './on-streams.ts';
import { Waiter } from './waiter.ts';

test('a lesson leaves no snapshot of its stream, also if the answer to the deletion was lost', async () => {
  const snapshots = [{ id: 'by the learner', stream: 'LAB_A' }];
  let isThere = true;
  const commands: Record<string, (input: { id: string }) => unknown> = {
    'stream.configs': () => (isThere ? [{ name: 'LAB_A' }] : []),
    'stream.get': () => {
      if (!isThere) throw natsError('stream-not-found', { stream: 'LAB_A', serverCode: 10059, description: '' });
    },
    'stream.remove': () => {
      snapshots.push({ id: 'by the lesson', stream: 'LAB_A' }, { id: 'by somebody else', stream: 'ORDERS' });
      isThere = false;
      throw natsError('server-timeout', { request: 'the deletion of LAB_A', ms: 5_000 });
    },
    'snapshot.forget': ({ id }) => {
      const at = snapshots.findIndex((snapshot) => snapshot.id === id);
      snapshots.splice(at, 1);
    },
  };
  const host = {
    call: async (name: string, input: { id: string }) => Promise.resolve(commands[name]?.(input)),
    watch: (_name: string, _params: null, onValue: (value: unknown) => void) => {
      onValue({ snapshots });
      return () => undefined;
    },
  } as unknown as Host;

  await removeStream('LAB_A', { host, waiter: new Waiter(new AbortController().signal) } as LessonContext);

  expect(snapshots.map(({ id }) => id)).toEqual(['by the learner', 'by somebody else']);
});
