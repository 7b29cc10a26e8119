import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { Injection } from '#broker/cluster/fault/model/fault.ts';
import type { LabSnapshot } from '#broker/cluster/lab/model/lab.ts';
import { until } from '#broker/testing/index.ts';
import { ASKED, CliLab } from '#cli/testing/run-cli.ts';
import { isAlive } from '#features/cluster/cli/processes.ts';
import { readRunFile } from '#platform/workspace/run-file.ts';

const pids = (lab: LabSnapshot) => lab.nodes.flatMap(({ state }) => ('pid' in state ? [state.pid] : []));

test('adds, lists and clears faults, and removes active ones after the host was killed', async () => {
  await using lab = await CliLab.up();
  await lab.run('stream', 'add', 'ORDERS', '--subjects', 'orders.>');

  const delay = await lab.run('fault', 'add', 'link.latency', 'client:n2', '--delay', '40ms', '--bound', '5m');
  expect(delay).toMatchObject({ code: 0, err: '' });
  expect(delay.out).toMatch(
    /^Fault \w{8}: client link of n2 \+40 ms\. It ends by itself after 5 min\.?.*\nproved after /,
  );
  const killed = await lab.json<Injection>('fault', 'add', 'node.kill', 'leader:ORDERS');
  expect(killed).toMatchObject({ by: 'cli', undo: 'one-way', proof: { state: 'proved' } });
  const list = await lab.run('fault', 'list');
  expect(list.out).toMatch(/^ID +FAULT +SINCE +PROOF +END +BY\n\w{8} +client link of n2 \+40 ms .* proved +ends in/);
  expect((await lab.run('fault', 'clear', killed.id)).out).toBe(`Cleared ${killed.id}: ${killed.title}.\n`);
  await until(
    'the node is ready again',
    async () => (await lab.run('status')).out.includes('3 of 3 nodes ready'),
    ASKED,
  );

  const refusals: [string[], number, string][] = [
    [['node.kill', 'n9'], 1, 'There is no node n9'],
    [['node.kill', 'leader:NOPE'], 1, 'There is no Raft group stream/NOPE'],
    [['storage.wipe', 'n1'], 1, 'Add --confirm n1 to the command.'],
    [['storage.wipe', 'n1', '--confirm', 'n2'], 1, 'The name that you typed is not n1.'],
    [['link.cut', 'n1'], 2, 'LINK: '],
    [['link.latency', 'n1', 'n2', '--delay', 'long'], 2, 'Write a duration with its unit'],
  ];
  const answers = await Promise.all(refusals.map(([args]) => lab.run('fault', 'add', ...args)));
  for (const [i, [, code, words]] of refusals.entries()) {
    expect(answers[i]).toMatchObject({ code, out: '', err: expect.stringContaining(words) as string });
  }

  for (const args of [
    ['node.pause', 'n3'],
    ['split', 'n1'],
    ['storage.limit', 'n2', '--max-file', '40MB'],
  ]) {
    await lab.run('fault', 'add', ...args, '--no-wait');
  }
  const before = await lab.json<LabSnapshot>('status');
  expect(await lab.json<Injection[]>('fault', 'list')).toHaveLength(4);
  const { pid } = await until('the run file', () => readRunFile(join(lab.workspace, 'run.json')));
  process.kill(pid, 'SIGKILL');

  expect(await lab.run('up', '--detach')).toMatchObject({ code: 0 });

  const after = await lab.json<LabSnapshot>('status');
  expect(after).toMatchObject({ phase: 'ready' });
  expect(after.notices.map(({ text }) => text).join(' ')).toMatch(
    /Jetlab stopped while 4 faults were active: client link of n2 \+40 ms; n3 paused; isolation of n1; n2 stores 40 MB at most\./,
  );
  expect(pids(before).filter(isAlive)).toEqual([]);
  expect(after.links.map(({ mode }) => mode)).toEqual(['pass', 'pass', 'pass']);
  expect(readFileSync(join(lab.workspace, 'lab', 'n2', 'nats-server.conf'), 'utf8')).toMatch(/max_file_store: \d{10,}/);
  expect((await lab.run('fault', 'list')).out).toBe('There are no active faults.\n');
  const ended = await lab.json<Injection[]>('fault', 'list', '--all');
  expect(ended.map(({ endedBy }) => endedBy)).toEqual(['lab', 'you', 'lab', 'lab', 'lab']);
  const limit = await lab.json<Injection>('fault', 'add', 'link.latency', 'n1', 'n3', '--delay', '50ms');
  expect(limit.proof).toMatchObject({ state: 'proved' });
  expect((await lab.run('fault', 'clear', '--all')).out).toBe(`Cleared ${limit.id}: n1–n3 +50 ms.\n`);
});
