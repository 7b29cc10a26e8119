import { expect, test } from 'vitest';
import { pickCases } from '#broker/testing/case-count.ts';
import { importDesign } from '../index.ts';
import { accountOf, hasGaps } from './account.ts';

const LINES = [
  'zz',
  'zz.yy',
  '## zz.yy',
  '## Zz yy',
  '- zz.yy',
  '- zz',
  'zz:',
  'Zz yy:',
  'zz: yy',
  '> zz.yy',
  '| zz.yy |',
  '[zz]',
  '(zz.yy)',
  '; zz.yy',
  '`zz.yy`',
  '```zz',
  'Zz is yy.',
  '.zz',
  '-- zz.yy',
  ',zz',
  '├── zz',
];

test.each([
  'a.b\na.c',
  '# Subjects\n\n- a.b\n- a.c',
  'Subjects:\n- a.b\n- a.c',
  'subjects:\n  - a.b\n  - a.c',
  '# Subjects\n* `a.b` - one\n* `a.c` - two',
  '- a\n  - b\n  - c',
  'a\n  b\n  c',
  'a\n├── b\n└── c',
  'Subject\na.b\na.c',
  'Subject,Owner\na.b,x\na.c,y',
  '| Subject | Owner |\n|---|---|\n| a.b | x |',
  'Stream,Subjects\nA,a.b\nB,a.c',
])('a line that is inserted into %j is taken, or the account has a gap', (text) => {
  const lines = text.split('\n');
  const texts = [...lines.keys(), lines.length].flatMap((at) =>
    LINES.flatMap((line) => [line, `  ${line}`]).map((line) => lines.toSpliced(at, 0, line).join('\n')),
  );
  const silent = pickCases(texts).filter((changed) => {
    const { imported } = importDesign(changed, 'subjects');
    return imported !== null && !/zz/i.test(JSON.stringify(imported.design)) && !hasGaps(accountOf(imported));
  });

  expect(silent.map((one) => JSON.stringify(one))).toEqual([]);
});
