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
    for (const args of [['kv', 'purge', 'flags', 'a'], ['obj', 'rm', 'files', 'notes.txt'], edit])
      expect(await answered('', ...args)).toBe(1);
    expect(await lab.run('kv', 'get', 'flags', 'a')).toMatchObject({ code: 0 });
    expect(await lab.run('obj', 'rm', 'files', 'notes.txt', '--confirm', 'other')).toMatchObject({ code: 1 });

    expect(await answered('y', 'obj', 'rm', 'files', 'notes.txt')).toBe(0);
    expect(await lab.json('obj', 'ls', 'files')).toEqual([]);
    expect(await lab.run(...edit)).toMatchObject({ code: 0, err: expect.stringContaining('cannot undo') });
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

test.runIf(process.platform === 'linux')('a comparison and an import ask before they delete keys', async () => {
  const [values, markers] = [join(lab.workspace, 'values.json'), join(lab.workspace, 'markers.ndjson')];
  writeFileSync(values, '{"c":"3"}');
  await lab.json('kv', 'add', 'plain');
  for (const key of ['a', 'b']) await lab.json('kv', 'put', 'plain', key, '1');

  expect(await answered('', 'kv', 'diff', 'plain', values, '--take', 'a')).toBe(1);
  expect(await lab.run('kv', 'diff', 'plain', values, '--take-all')).toMatchObject({
    out: expect.stringContaining('1 stored, 2 deleted'),
    err: expect.stringContaining('deletes 2 keys: a, b'),
  });

  await lab.run('kv', 'export', 'plain', '--history', '-o', markers);
  await lab.json('kv', 'put', 'plain', 'a', 'again');
  expect(await answered('', 'kv', 'import', 'plain', markers)).toBe(1);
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

test.runIf(process.platform === 'linux')('load and pub ask if they can push messages out of a stream', async () => {
  await lab.json('stream', 'add', 'LIM', '--subjects', 'lim', '--max-msgs', '50');
  await lab.json('pub', 'lim', 'mine');

  expect(await answered('', 'load', 'LIM')).toBe(1);
  expect(await answered('', 'pub', 'lim', 'x', '--count', '60')).toBe(1);
  expect(await lab.json('stream', 'info', 'LIM')).toMatchObject({ state: { last_seq: 1 } });
  expect(await lab.run('load', 'LIM', '--rate', '5', '--for', '200ms')).toMatchObject({ code: 0, err: '' });
  expect(await lab.run('load', 'LIM', '--rate', '1000', '--for', '200ms')).toMatchObject({
    code: 0,
    err: expect.stringContaining('max_msgs'),
  });
});

test.runIf(process.platform === 'linux')('saving a state asks if the stop empties a stream in memory', async () => {
  await lab.json('stream', 'add', 'CACHE', '--subjects', 'cache', '--storage', 'memory');
  await lab.json('pub', 'cache', 'mine', '--count', '3');

  expect(await answered('', 'state', 'save', 'first')).toBe(1);
  expect(await lab.run('state', 'save', 'first')).toMatchObject({
    code: 0,
    err: expect.stringContaining('empties the streams in memory: CACHE (3 messages)'),
  });
  expect((await lab.run('state', 'list')).out).toContain('without what was in memory: CACHE (3 messages)');
  expect(await lab.json('state', 'list')).toMatchObject({
    states: [{ streams: expect.arrayContaining([expect.objectContaining({ name: 'CACHE', messages: 0 })]) }],
  });
});

test.runIf(process.platform === 'linux')('every command that restarts the servers asks first', async () => {
  await lab.json('stream', 'add', 'SEEN', '--subjects', 'seen', '--storage', 'memory', '--replicas', '1');
  await lab.json('pub', 'seen', 'mine');
  const lines = join(lab.workspace, 'lines.conf');
  writeFileSync(lines, 'max_payload: 2MB');

  for (const args of [
    ['state', 'begin', 'kv-history'],
    ['state', 'restore', 'first'],
    ['access', 'mode', 'users'],
    ['access', 'mode', 'open', '--encryption', 'tls'],
    ['use', 'default'],
    ['config', lines],
    ['experiment', 'run', 'leader-kill'],
    ['lesson', 'run', 'one-beside-three', '--auto'],
    ['lecture', 'try', 'when-a-broker-dies'],
    ['down'],
  ])
    expect(await answered('', ...args)).toBe(1);
  expect(await lab.json('stream', 'info', 'SEEN')).toMatchObject({ state: { messages: 1 } });
  expect(await lab.run('access', 'mode', 'open')).toMatchObject({ code: 0, err: '' });
  await lab.json('stream', 'rm', 'SEEN', '--confirm', 'SEEN');
});

test.runIf(process.platform === 'linux')(
  'a single server needs no meta leader, and a stop deletes its streams in memory',
  async () => {
    await lab.json('stream', 'rm', 'CACHE', '--confirm', 'CACHE');
    await lab.json('resize', '1');
    await lab.json('stream', 'add', 'CACHE', '--subjects', 'cache', '--storage', 'memory');

    expect((await lab.run('status')).out).toContain('a single server needs none');
    expect(await lab.run('state', 'save', 'single')).toMatchObject({
      code: 0,
      err: expect.stringContaining('deletes the streams in memory with their consumers: CACHE'),
    });
    expect(await lab.json('streams')).not.toContainEqual(expect.objectContaining({ name: 'CACHE' }));
  },
);
