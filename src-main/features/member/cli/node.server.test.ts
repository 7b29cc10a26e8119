import { expect, test } from 'vitest';
import type { LabSnapshot } from '#broker/cluster/lab/model/lab.ts';
import type { MemberOperation, MemberPlan } from '#broker/cluster/member/model/member-change.ts';
import { forAllTests } from '#broker/testing/for-all-tests.ts';
import { until } from '#broker/testing/index.ts';
import { CliLab } from '#cli/testing/run-cli.ts';
import { isAlive } from '#features/cluster/cli/processes.ts';
import { workspaceFiles } from '#platform/workspace/paths.ts';
import { readRunFile } from '#platform/workspace/run-file.ts';

const lab = forAllTests(async () => {
  const started = await CliLab.up();
  await started.json('stream', 'add', 'ORDERS', '--subjects', 'orders', '--replicas', '3');
  await started.json('stream', 'add', 'ONE', '--subjects', 'one', '--replicas', '1');
  for (const subject of ['orders', 'one']) await started.json('pub', subject, 'kept');
  return started;
});

async function nodes(): Promise<string[]> {
  return (await lab.json<LabSnapshot>('status')).nodes.map(({ name }) => name);
}

test('a dry run shows the groups and the commands, and a removal that loses data is refused without the name', async () => {
  const preview = await lab.run('node', 'replace', 'leader:ONE', '--dry-run');
  const plan = await lab.json<MemberPlan>('node', 'remove', 'leader:ONE', '--dry-run');
  const refused = await lab.run('node', 'remove', 'leader:ONE');

  expect(preview.out).toMatch(/ORDERS +moves from n\d to n4/);
  expect(preview.out).toContain(`nats request '$JS.API.SERVER.EVACUATE' '{"peer":"${plan.confirm}"}'`);
  expect(refused).toMatchObject({ code: 1, err: expect.stringContaining(`add --confirm ${plan.confirm}`) as string });
  expect(refused.err).toMatch(/ONE +exists only on n\d, and loses all its messages \(1 so far/);
  expect((await lab.run('node', 'evacuate', 'n9')).err).toContain('There is no node n9');
  expect(await nodes()).toEqual(['n1', 'n2', 'n3']);
});

test.each([
  ['the new node starts', 'Start n'],
  ['the replicas move', 'Wait until the new replicas'],
  ['the old node is removed', 'out of the meta group'],
])('when Jetlab is killed while %s, the lab starts again and the replacement can be finished', async (_, line) => {
  const { confirm: node } = await lab.json<MemberPlan>('node', 'remove', 'leader:ONE', '--dry-run');
  const pid = readRunFile(workspaceFiles(lab.workspace).runFile)?.pid;
  if (pid === undefined || node === null) throw new Error('no host is running, or ONE has no node');

  const command = lab.start('node', 'replace', node);
  await command.waitForOutput(line);
  process.kill(pid, 'SIGKILL');
  await command.ended();
  await until('the end of the host', () => !isAlive(pid));
  expect(await lab.run('up', '--detach')).toMatchObject({ code: 0 });
  if ((await nodes()).includes(node)) await lab.json<MemberOperation>('node', 'replace', node);

  const after = await nodes();
  expect(after).toHaveLength(3);
  expect(after).not.toContain(node);
  expect((await lab.run('status')).out).not.toContain('do it again');
  for (const subject of ['orders', 'one']) {
    const publish = () => lab.run('pub', subject, 'again').then(({ code }) => code === 0);
    await until(`${subject} is acked`, publish, { everyMs: 500 });
    expect((await lab.run('messages', subject.toUpperCase())).out).toContain('kept');
  }
  const { groups } = await lab.json<MemberPlan>('node', 'evacuate', after[0] ?? '', '--dry-run');
  expect(groups.find(({ label }) => label === 'ORDERS')?.members).toEqual(after);
});
