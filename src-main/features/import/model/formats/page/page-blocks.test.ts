import { expect, test } from 'vitest';
import { gapsOf, read } from '../../testing/read-import.ts';

const block = (text: string) => `\`\`\`\n${text}\n\`\`\`\n`;

test.each([
  ['{"name":"A","subjects":["a"],"max_msgs":5,"max_msgs":6}', '"max_msgs" is set more than once'],
  [
    'streams: [{ name: A, subjects: [a], replicas: 3, description: !env FOO }]',
    'Jetlab cannot work out what !env FOO is',
  ],
])('a code block gets the remarks of a file: %s', (text, remark) => {
  expect(gapsOf(`# Streams\n${block(text)}`)).toContain(`line 3: ${remark}`);
});

test.each(['```nats stream ls```', '````md\n```sh\n````', '~~~\n```\n~~~'])('the block after %j is read', (between) => {
  const page = `${block('nats stream add A --subjects a')}${between}\n${block('nats stream add B --subjects b')}`;

  expect(read(page).design.streams.map(({ name }) => name)).toEqual(['A', 'B']);
});

const ADD_PAID = 'nats stream add A --subjects orders.paid --defaults';
const REPORT =
  '╭─────────────────╮\n│     Streams     │\n├──────┬──────────┤\n│ Name │ Messages │\n├──────┼──────────┤\n│ A    │ 0        │\n╰──────┴──────────╯';

test.each([
  ['beside a report', `# Setup\n\n~~~\n${ADD_PAID}\n~~~\n\n~~~\n${REPORT}\n~~~`],
  ['of a terminal session', `$ ${ADD_PAID}\n$ nats stream ls\n${REPORT}`],
  ['in a block quote', `# Setup\n\n> ~~~sh\n> ${ADD_PAID}\n> ~~~`],
  ['in the form of a design', '# Setup\n\n```yaml\nstreams:\n  - { name: A, subjects: [orders.paid] }\n```'],
])('a stream %s is taken', (_, page) => {
  expect(read(page).design.streams).toMatchObject([{ name: 'A', subjects: ['orders.paid'] }]);
});

test.each([
  ['subject', 'orders.paid', ADD_PAID],
  ['role', 'pump', 'user pump\ntopic read a/b'],
  ['subject', 'a.b', 'mappings { a.b: c.d }'],
])('the %s %s has its line in the code block, not in the text above', (is, became, code) => {
  const { lines } = read(`# About ${became} now\n\nWe use ${became} here.\n\n~~~\n${code}\n~~~`);

  expect(lines.filter((entry) => entry.is === is && entry.became === became)).toMatchObject([{ line: 6 }]);
});

const PARAGRAPHS = ['# Shop', 'The shop.', 'It sells.', '## Subjects', '| Subject |\n|---|\n| a.b |', 'The end.'];

test.each(PARAGRAPHS.map((_, at) => at + 1))('an unread code block after paragraph %i is named', (at) => {
  const page = PARAGRAPHS.toSpliced(at, 0, block('a.lost -> billing')).join('\n\n');
  const line = page.split('\n').indexOf('a.lost -> billing') + 1;

  const ranges = [...gapsOf(page).matchAll(/(\d+)–(\d+)/g)];

  expect(ranges.some(([, from, to]) => Number(from) <= line && line <= Number(to))).toBe(true);
  expect(read(page).design.description ?? '').not.toMatch(/\n{3}|\n$/);
});

test('a configuration in a code block without a language is not read as commands too', () => {
  const page = '```\nmappings { a: b }\n```\n\n```\nnats kv add A\n```\n';

  expect(read(page).design.mappings).toHaveLength(1);
  expect(gapsOf(page)).toBe('');
});
