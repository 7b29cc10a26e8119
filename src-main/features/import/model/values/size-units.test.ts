import { expect, test } from 'vitest';
import { EXPORTS } from '#features/design/model/export/index.ts';
import { gapsOf, read } from '../testing/read-import.ts';

const streams = (sizes: string[], more: string): string =>
  `streams:\n${sizes.map((size, at) => `  - { name: S${at}, subjects: [s${at}.>], ${more}max_bytes: ${size} }\n`).join('')}`;
const FORMS: Record<string, (...sizes: string[]) => string> = {
  'YAML of a project': (...sizes) => streams(sizes, 'replicas: 3, '),
  'blocks of a page': (...sizes) =>
    `# Streams\n\n${sizes.map((size, at) => `\`\`\`yaml\n${streams([size], 'replicas: 3, ').replace('S0', `S${at}`)}\`\`\`\n`).join('\n')}`,
  'a table of streams': (...sizes) =>
    `| Stream | Subjects | Max bytes |\n|---|---|---|\n${sizes.map((size, at) => `| S${at} | s${at}.> | ${size} |\n`).join('')}`,
  'sections of a page': (...sizes) =>
    sizes.map((size, at) => `## Stream: S${at}\n\n- Subjects: \`shop${at}.>\`\n- Max bytes: ${size}\n`).join('\n'),
  'JSON configurations': (...sizes) =>
    JSON.stringify(sizes.map((size, at) => ({ name: `S${at}`, subjects: [`s${at}.>`], max_bytes: size }))),
};
const readings = (text: string): string[] => gapsOf(text).match(/(?<=^Assumed.*binary\. Jetlab reads ).*bytes/gm) ?? [];

test.each(Object.entries(FORMS))('%s: each unit with two meanings is named once', (_, write) => {
  const text = write('10GB', '2gb', '10G', '1GiB');

  expect(read(text).design.streams.map((stream) => stream['max_bytes'])).toEqual([1e10, 2e9, 10 * 2 ** 30, 2 ** 30]);
  expect(readings(text)).toEqual(['10GB as 10,000,000,000 bytes', '10G as 10,737,418,240 bytes']);
});

test('a table of subjects names the unit of a cell and of a title', () => {
  expect(readings('subject,size\na.b,2 KB\na.c,3 KB\na.d,1 MiB\n')).toEqual(['2 KB as 2,000 bytes']);
  expect(readings('subject,size (KB)\na.b,2\n')).toEqual(['2 KB as 2,000 bytes']);
});

test('a file counts as a design, which defines its units, only with a version', () => {
  expect(readings(streams(['10GB'], ''))).toEqual(['10GB as 10,000,000,000 bytes']);
  expect(readings(`version: 1\nname: shop\n${streams(['10GB'], '')}`)).toEqual([]);
});

test.each(['markdown', 'asyncapi', 'nats-cli', 'nack', 'terraform'] as const)('the export %s needs no remark', (to) => {
  const { design } = read(streams(['10GB'], 'replicas: 3, '));

  expect(readings(EXPORTS[to].text({ ...design, subjects: [{ subject: 's0.a', size: 2_000 }] }))).toEqual([]);
});
