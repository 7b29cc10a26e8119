import { expect, test } from 'vitest';
import { parseHouseRules } from '../house/house-rules.ts';
import { parseDesign } from './parse.ts';

const SPELLINGS = [
  (word: string) => word.toUpperCase(),
  (word: string) => word.replace(/./, (first) => first.toUpperCase()),
];
/** Each word after a § is a choice. */
const DESIGN = `version: 1
name: File
placeholders: [{ name: a, type: §enum, values: [File] }]
subjects: [{ subject: a.File, kind: §event, keep: §forever, durability: §loss-critical }]
streams:
  - { name: File, storage: §file, retention: §workqueue, environments: { prod: { discard: §new } } }
consumers: [{ stream: File, durable_name: All, ack_policy: §explicit, deliver_policy: §last_per_subject }]
`;
const spelled = (text: string, spell: (word: string) => string) =>
  text.replaceAll(/§([\w-]+)/g, (_, word: string) => spell(word));

test.each(SPELLINGS)('the choices of a design can have any letter case, and its names keep theirs (%#)', (spell) => {
  const { design, problems } = parseDesign(spelled(DESIGN, spell));

  expect(problems).toEqual([]);
  expect(design).toEqual(parseDesign(spelled(DESIGN, String)).design);
  expect(design?.consumers).toMatchObject([{ stream: 'File', durable_name: 'All' }]);
});

test.each(SPELLINGS)('the choices of the rules can have any letter case (%#)', (spell) => {
  expect(parseHouseRules(spelled('severity: §warning', spell)).rules).toMatchObject({ severity: 'warning' });
});

test('a word that is no choice in any letter case stays a problem', () => {
  expect(parseDesign('subjects: [{ subject: a, kind: Evnet }]').problems).toMatchObject([{ path: 'subjects.0.kind' }]);
});

test('the name of a letter case must be exact', () => {
  expect(parseHouseRules('case: SNAKE_CASE').rules).toBeNull();
});
