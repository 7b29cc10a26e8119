import { expect, test } from 'vitest';
import { importDesign } from '../../index.ts';
import { gapsOf } from '../../testing/read-import.ts';

const ADD = 'nats stream add A --subjects a --defaults';

test.each(['envsubst <t.json >"./c.json"', 'F=c.json; envsubst <t.json >"$F"', 'curl -o c.json "$URL"'])(
  'a configuration is not taken from a file that the script replaces: %s',
  (replace) => {
    const script = `${ADD}\ncat > c.json <<EOF\n{"name":"OLD"}\nEOF\n${replace}\nnats stream add --config c.json`;

    expect(gapsOf(script)).toContain('may change');
  },
);

test('files of one name in two folders are two files', () => {
  const write = (name: string) => `cat > ${name}/c.json <<EOF\n{"name":"${name}"}\nEOF\n`;
  const script = `${write('A')}${write('B')}nats stream add --config A/c.json\nnats stream add --config ./B/c.json`;

  expect(importDesign(script, 'x').imported?.design.streams).toMatchObject([{ name: 'A' }, { name: 'B' }]);
});

test.each([360e6, 604.8e6, 500e6, 90.5e9])('the max_age %d of a file is named', (age) => {
  const script = `cat > c.json <<EOF\n{"name":"A","max_age":${age}}\nEOF\nnats stream add --config c.json`;

  expect(gapsOf(script)).toContain('max_age');
});
