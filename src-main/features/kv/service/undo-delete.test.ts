import { expect, test } from 'vitest';
import { natsError } from '#basics/errors/nats-errors.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';
import { newKvDraft } from '../model/kv-config.ts';
import { bucketInfoOf } from './bucket-info.ts';
import { UndoBuffer } from './undo-buffer.ts';
import { undoDelete } from './undo-delete.ts';

const place = bucketInfoOf(newKvDraft({ bucket: 'fleet' }));
const value = new TextEncoder().encode('precious');

test('keeps every value for another undo if no server is available', async () => {
  const offline = {
    pick: () => {
      throw natsError('no-server', { request: 'the write' });
    },
  } as unknown as AccountSession;
  const keys = [1, 2, 3].map((marker) => ({ key: `k${marker}`, value, marker }));

  const undone = await undoDelete({ account: offline, leaderOf: () => null }, place, {
    bucket: 'fleet',
    keys,
    notKept: 0,
  });

  expect(undone).toMatchObject({ done: { restored: 0 }, left: keys, failure: { code: 'no-server' } });
});

test('returns a kept undo under its id once, also after it was put back', () => {
  const undoBuffer = new UndoBuffer();
  const shelved = { bucket: 'fleet', keys: [{ key: 'k', value, marker: 7 }], notKept: 0 };
  const id = undoBuffer.keep(shelved) ?? '';

  undoBuffer.keep(undoBuffer.take(id), id);

  expect(undoBuffer.take(id)).toMatchObject(shelved);
  expect(() => undoBuffer.take(id)).toThrow('no longer undo');
});
