import { existsSync } from 'node:fs';
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { connect } from '@nats-io/transport-node';
import { unzipSync } from 'fflate';
import { expect, test } from 'vitest';
import { cloneShop } from './testing/shop.ts';

test('somebody who opens a case sees the same failure, and nothing that was masked', async () => {
  await using cloned = await cloneShop();
  const { home, shop, jetlab, jetlabIn } = cloned;
  expect(await jetlab('up', '--detach')).toMatchObject({ code: 0 });
  await jetlab('pub', 'orders.bug.created', '{"email":"ada@example.org","token":"t-123456"}');
  await jetlab('kv', 'put', 'settings', 'limit', '5');
  await mkdir(join(shop, 'requests/bugs'));
  await writeFile(
    join(shop, 'requests/bugs/limit.yaml'),
    'jetlab: request\nsubject: ping\nhow: core\nexpect: { keys: [{ bucket: settings, key: limit, value: 9 }], eventually: 1ms }\n',
  );
  const failure = 'The key limit of settings is not as expected: expected 9, got 5';
  expect((await jetlab('request', 'run', 'requests/bugs')).out).toContain(failure);

  const refused = await jetlab('case', 'save', join(home, 'exact.jetlab'));
  expect(refused).toMatchObject({ code: 1, out: expect.stringContaining('ORDERS: the field token') });
  expect(refused.out).toContain(`bugs/limit.yaml: ${failure}`);
  expect(existsSync(join(home, 'exact.jetlab'))).toBe(false);
  const masks = ['--mask', '$..token', '--mask', '$..email'];
  expect(await jetlab('case', 'save', join(home, 'masked'), ...masks)).toMatchObject({ code: 0 });
  expect(await jetlab('case', 'save', join(home, 'exact.jetlab'), '--anyway')).toMatchObject({ code: 0 });
  await jetlab('down');

  for (const name of ['masked', 'exact']) {
    const path = join(home, `${name}.jetlab`);
    const hasEmail = Object.values(unzipSync(await readFile(path))).some((bytes) => {
      const text = Buffer.from(bytes).toString('latin1');
      const decoded = [...text.matchAll(/"base64":"([^"]*)"/g)].map(([, one = '']) => atob(one));
      return [text, ...decoded].some((item) => item.includes('ada@example.org'));
    });
    expect(hasEmail).toBe(name === 'exact');

    const reported = await jetlabIn(home)('case', 'open', path, '--no-open', '--json');
    expect(reported).toMatchObject({ code: 0 });
    const { folder, problems } = JSON.parse(reported.out) as { folder: string; problems: string[] };
    const there = jetlabIn(folder);

    expect(problems).toEqual([]);
    expect((await there('services')).out).toBe('No service answers.\n');
    expect((await there('request', 'run', 'requests/bugs')).out).toContain(failure);
    const info = await there('consumer', 'info', 'ORDERS', 'worker', '--json');
    expect(info).toMatchObject({ code: 0, err: '' });
    const { figures } = JSON.parse(info.out) as { figures: { num_pending: number; num_ack_pending: number } };
    expect(figures.num_pending + figures.num_ack_pending).toBe(2);
    expect((await there('recording', 'list', '--json')).out).toContain('"imported"');
    await there('down');
  }
});

test('a case carries a trace with the payloads that it has listed, masked', async () => {
  await using cloned = await cloneShop();
  const { home, jetlab, jetlabIn } = cloned;
  const { out } = await jetlab('up', '--detach');
  const nc = await connect({ servers: /nats:\/\/\S+/.exec(out)?.[0] ?? '', name: 'web' });
  await nc.request('orders.bug.created', '{"id":"order-4711","email":"ada@example.org"}');
  await nc.close();
  const path = join(home, 'traced.jetlab');

  const saved = await jetlab('case', 'save', path, '--trace', 'order-4711', '--mask', '$..email');
  await jetlab('down');

  const masked = '{"id":"order-4711","email":"***"}';
  expect(saved).toMatchObject({ code: 0, out: expect.stringContaining(`orders.bug.created ${masked}`) });
  const { folder } = JSON.parse((await jetlabIn(home)('case', 'open', path, '--no-open', '--json')).out) as {
    folder: string;
  };
  const there = jetlabIn(folder);
  expect((await there('trace')).out).toMatch(/--saved 1 .* from the case/);
  expect(JSON.parse((await there('trace', '--saved', '1', '--json')).out)).toMatchObject({
    spans: expect.arrayContaining([
      expect.objectContaining({ program: 'web', call: null, message: { headers: '', payload: btoa(masked) } }),
    ]),
  });
  await there('down');
});
