import { existsSync } from 'node:fs';
import { expect, test } from 'vitest';
import {
  Cluster,
  DEFAULT_TIMINGS,
  endLeftovers,
  isAllowed,
  type BrokerHost,
  type ClusterOptions,
  type ClusterTimings,
  type ConfigChange,
  type NodeAction,
} from './index.ts';
import { startTestCluster, testServerProgram } from './testing/index.ts';

/*
 * This test calls the library as users of its first two releases did. It must keep compiling and running without
 * changes. The CLI commands of those releases are tested in `src-main/cli/released.test.ts`.
 */
test('the calls of both earlier releases work', async () => {
  // This test cluster is never started. The test only borrows its broker host, ports and folder.
  await using parts = await startTestCluster({ servers: 1, start: false });
  const { dir, block, secrets, nodes } = parts;
  const host: BrokerHost = parts.host;
  const account = { mappings: [{ subject: 'old', to: [{ subject: 'first' }] }], roles: [] } as const;
  const timings: Partial<ClusterTimings> = { answerMs: DEFAULT_TIMINGS.answerMs, bootMs: DEFAULT_TIMINGS.bootMs };
  const options: ClusterOptions = {
    nodes,
    dir,
    block,
    host,
    secrets,
    timings,
    account,
    program: testServerProgram(),
    storeDir: (node) => `${dir}/${node}/store`,
  };
  parts.cluster.close();
  const cluster = new Cluster(options);
  using _ = { [Symbol.dispose]: () => cluster.close() };
  const seen = new Set<string>();
  cluster.onState((_node, state) => seen.add(state.at));
  cluster.onBootStep((step) => seen.add(step.id));
  const may = (action: NodeAction) => Object.values(cluster.states()).every((state) => isAllowed(action, state));

  cluster.limitStore('n1', 2 ** 30);
  await cluster.start();
  expect(cluster.configText('n1')).toContain('first');
  await cluster.writeAccount({ ...account, mappings: [{ subject: 'old', to: [{ subject: 'second' }] }] });
  expect(cluster.configText('n1')).toContain('second');
  const change: ConfigChange = { account, additions: 'max_payload: 2MB' };
  await cluster.rewrite(change);
  expect([cluster.account, cluster.additions, cluster.access.mode]).toEqual([account, change.additions, 'open']);
  expect([cluster.accountId, cluster.systemAccountId, cluster.guests, cluster.node('n1')]).not.toContain(undefined);
  if (process.platform !== 'win32') {
    await cluster.pauseNode('n1', null);
    expect(may('resume')).toBe(true);
    await cluster.resumeNode('n1', null);
  }
  await cluster.restartNode('n1', 'app');
  await cluster.killNode('n1', null);
  expect(await cluster.readStore('n1', () => Promise.resolve('read'))).toBe('read');
  expect(await cluster.changeStore('n1', () => Promise.resolve('changed'))).toBe('changed');
  await cluster.wipeNode('n1');
  expect(existsSync(`${dir}/n1/store/jetstream`)).toBe(false);
  await cluster.startNode('n1', null);
  await cluster.stopNode('n1', null);
  await expect(cluster.lameDuckNode('n1', null)).rejects.toMatchObject({ code: 'node-wrong-state' });
  await cluster.stop(null);

  expect([...seen]).toEqual(expect.arrayContaining(['processes', 'jetstream', 'ready', 'stopped']));
  expect([typeof endLeftovers, typeof cluster.setLinkMode]).toEqual(['function', 'function']);
});
