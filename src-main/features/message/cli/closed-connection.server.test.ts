import { connect } from '@nats-io/transport-node';
import { expect, onTestFinished, test, vi } from 'vitest';
import { forAllTests } from '#broker/testing/for-all-tests.ts';
import { CliLab } from '#cli/testing/run-cli.ts';
import { readDirectly } from '../service/direct-get.ts';

const lab = forAllTests(() => CliLab.up());

test('a read on a connection that has closed fails, and leaves no timer that would end Jetlab', async () => {
  const connection = await connect({ port: lab.firstPort });
  await connection.close();
  const servers = { all: () => [connection], isLive: () => false } as unknown as Parameters<typeof readDirectly>[0];
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] });
  onTestFinished(() => void vi.useRealTimers());

  await expect(readDirectly(servers, 'ANY', { seq: 1 }, () => {})).rejects.toMatchObject({
    code: 'server-disconnected',
  });

  expect(vi.getTimerCount()).toBe(0);
});
