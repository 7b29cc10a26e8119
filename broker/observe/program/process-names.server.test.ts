import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { connect } from '@nats-io/transport-node';
import { expect, onTestFinished, test } from 'vitest';
import { FINDS_OWNERS_QUICKLY } from '#basics/node/process/index.ts';
import { startTestCluster, until } from '#broker/testing/index.ts';

const BURST = 200;

/** At a line on its input, opens all connections at once. Each publishes one message and ends at the first answer. */
const burst = (port: string) => `
  process.stdin.once('data', () => {
    for (let n = 0; n < ${BURST}; n++) {
      const socket = net.connect(${port}, '127.0.0.1').once('data', () => {
        socket.write('CONNECT {"verbose":false}\\r\\nPUB brief 0\\r\\n\\r\\nPING\\r\\n');
        socket.once('data', () => socket.end().resume());
      });
    }
    process.stdin.destroy();
  });`;

test.runIf(FINDS_OWNERS_QUICKLY)('a burst of brief connections has the name of its started program', async () => {
  await using lab = await startTestCluster({ servers: 1 });
  const [url = ''] = lab.urls;
  const program = spawn(process.execPath, ['-e', burst(new URL(url).port)], { detached: true });
  onTestFinished(() => void program.kill('SIGKILL'));
  await lab.host.programs.setGroups([[program.pid ?? 0, 'started']]);
  const ended = once(program, 'exit');

  program.stdin.write('go\n');
  await using _other = await connect({ servers: url, name: 'other' });
  await ended;

  const publishes = async () => {
    const { calls } = await lab.host.calls.page({ filter: { subject: 'brief' }, limit: 2 * BURST });
    const own = calls.filter(({ operation }) => operation === 'publish');
    return own.length === BURST && own;
  };
  expect(new Set((await until('all publishes are in the log', publishes)).map((call) => call.program))).toEqual(
    new Set(['started']),
  );
  expect((await lab.host.programs.names()).toSorted()).toEqual(['other', 'started']);
});
