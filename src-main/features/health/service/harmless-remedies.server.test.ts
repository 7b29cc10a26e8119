import { Kvm } from '@nats-io/kv';
import { expect, test } from 'vitest';
import type { Verdict } from '#features/diagnosis/model/finding.ts';
import { commands, troubleLab } from './testing/trouble-lab.ts';

/* Checks that a remedy which can lose a message is left out, or names that risk. */
const { lab, make, whyStream, whyConsumer } = troubleLab();

const remedies = ({ findings }: Verdict): string =>
  findings.flatMap(({ ways }) => ways.map(({ text }) => text)).join('\n');

test.for([
  ['all', false, 'also acks earlier messages'],
  ['explicit', true, 'out of order'],
] as const)('a full consumer with ack_policy %s', async ([policy, isRaised, risk]) => {
  const consumer = await make(policy, {}, { ack_policy: policy, max_ack_pending: 1 }, 4);
  await consumer.next();
  const pulling = await consumer.consume({ callback: () => undefined });

  const verdict = await whyConsumer(policy).finally(() => pulling.stop());

  expect(commands(verdict).join().includes('max_ack_pending')).toBe(isRaised);
  expect(remedies(verdict)).toContain(risk);
});

test.for([
  ['PLAIN', {}, true],
  ['NO_ACKS', { ack_policy: 'none' }, false],
  ['ONCE', { max_deliver: 1 }, false],
] as const)('a pull by hand is offered only if the message comes again: %s', async ([name, config, isOffered]) => {
  await make(name, { retention: 'interest' }, config, 3);

  expect(remedies(await whyConsumer(name)).includes('Pull a message yourself')).toBe(isOffered);
});

test('the removal of markers names what a reader that is behind would miss', async () => {
  await (await new Kvm(lab.js).create('marked')).delete('a');

  expect(remedies(await whyStream('marked'))).toContain('keeps the deleted key');
});
