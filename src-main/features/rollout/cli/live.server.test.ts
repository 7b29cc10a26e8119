import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { CliLab } from '#cli/testing/run-cli.ts';

test('a namespace is renamed, rehearsed, taken back, discovered and compared', async () => {
  await using lab = await CliLab.up();
  const plan = join(lab.workspace, 'plan.yaml');
  writeFileSync(plan, 'version: 1\nname: plan\nstreams:\n  - { name: ORDERS, subjects: [orders.>] }\n');
  const names = ['orders.>', 'shop.order.>'];
  await lab.run('design', 'apply', plan);

  const shown = await lab.run('design', 'rename', ...names);
  expect(shown).toMatchObject({ code: 0, err: '' });
  expect(shown.out).toContain('next Accept both names\n');
  expect(shown.out).toContain('    - Set the mapping of orders.>\n');
  expect(shown.out).toContain('Jetlab heard no client that needs orders.>.');
  expect(await lab.run('design', 'rename', 'orders.>', 'shop.*')).toMatchObject({ code: 1, out: '' });

  const rehearsed = await lab.run('design', 'rename', ...names, '--rehearse', '1000');
  expect(rehearsed).toMatchObject({ code: 0, err: '' });
  expect(rehearsed.out).toMatch(
    /^Accept both names: .*\n(?:.*\n)*Lost 0 of \d,\d+ acked messages\. 0 messages without an ack\.\n/,
  );

  expect(await lab.run('design', 'rename', ...names, '--next')).toMatchObject({
    code: 0,
    out: 'done Update ORDERS: subjects\nApplied the phase.\n',
  });
  const history = await lab.run('design', 'history');
  expect(history.out.split('\n')[1]).toContain('Rename orders.> to shop.order.>: Accept both names');
  expect((await lab.run('design', 'undo', '--dry-run')).out).toBe('Update ORDERS: subjects\n');
  expect(await lab.run('design', 'undo')).toMatchObject({
    code: 0,
    out: 'done Update ORDERS: subjects\nApplied the state from before.\n',
  });
  expect(await lab.run('design', 'diff', plan)).toMatchObject({ code: 0 });

  for (let phase = 1; phase <= 3; phase += 1) await lab.run('design', 'rename', ...names, '--next', '--anyway');
  const after = await lab.run('design', 'diff', plan);
  expect(after).toMatchObject({ code: 0 });
  expect(after.out).toContain('orders.> was renamed to shop.order.>, but the design still has old names.');
  const [, change = ''] = /To change the design: (jetlab .*)/.exec(after.out) ?? [];
  const changed = await lab.shell(change);
  expect(changed).toMatchObject({ code: 0, out: `stream ORDERS: orders.> -> shop.order.>\nWrote ${plan}.\n` });
  expect(readFileSync(plan, 'utf8')).toContain('{ name: ORDERS, subjects: [shop.order.>] }');
  expect(await lab.run('design', 'diff', plan)).toMatchObject({ code: 0, out: 'The lab matches the design.\n' });

  const out = join(lab.workspace, 'found.yaml');
  const found = await lab.run('design', 'discover', '--for', '1s', '--plan', plan, '--out', out);
  expect(found).toMatchObject({
    code: 0,
    out: 'Jetlab heard no message.\n',
    err: `Wrote ${out}. It leaves out key-value buckets and object stores.\n`,
  });
  expect(readFileSync(out, 'utf8')).toContain('name: found\n');

  expect(await lab.run('design', 'environments', 'lab', 'lab')).toMatchObject({
    code: 0,
    out: '0 differences, 1 the same.\n',
  });
  expect(await lab.run('design', 'environments', 'lab', 'nowhere')).toMatchObject({ code: 1, out: '' });
});

test('the defaults that a script states match after an apply, and differ after an edit', async () => {
  await using lab = await CliLab.up();
  const [script, plan] = [join(lab.workspace, 'init.sh'), join(lab.workspace, 'plan.yaml')];
  const commands = [
    'stream add A --subjects a --max-age=-1 --max-msgs 0 --description "" --no-deny-delete --dupe-window 2m',
    'stream add M --mirror A --dupe-window 2m',
    'consumer add A c --pull --no-headers-only --heartbeat=-1 --sample=-1 --bps 0 --wait 30s --max-deliver 0',
  ];
  writeFileSync(script, commands.map((command) => `nats ${command}\n`).join(''));
  await lab.json('design', 'import', script, '--out', plan);
  await lab.json('design', 'apply', plan);

  expect(await lab.run('design', 'diff', plan)).toMatchObject({
    code: 0,
    out: expect.stringContaining('M was compared without duplicate_window'),
  });
  await lab.json('consumer', 'edit', 'A', 'c', 'headers_only=true');
  expect(await lab.run('design', 'diff', plan)).toMatchObject({ code: 10 });
});
