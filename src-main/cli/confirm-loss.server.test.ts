import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { CliLab } from './testing/run-cli.ts';

let lab: CliLab;
let notes: string;
beforeAll(async () => {
  lab = await CliLab.up('--ephemeral');
  notes = join(lab.workspace, 'notes.txt');
  writeFileSync(notes, 'mine');
  await lab.json('kv', 'add', 'flags');
  await lab.json('kv', 'put', 'flags', 'a', '1');
  await lab.json('obj', 'add', 'files');
  await lab.json('obj', 'put', 'files', notes);
  await lab.json('consumer', 'add', 'KV_flags', 'reader');
});
afterAll(() => lab[Symbol.asyncDispose]());

/** Checks that a command is refused, with and without a terminal, and names this `--confirm`. */
async function expectRefused(word: string, ...args: string[]): Promise<void> {
  const named = expect.stringContaining(`--confirm ${word}`);
  expect(await lab.run(...args), args.join(' ')).toMatchObject({ code: 1, err: named });
  expect(await lab.startInTerminal(...args).ended(), args.join(' ')).toMatchObject({ code: 1, out: named });
}

async function answered(answer: string, ...args: string[]): Promise<number | null> {
  const command = lab.startInTerminal(...args);
  await command.waitForOutput(/cannot undo this. Continue/);
  command.child.stdin?.write(`${answer}\n`);
  return (await command.ended()).code;
}

test.runIf(process.platform === 'linux')(
  'a terminal asks before a deletion for good, and a script goes on',
  async () => {
    const edit = ['consumer', 'edit', 'KV_flags', 'reader', 'inactive_threshold=1h'];
    for (const args of [
      ['kv', 'purge', 'flags', 'a'],
      ['obj', 'rm', 'files', 'notes.txt'],
    ])
      expect(await answered('', ...args)).toBe(1);
    await expectRefused('reader', ...edit);
    expect(await lab.run('kv', 'get', 'flags', 'a')).toMatchObject({ code: 0 });
    expect(await lab.run('obj', 'rm', 'files', 'notes.txt', '--confirm', 'other')).toMatchObject({ code: 1 });

    expect(await answered('y', 'obj', 'rm', 'files', 'notes.txt')).toBe(0);
    expect(await lab.json('obj', 'ls', 'files')).toEqual([]);
    expect(await lab.run(...edit, '--confirm', 'reader')).toMatchObject({ code: 0 });
    expect(await lab.startInTerminal('kv', 'purge', 'flags', 'a', '--confirm', 'a').ended()).toMatchObject({ code: 0 });
    expect(await lab.run('kv', 'purge', 'flags', 'never')).toMatchObject({ code: 0 });
  },
);

test.each([[['lesson', 'progress']], [['lecture', 'save', 'when-a-broker-dies']]])(
  '%j replaces only its own kind of file',
  async (args) => {
    const own = join(lab.workspace, args.join('-'));

    expect(await lab.run(...args, notes)).toMatchObject({ code: 1, err: expect.stringContaining('exists') });
    expect(readFileSync(notes, 'utf8')).toBe('mine');
    expect([(await lab.run(...args, own)).code, (await lab.run(...args, own)).code]).toEqual([0, 0]);
  },
);

test('production replaces only files that it wrote', async () => {
  const folder = join(lab.workspace, 'deploy');
  for (const tool of ['compose', 'compose', 'systemd', 'systemd', 'helm', 'helm'])
    await lab.json('production', folder, '--for', tool);
  writeFileSync(join(folder, 'compose.yaml'), 'mine');

  expect(await lab.run('production', folder)).toMatchObject({ code: 1, err: expect.stringContaining('exists') });
  expect(readFileSync(join(folder, 'compose.yaml'), 'utf8')).toBe('mine');
});

test.runIf(process.platform === 'linux')('a rollup asks if it deletes messages', async () => {
  await lab.json('kv', 'add', 'one');
  for (const key of ['a', 'b']) await lab.json('kv', 'put', 'one', key, '1');
  const all = ['pub', '$KV.one.c', 'x', '-H', 'Nats-Rollup: all'];

  expect([await answered('', ...all), await answered('', 'pub', '$KV.one.a', 'x', '--rollup', 'sub')]).toEqual([1, 1]);
  expect(await lab.run('pub', '$KV.one.c', 'x', '--rollup', 'sub')).toMatchObject({ code: 0, err: '' });
  expect(await lab.run(...all)).toMatchObject({ code: 0, err: expect.stringContaining('3 messages of KV_one') });
});

test.runIf(process.platform === 'linux')('a comparison and an import delete only keys that they name', async () => {
  const [values, markers] = [join(lab.workspace, 'values.json'), join(lab.workspace, 'markers.ndjson')];
  writeFileSync(values, '{"c":"3"}');
  await lab.json('kv', 'add', 'plain');
  for (const key of ['a', 'b']) await lab.json('kv', 'put', 'plain', key, '1');

  expect(await answered('', 'kv', 'diff', 'plain', values, '--take', 'a')).toBe(1);
  await expectRefused('plain', 'kv', 'diff', 'plain', values, '--take-all');
  expect(await lab.run('kv', 'diff', 'plain', values, '--take-all', '--confirm', 'plain')).toMatchObject({
    out: expect.stringContaining('1 stored, 2 deleted'),
    err: expect.stringContaining('deletes 2 keys: a, b'),
  });

  await lab.run('kv', 'export', 'plain', '--history', '-o', markers);
  await lab.json('kv', 'put', 'plain', 'a', 'again');
  await expectRefused('plain', 'kv', 'import', 'plain', markers);
});

test('a wrong path is named with its cause, and init creates its folder', async () => {
  for (const [cause, ...args] of [
    [`${notes}: a file with this name exists`, 'init', notes],
    [notes, 'production', notes],
    [`${lab.workspace}: it is a folder`, 'obj', 'put', 'files', lab.workspace],
  ] as const) {
    const { code, err } = await lab.run(...args);
    expect([code, err.includes(cause), err.includes('bug')], err).toEqual([1, true, false]);
  }
  expect(await lab.run('init', join(lab.workspace, 'new/shop'))).toMatchObject({ code: 0 });
});

test.runIf(process.platform === 'linux')('load and pub refuse if they can push messages out of a stream', async () => {
  await lab.json('stream', 'add', 'LIM', '--subjects', 'lim', '--max-msgs', '50');
  await lab.json('pub', 'lim', 'mine');

  await expectRefused('LIM', 'load', 'LIM');
  await expectRefused('lim', 'pub', 'lim', 'x', '--count', '60');
  expect(await lab.json('stream', 'info', 'LIM')).toMatchObject({ state: { last_seq: 1 } });
  expect(await lab.run('load', 'LIM', '--rate', '5', '--for', '200ms')).toMatchObject({ code: 0, err: '' });
  expect(await lab.run('load', 'LIM', '--rate', '1000', '--for', '200ms', '--confirm', 'LIM')).toMatchObject({
    code: 0,
    err: expect.stringContaining('max_msgs'),
  });
});

test.runIf(process.platform === 'linux')(
  'faults that can empty a stream in memory are refused, and down asks',
  async () => {
    await lab.json('stream', 'add', 'SEEN', '--subjects', 'seen', '--storage', 'memory', '--replicas', '1');
    await lab.json('pub', 'seen', 'mine');

    for (const args of [
      ['experiment', 'run', 'leader-kill'],
      ['lesson', 'run', 'one-beside-three', '--auto'],
      ['lecture', 'try', 'when-a-broker-dies'],
    ])
      await expectRefused('stop', ...args);
    expect(await answered('', 'down')).toBe(1);

    expect(await lab.json('stream', 'info', 'SEEN')).toMatchObject({ state: { messages: 1 } });
  },
);

test('a single server needs no meta leader, and a saved state has its streams in memory', async () => {
  await lab.json('resize', '1');
  await lab.json('stream', 'add', 'CACHE', '--subjects', 'cache', '--storage', 'memory');
  await lab.json('pub', 'cache', 'mine', '--count', '3');

  expect((await lab.run('status')).out).toContain('a single server needs none');
  expect(await lab.run('state', 'save', 'single')).toMatchObject({ code: 0, err: '' });
  const cache = expect.objectContaining({ name: 'CACHE', messages: 3 });
  expect(await lab.json('streams')).toContainEqual(cache);
  expect((await lab.json<{ states: object[] }>('state', 'list')).states).toContainEqual(
    expect.objectContaining({ name: 'single', streams: expect.arrayContaining([cache]) }),
  );
});
