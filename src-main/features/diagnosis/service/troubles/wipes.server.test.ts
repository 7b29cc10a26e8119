import { jetstreamManager } from '@nats-io/jetstream';
import { expect, test } from 'vitest';
import { until } from '#broker/testing/index.ts';
import type { Verdict } from '../../model/finding.ts';
import { ruledOut } from '../testing/ruled-out.ts';
import { on, row, troubleLab, warnings } from '../testing/trouble-lab.ts';

const { lab, make, whyStream, whyConsumer } = troubleLab();
const factsOf = ({ facts }: Verdict) => facts.map(({ value }) => value).join('\n');

/** For a moment after its restart, the meta leader still counts n3 as offline, and places nothing there. */
async function makeOnN3(name: string, messages: number): Promise<void> {
  const placement = on('n3');
  await until('n3 takes a stream', () => lab.polling.manager.streams.add({ name, subjects: [`${name}.*`], placement }));
  await make(name, { placement }, {}, messages);
}

/**
 * Waits until every diagnosis reports `stream.damaged`. Just after a restart, a diagnosis can lack the stream or its
 * history.
 */
function untilDamaged(...questions: (() => Promise<Verdict>)[]): Promise<Verdict[]> {
  let verdicts: Verdict[] = [];
  const ask = async () => {
    verdicts = await Promise.all(questions.map((question) => question()));
    return verdicts.every((verdict) => warnings(verdict).includes('stream.damaged')) && verdicts;
  };
  return until('the damage is named', ask, { lastSeen: () => verdicts });
}

test('a wipe by a fault is named, also after the stream was created again', async () => {
  await make('LOST', { placement: on('n3') }, {}, 3);
  await make('SPARED', {}, {}, 0);
  await lab.core.call('node.kill', { node: 'n3' });
  await lab.core.call('fault.inject', {
    recipe: { kind: 'storage.wipe', aim: { by: 'node', node: 'n3' } },
    confirm: 'n3',
  });
  await lab.core.call('node.start', { node: 'n3' });
  await until('the consumer answers again', () => lab.polling.manager.consumers.info('LOST', 'w'));

  for (const verdict of await Promise.all([whyStream('LOST'), whyConsumer('LOST')])) {
    expect(warnings(verdict)).toContain('stream.wiped');
    expect(factsOf(verdict)).toContain('n3 was wiped');
  }

  const spared = await whyStream('SPARED');
  expect(warnings(spared)).not.toContain('stream.wiped');
  expect(factsOf(spared)).toMatch(/n3 was wiped.* SPARED had no replica there/);

  await lab.manager.streams.delete('LOST');
  await make('LOST', {}, {}, 1);

  const again = await whyStream('LOST');
  expect(warnings(again)).not.toContain('stream.wiped');
  expect(factsOf(again)).toMatch(/n3 was wiped.* The present LOST was created after that/);
});

test('a damaged file is named, and so is the message that its server counts but does not find', async () => {
  await makeOnN3('FLIP', 10);
  await lab.core.call('node.stop', { node: 'n3' });
  await lab.core.call('fault.inject', {
    recipe: { kind: 'storage.damage', aim: { by: 'node', node: 'n3' }, stream: 'FLIP', how: 'flip', seed: 3 },
    confirm: 'n3',
  });
  await lab.core.call('node.start', { node: 'n3' });
  await until('the consumer answers again', () => lab.polling.manager.consumers.info('FLIP', 'w'));
  const seqs = Array.from({ length: 10 }, (_, at) => at + 1);
  const read = await Promise.all(seqs.map((seq) => lab.manager.streams.getMessage('FLIP', { seq })));
  const [seq = 0] = seqs.filter((_, at) => read[at] === null);
  expect((await lab.manager.streams.info('FLIP')).state.messages).toBe(10);

  for (const verdict of await untilDamaged(
    () => whyStream('FLIP'),
    () => whyConsumer('FLIP'),
  )) {
    expect(warnings(verdict)).toContain('stream.unreadable');
    expect(verdict.findings.flatMap(({ evidence }) => evidence.map(({ value }) => value))).toContain(`sequence ${seq}`);
    expect(row(verdict, 'Gone')).toMatch(/^unknown/);
    expect(ruledOut(verdict).join()).not.toContain('for each of its sequences');
    expect(factsOf(verdict)).toContain('FLIP on n3: a byte changed');
  }
  await expect(lab.core.call('diagnosis.message', { stream: 'FLIP', seq })).rejects.toMatchObject({
    help: expect.stringContaining('counts it as stored'),
  });
});

test('a disk that was rolled back is named, although the counters show no loss', async () => {
  await makeOnN3('BACK', 2);
  const aims = [{ by: 'node', node: 'n3' } as const];
  await lab.core.call('fault.inject', { recipe: { kind: 'storage.copy', aims } });
  await lab.js.publish('BACK.a');
  await lab.core.call('node.stop', { node: 'n3' });
  await lab.core.call('fault.inject', { recipe: { kind: 'storage.roll-back', aims }, confirm: 'n3' });
  await lab.core.call('node.start', { node: 'n3' });
  await until('the consumer answers again', () => lab.polling.manager.consumers.info('BACK', 'w'));

  const [verdict] = await untilDamaged(() => whyStream('BACK'));

  expect(verdict?.balance).toContainEqual({ label: 'Gone', value: 'unknown; the counters show none' });
});

test('a reset of the lab is named for a stream that was created after it', async () => {
  await lab.core.call('lab.reset', { confirm: 'reset' });
  await until('the stream is created', async () => {
    const manager = await jetstreamManager(await lab.core.connect(['n1']));
    return manager.streams.add({ name: 'ANEW' });
  });

  expect(factsOf(await whyStream('ANEW'))).toContain('All data of the lab was deleted');
});
