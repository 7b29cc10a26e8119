import { expect, test } from 'vitest';
import { forAllTests } from '#broker/testing/for-all-tests.ts';
import { until } from '#broker/testing/index.ts';
import type { InputOf } from '#features/contracts.ts';
import type { KvTaken } from '../../model/kv-compare.ts';
import { KvLab } from '../testing/kv-lab.ts';

const at = forAllTests(() => KvLab.open());

async function taken(comparison: string, take: KvTaken) {
  const jobs = at.lab.topic('kv.jobs', null);
  const { job } = await at.call('kv.take', { comparison, take });
  return until('the job is over', () => jobs.value.find(({ id, at: state }) => id === job && state === 'done'));
}

test('compares buckets by key and field, and takes the chosen differences', async () => {
  const here = await at.bucket('shop');
  const there = await at.bucket('shop-next');
  await here.put('db', '{"host":"a","port":1}');
  await there.put('db', '{ "port": 2, "host": "b" }');
  await here.put('same', '{"a":1,"b":2}');
  await there.put('same', '{"b":2,"a":1}');
  await here.put('old', 'x');
  await there.put('new', 'y');
  const compare = () => at.call('kv.compare', { bucket: 'shop', other: { bucket: 'shop-next', site: null } });

  const found = await compare();
  expect(found.counts).toEqual({ same: 1, differs: 1, onlyHere: 1, onlyThere: 1 });
  expect(found.differences).toMatchObject([
    {
      key: 'db',
      state: 'differs',
      fields: [
        { path: '/host', here: '"a"', there: '"b"' },
        { path: '/port', here: '1', there: '2' },
      ],
    },
    { key: 'new', state: 'only-there', here: null, there: 'y', fields: [] },
    { key: 'old', state: 'only-here' },
  ]);

  expect(await taken(found.comparison, [{ key: 'db', fields: ['/port'] }, { key: 'new' }])).toMatchObject({
    stored: 2,
  });
  expect((await here.get('db'))?.string()).toBe('{"host":"a","port":2}');
  expect((await here.get('new'))?.string()).toBe('y');

  // Taking `db` again fails, because the key has been written since the comparison.
  expect(await taken(found.comparison, [{ key: 'db' }])).toMatchObject({ stored: 0, failed: 1 });
  await taken((await compare()).comparison, 'all');
  expect((await compare()).counts).toEqual({ same: 3, differs: 0, onlyHere: 0, onlyThere: 0 });
});

test('compares a bucket with a file', async () => {
  const bucket = await at.bucket('settings');
  await bucket.put('app.title', 'Shop');
  await bucket.put('app.size', '3');
  const { upload } = await at.call('kv.uploadBegin', null);
  await at.call('kv.uploadPart', { upload, text: '{"app":{"title":"Big shop","size":3}}' });
  const other: InputOf<'kv.compare'>['other'] = { upload, format: 'json' };

  const { differences, counts } = await at.call('kv.compare', { bucket: 'settings', other });

  expect(counts.same).toBe(1);
  expect(differences).toMatchObject([{ key: 'app.title', here: 'Shop', there: 'Big shop' }]);
});

test('compares with a large file in turns, and reports its first keys in order', async () => {
  await at.bucket('large');
  const keys = Array.from({ length: 300_000 }, (_, count) => `k.${(count * 7_919) % 300_000}`);
  const text = `key,value\n${keys.map((key) => `${key},some value\n`).join('')}`;
  const { upload } = await at.call('kv.uploadBegin', null);
  for (let from = 0; from < text.length; from += 400_000) {
    await at.call('kv.uploadPart', { upload, text: text.slice(from, from + 400_000) });
  }
  // Measure the processor time of this thread, which does not grow with the load of the machine.
  let [last, longestMs] = [process.threadCpuUsage().user, 0];
  const measure = () => {
    const now = process.threadCpuUsage().user;
    [last, longestMs] = [now, Math.max(longestMs, (now - last) / 1_000)];
  };
  const timer = setInterval(measure, 1);

  const { differences, counts } = await at.call('kv.compare', { bucket: 'large', other: { upload, format: 'csv' } });

  measure();
  clearInterval(timer);
  expect(longestMs).toBeLessThan(300);
  expect(counts.onlyThere).toBe(keys.length);
  expect(differences.map(({ key }) => key)).toEqual(keys.toSorted().slice(0, 1_000));
});
