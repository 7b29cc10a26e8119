import { describe, expect, test } from 'vitest';
import { forAllTests } from '#broker/testing/for-all-tests.ts';
import { until } from '#broker/testing/index.ts';
import { TestCore } from '#core/testing/test-core.ts';
import { SituationContext, type Servers, type Situation } from './testing/situation-context.ts';
import { CONSUMERS } from './testing/situations/consumers.ts';
import { HEALTHY } from './testing/situations/healthy.ts';
import { PUBLISHES } from './testing/situations/publishes.ts';
import { ROLES } from './testing/situations/roles.ts';

/*
 * Produces every situation on a cluster of the lab, and diagnoses it as the window does. Then kills nodes. Run by `npm
 * test -- long situations`, or one situation by `-t 'it is paused'`.
 */

const lab = forAllTests(async () => {
  const core = await TestCore.ready();
  const connection = await core.connect(['n1', 'n2', 'n3']);
  const report = await core.call('design.apply', { design: { text: ROLES }, remove: [] });
  expect(report.outcome, JSON.stringify(report)).toBe('applied');
  const servers: Servers = {
    connection,
    connect: (options) => core.connect(['n1'], options),
    port: core.firstPort,
    ask: (question) =>
      'subject' in question ? core.call('diagnosis.publish', question) : core.call('diagnosis.consumer', question),
  };
  const origin = await SituationContext.set(servers, 'ORIGIN', { is: '', messages: 1, config: null });
  core.topic('stream.list', null);
  return {
    core,
    servers,
    [Symbol.asyncDispose]: async () => (await origin[Symbol.asyncDispose](), core[Symbol.asyncDispose]()),
  };
});

const all = (situations: Record<string, Situation>, letter: string) =>
  Object.entries(situations).map(([name, situation], at) => ({ name, situation, stream: `${letter}${at}` }));

async function judge(stage: SituationContext, situation: Situation) {
  const { findings } = await stage.diagnose(situation);
  const [first] = findings;
  const reported = JSON.stringify(findings, null, 2);
  expect(first?.code, reported).toBe(situation.is);
  expect(first?.cause).toMatch(situation.says ?? '');
  expect(first?.severity, reported).toBe(situation.severity ?? first?.severity);
  return { findings, reported };
}

describe.concurrent('names the cause', () => {
  test.for([...all(CONSUMERS, 'C'), ...all(PUBLISHES, 'P')])('$name: $situation.is', async ({ situation, stream }) => {
    await using stage = await SituationContext.set(lab.servers, stream, situation);
    await judge(stage, situation);
  });
});

describe.concurrent('finds nothing wrong with', () => {
  test.for(all(HEALTHY, 'H'))('$name', async ({ situation, stream }) => {
    await using stage = await SituationContext.set(lab.servers, stream, situation);
    const { findings, reported } = await judge(stage, situation);
    expect(new Set(findings.map(({ severity }) => severity)), reported).toEqual(new Set(['info']));
  });
});

describe('when servers are down', () => {
  const onThird = { placement: { cluster: '', tags: ['node:n3'] } };

  test('names the node, the mirror and the replica that are concerned', async () => {
    const { servers, core } = lab;
    await using alone = await SituationContext.set(servers, 'ALONE', { is: '', of: onThird });
    const mirror = { mirror: { name: 'ALONE' }, placement: { cluster: '', tags: ['node:n1'] } };
    await using copy = await SituationContext.set(servers, 'COPY', { is: '', messages: 0, of: mirror });
    await using three = await SituationContext.set(servers, 'THREE', { is: '', of: { num_replicas: 3 } });
    await until('the copy', async () => (await copy.manager.streams.info('COPY')).state.messages === 10);
    await copy.pull(10, (message) => message.ackAck());
    await three.pull(10, (message) => message.ackAck());
    await core.call('node.kill', { node: 'n3' });

    await until('the copy has lost contact', async () => {
      const { mirror: from } = await copy.manager.streams.info('COPY');
      return (from?.active ?? 0) > 6e9;
    });
    await judge(alone, { is: 'consumer.no-leader', says: 'n3' });
    await judge(alone, { is: 'publish.offline', publish: {} });
    await judge(copy, { is: 'stream.copy-stands-still', says: 'ALONE' });
    const { findings } = await judge(three, { is: 'stream.replica-behind', says: 'n3' });
    expect(findings[0]?.ways).toMatchObject([{ command: 'jetlab start n3', action: { id: 'node.start' } }]);

    await core.call('node.kill', { node: 'n2' });
    await judge(three, { is: 'consumer.no-quorum' });
    await judge(three, { is: 'publish.offline', publish: {} });
  });
});
