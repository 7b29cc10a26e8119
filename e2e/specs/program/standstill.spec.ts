import { execFileSync } from 'node:child_process';
import { jetstreamManager } from '@nats-io/jetstream';
import { connect } from '@nats-io/transport-node';
import { expect, test } from '../../fixtures.ts';

test('a time in which Jetlab stood still is a blank in the line of a program', async ({ app, lab }) => {
  test.skip(process.platform === 'win32', 'Windows has no SIGSTOP');
  await app.ready();
  const { region } = app.timeline;
  await using client = await connect({ port: lab.firstPort, name: 'books' });
  await (await jetstreamManager(client)).streams.add({ name: 'BOOKS' });
  const lines = region.locator('[class*="acked"]');
  await expect.poll(() => client.request('BOOKS').then(() => lines.count())).toBe(1);

  const pids = withDescendants(lab.pid);
  for (const pid of pids) process.kill(pid, 'SIGSTOP');
  try {
    await expect(client.request('BOOKS', '', { timeout: 3_100 })).rejects.toThrow('timeout');
  } finally {
    for (const pid of pids) process.kill(pid, 'SIGCONT');
  }

  const blank = region.locator('[class*="blank"]').last();
  await expect(blank).toHaveText(/Jetlab stood still \d/);
  await expect(lines).toHaveCount(2);
});

function withDescendants(pid: number): number[] {
  const rows = execFileSync('ps', ['-A', '-o', 'pid=,ppid='], { encoding: 'utf8' }).matchAll(/(\d+) +(\d+)/g);
  const children = [...rows].filter((row) => Number(row[2]) === pid);
  return [pid, ...children.flatMap((row) => withDescendants(Number(row[1])))];
}
