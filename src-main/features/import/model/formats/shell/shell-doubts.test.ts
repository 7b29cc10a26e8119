import { expect, test } from 'vitest';
import { gapsOf } from '../../testing/read-import.ts';

const [A, B] = ['nats stream add A --subjects a', 'nats stream add B --subjects b'];
const service = (fields: string): string => `services:\n  init: {${fields}}\n`;

test.each([
  ['may not run', `nats stream info A && ${B} --source A`, `nats stream info B || ${B}`],
  ['other servers', `docker exec -it a ${A}\ndocker exec b ${B}`, `docker exec -it a ${A}\ndocker exec a ${B}`],
  [
    'other brokers',
    'rpk topic create a --brokers x\nrpk topic create b --brokers y',
    'rpk topic create a --brokers x\nrpk topic create b --brokers x',
  ],
  ['whether and when', 'log kafka-topics --create --topic a', 'docker exec k kafka-topics --create --topic a'],
  ['With ssh', `ssh host ${A}'.>'`, `ssh host ${A}`],
  ['after -c', `sh -c ${A}`, `sh -c '${A}' 2>&1`],
  ['after -c', `sh -c "${A} --description "a b""`, `sh -c "${A} --description 'a b'"`],
  ['after -c', service(`command: [sh, -c, ${A}, ${B}]`), service(`command: [sh, -c, ${A}; ${B}]`)],
  ['after -c', service(`entrypoint: [sh, -c], command: ${A}`), service(`entrypoint: [sh, -c], command: [${A}]`)],
])('the account says “%s” for %s', (remark, doubtful, certain) => {
  expect(gapsOf(doubtful)).toContain(remark);
  expect(gapsOf(certain)).toBe('');
});
