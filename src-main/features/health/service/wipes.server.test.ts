import { jetstreamManager } from '@nats-io/jetstream';
import { expect, test } from 'vitest';
import { until } from '#broker/testing/index.ts';
import type { Verdict } from '#features/diagnosis/model/finding.ts';
import { on, troubleLab, warnings } from './testing/trouble-lab.ts';

const { lab, make, whyStream, whyConsumer } = troubleLab();
const factsOf = ({ facts }: Verdict) => facts.map(({ value }) => value).join('\n');

test('a wipe by a fault is named, also after the stream was created again', async () => {
  await make('LOST', { placement: on('n3') }, {}, 3);
  await lab.core.call('node.kill', { node: 'n3' });
  await lab.core.call('fault.inject', {
    recipe: { kind: 'storage.wipe', aim: { by: 'node', node: 'n3' } },
    confirm: 'n3',
  });
  await lab.core.call('node.start', { node: 'n3' });
  await until('the consumer answers again', () => lab.manager.consumers.info('LOST', 'w'));

  for (const verdict of await Promise.all([whyStream('LOST'), whyConsumer('LOST')])) {
    expect(warnings(verdict)).toContain('stream.wiped');
    expect(factsOf(verdict)).toContain('n3 was wiped');
  }

  await lab.manager.streams.delete('LOST');
  await make('LOST', {}, {}, 1);

  const again = await whyStream('LOST');
  expect(warnings(again)).not.toContain('stream.wiped');
  expect(factsOf(again)).toMatch(/n3 was wiped.* The present LOST was created after that/);
});

test('a reset of the lab is named for a stream that was created after it', async () => {
  await lab.core.call('lab.reset', { confirm: 'reset' });
  await until('the stream is created', async () => {
    const manager = await jetstreamManager(await lab.core.connect(['n1']));
    return manager.streams.add({ name: 'ANEW' });
  });

  expect(factsOf(await whyStream('ANEW'))).toContain('All data of the lab was deleted');
});
