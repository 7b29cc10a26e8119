import { join } from 'node:path';
import { expect, test } from 'vitest';
import { tempFolder } from '#core/testing/temp-folder.ts';
import { openDatabase } from '#platform/workspace/database.ts';
import type { SeenChange } from '../model/change.ts';
import { HistoryStore } from './history-store.ts';

const HOUR = 3_600_000;
const ORDERS = { thing: 'stream/ORDERS', about: 'a', goneAt: null };
const forever = { from: 0, to: Infinity };

test('keeps values, the times of looking, things and changes for the next start', () => {
  using folder = tempFolder();
  const path = join(folder.path, 'jetlab.db');
  const first = openDatabase(path).database;
  const change: SeenChange = {
    what: 'created',
    thing: ORDERS.thing,
    at: 5,
    after: null,
    field: null,
    from: null,
    to: null,
  };
  new HistoryStore(first).write({
    kept: [
      {
        resolution: 0,
        looked: { from: 0, to: 90 },
        values: [
          { thing: ORDERS.thing, at: 0, values: [0.5, 1, null, 2 ** 50] },
          { thing: ORDERS.thing, at: 50, values: [7, 1, null, 0] },
          { thing: 'stream/NEVER-PUT', at: 50, values: [7, 1, null, 0] },
        ],
      },
    ],
    things: [ORDERS],
    changes: [change],
  });
  first.close();

  const { database } = openDatabase(path);
  const store = new HistoryStore(database);

  expect(store.assets()).toEqual([ORDERS]);
  expect(store.values(ORDERS.thing, 0, { from: 20, to: 60 })).toEqual([
    { at: 0, values: [0.5, 1, null, 2 ** 50] },
    { at: 50, values: [7, 1, null, 0] },
  ]);
  expect(store.values(ORDERS.thing, 0, { from: 60, to: 70 })).toHaveLength(1);
  expect(store.polledSpans(0, forever)).toEqual([{ from: 0, to: 90 }]);
  expect(store.changes({ from: 0, to: 9 })).toEqual([change]);
  database.close();
});

test('deletes what is too old, but not a value that is still true', () => {
  using folder = tempFolder();
  const { database } = openDatabase(join(folder.path, 'jetlab.db'));
  const store = new HistoryStore(database);
  const gone = { thing: 'stream/GONE', about: 'b', goneAt: HOUR };
  const at = (thing: string, ...times: number[]) => times.map((time) => ({ thing, at: time, values: [1, 1, 1, time] }));
  const looked = { from: 0, to: 3 * HOUR };
  store.write({
    kept: [
      { resolution: 0, looked, values: [...at(ORDERS.thing, 0, 1, 2, 3 * HOUR), ...at(gone.thing, 1)] },
      { resolution: 1, looked, values: at(ORDERS.thing, 0, 1, 2) },
    ],
    things: [ORDERS, gone],
    changes: [],
  });

  store.prune(3.5 * HOUR);

  expect(store.values(ORDERS.thing, 0, forever).map((values) => values.at)).toEqual([2, 3 * HOUR]);
  expect(store.values(ORDERS.thing, 1, forever)).toHaveLength(3);
  expect(store.assets()).toHaveLength(2);

  store.prune(8 * 24 * HOUR);

  expect(store.assets()).toEqual([ORDERS]);
  expect(store.polledSpans(0, forever)).toEqual([]);
  database.close();
});
