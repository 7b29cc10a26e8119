import { expect, test } from 'vitest';
import { LineCounter, parseDocument, type Document } from 'yaml';
import { parseYaml, parseYamlInSteps } from './parse-yaml.ts';

const TEXTS = [
  '',
  '# only a comment',
  'a: &x [1, 2]\nb: *x\n',
  'a: |\n  text\n',
  'a: [1\nb: 2',
  'a\n---\nb\n---\nc',
  '%YAML 1.1\n---\na: yes',
];

test.for(TEXTS)('reads %j as the YAML library does', (text) => {
  const read = (parse: (text: string, options: { lineCounter: LineCounter }) => Document) => {
    const lineCounter = new LineCounter();
    const document = parse(text, { lineCounter });
    return [document.toJS(), document.errors.map(({ code, pos }) => [code, pos]), lineCounter.lineStarts];
  };

  expect(read(parseYaml)).toEqual(read(parseDocument));
});

test('a long text can be paused at every line', () => {
  expect([...parseYamlInSteps('- item\n'.repeat(100), {})].length).toBeGreaterThan(100);
});
