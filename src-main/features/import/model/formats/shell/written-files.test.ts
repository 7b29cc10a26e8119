import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { gapsOf, read } from '../../testing/read-import.ts';

const VALUES = String.raw`$JS.a $SYS.a a.$KV \$JS.a a\\\\b a$$ a$ $1 a\"b \u00e4 $(true)a`.split(' ');
const FIELDS = ['"subjects":["§"]', '"description":"§"', '"mirror":{"name":"B","external":{"api":"§"}}'];

const script = (document: string): string =>
  `#!/bin/sh\nSYS=erp\ncat > a.json ${document}nats stream add --config a.json`;

test.skipIf(process.platform === 'win32').each([...VALUES, 'a\\\nb'])(
  '%j in a here-document arrives as sh writes it, or is named',
  (value) => {
    const documents = FIELDS.map((field) => `<<EOF\n{"name":"A",${field.split('§').join(value)}}\nEOF\n`);
    const silent = documents.filter((document) => gapsOf(script(document)) === '');

    expect(silent.flatMap((document) => read(script(document)).design.streams)).toEqual(
      silent.map((document): unknown => JSON.parse(String(execFileSync('sh', ['-c', `SYS=erp; cat ${document}`])))),
    );
  },
);

test.each([
  ['EOF', '\\$JS.a'],
  ["'EOF'", '$JS.a'],
])('after <<%s, %s is a subject of NATS', (delimiter, subject) => {
  const text = script(`<<${delimiter}\n{"name":"A","subjects":["${subject}"]}\nEOF\n`);

  expect(read(text).design.streams).toEqual([{ name: 'A', subjects: ['$JS.a'] }]);
  expect(gapsOf(text)).toBe('');
});

test.each(['cd /etc/nats\n', 'docker exec box '])('after %j, the file of --config is assumed', (before) => {
  expect(gapsOf(script(`<<EOF\n{"name":"A","subjects":["a"]}\nEOF\n${before}`))).toContain('finds a.json by its name');
});
