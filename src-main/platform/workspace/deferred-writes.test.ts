import { join } from 'node:path';
import { expect, test } from 'vitest';
import { toErrorData } from '#basics/errors/to-error-data.ts';
import { tempFolder } from '#core/testing/temp-folder.ts';
import { ALIVE_AT_KEY } from '#features/timeline/service/store-keys.ts';
import { TimelineStore, type NewEvent } from '#features/timeline/service/timeline-store.ts';
import { openDatabase } from './database.ts';
import { DeferredWrites } from './deferred-writes.ts';
import { LabStore } from './lab-store.ts';

const EVENT: NewEvent = {
  lane: 'actions',
  kind: 'advisory',
  at: 1,
  endedAt: null,
  open: false,
  title: 'Note',
  text: 'x'.repeat(10_000),
  severity: 'info',
  actor: null,
  node: null,
  group: null,
  causeId: null,
  facts: {},
};

test('while the database cannot grow, events and state wait, and are saved later', () => {
  using folder = tempFolder();
  const { database } = openDatabase(join(folder.path, 'jetlab.db'));
  const writes = new DeferredWrites();
  const timeline = new TimelineStore(database, { writes });
  const lab = new LabStore(database, writes);
  database.pragma('max_page_count = 1');

  const ids = [timeline.append(EVENT).id, timeline.append(EVENT).id];
  lab.write(ALIVE_AT_KEY, 7);

  expect(ids).toEqual([1, 2]);
  expect(timeline.newest(10)).toEqual([]);
  expect(lab.read(ALIVE_AT_KEY)).toBe(7);
  expect(toErrorData(writes.failure, 'a write').code).toBe('disk-full');

  database.pragma('max_page_count = 1000');
  writes.flush();

  expect(writes.failure).toBeNull();
  expect(timeline.newest(10).map(({ id }) => id)).toEqual(ids);
  expect(new LabStore(database).read(ALIVE_AT_KEY)).toBe(7);
  database.close();
});
