import { spawn } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { Call } from '#broker/observe/call/model/call.ts';
import { until } from '#broker/testing/index.ts';
import { ASKED, CliLab } from '#cli/testing/run-cli.ts';
import { targetOf } from '#features/design/model/flow/handlers.ts';
import { parseDesign } from '#features/design/model/text/parse.ts';
import type { BalanceRow } from '../model/balance.ts';

/** Five programs of a shop. They are kept outside the repository. */
const SHOP = join(import.meta.dirname, '../../program/cli/testing/shop.mjs');

test('programs become a design that plays as they run, and that holds them', async () => {
  await using lab = await CliLab.up();
  const file = join(lab.workspace, 'found.yaml');
  writeFileSync(file, 'version: 1\nname: found\n');
  expect(await lab.run('design', 'diff', file, '--programs')).toMatchObject({ code: 12 });
  const env = { NATS_URL: `127.0.0.1:${lab.firstPort}`, ORDERS: '1000' };
  const options = { cwd: import.meta.dirname, env, stdio: 'ignore' } as const;
  const shop = spawn(process.execPath, ['--input-type=module', '--eval', readFileSync(SHOP, 'utf8')], options);
  using _ends = { [Symbol.dispose]: () => void shop.kill() };
  const mails = async () => (await lab.json<{ calls: Call[] }>('calls', 'mailer')).calls.length;
  await until('some orders', async () => (await mails()) > 8, ASKED);

  expect(await lab.run('design', 'discover', '--for', '3s', '--out', file)).toMatchObject({ code: 0 });

  const text = readFileSync(file, 'utf8');
  const { services = [] } = parseDesign(text).design ?? {};
  const handled = services.flatMap(({ name, reads, handles = [] }) =>
    handles
      .filter((handler) => handler.publishes)
      .map(({ input, requests = [], publishes = [], puts = [] }) =>
        [name, ...(reads ?? []), input, ...[...requests, ...publishes, ...puts].map(targetOf)].join(' '),
      ),
  );
  expect(new Set(handled.map((line) => line.replaceAll(/\.(eu|us|\{\w+\})\./g, '.*.')))).toEqual(
    new Set([
      'payments ORDERS/charge orders.*.placed price.quote payments.*.captured',
      'shipping PAYMENTS/pack payments.*.captured mail.send KV_status',
    ]),
  );
  expect(await lab.run('design', 'diff', file, '--programs')).toMatchObject({ code: 0 });

  const { balance } = await lab.json<{ balance: BalanceRow[] }>('design', 'play', file, '--for', '4s');
  const sent = Object.fromEntries(balance.map((row) => [row.readers[0] ?? 'status', Number(row.sent)]));
  const { payments: orders = 0, pricing } = sent;
  expect(orders).toBeGreaterThan(10);
  expect(sent, text).toEqual({ payments: orders, pricing, shipping: orders, status: orders, mailer: orders });
  // As in the programs, a declined order asks again.
  expect(pricing).toBeGreaterThanOrEqual(orders);

  writeFileSync(file, text.replace('durable_name: pack', 'durable_name: pack\n    filter_subject: payments.*.failed'));
  expect(await lab.run('design', 'diff', file, '--programs')).toMatchObject({
    code: 10,
    out: expect.stringContaining('shipping reads the consumer PAYMENTS/pack, and gets payments.'),
  });

  writeFileSync(file, text.replaceAll('mail.send', 'mail.post'));
  const { code, out } = await lab.run('design', 'diff', file, '--programs');
  expect(code).toBe(10);
  expect(out).toMatch(/is not designed:\n(.*\n)*.*shipping publishes mail\.send(.*\n)+.*never seen:\n.*mail\.post/);
});
