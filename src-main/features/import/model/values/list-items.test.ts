import { expect, test } from 'vitest';
import { pickCases } from '#broker/testing/case-count.ts';
import { importDesign } from '../index.ts';
import { accountOf, hasGaps } from '../remarks/account.ts';
import { gapsOf, read } from '../testing/read-import.ts';

const PAGES = [
  'Subjects:\n- a.first\n§',
  '# Subjects\n\n- a.first\n§',
  '# Subjects\n\n- `a.first` - one\n§',
  'Subjects:\naa\n  first\n  second\n§',
];
const NAMES = [
  'ord.eu',
  'ord.eu*',
  'ord.*',
  '*.ord.eu',
  'ord.*.*',
  'ord.>',
  '_ord.eu_x',
  'ord.eu_',
  'ord.{id}',
  '$ord.eu',
];
const MARKS = ['§', '`§`', '**§**', '**`§`**'];
const JOINTS = [' -> §', ' => §', ' → §', ' (§)', ', §', ' / §', ': §', ' - §', ' or §', ' <- §', ' | §', ' §'];
const put = (form: string, text: string): string => form.split('§').join(text);

/** Whether an import has exactly these subjects beside those of its page, or says that it has a gap. */
function isHonest(page: string, item: string, subjects: string[]): boolean {
  const { imported } = importDesign(put(page, `- ${item}\n`), 'file');
  if (imported === null || hasGaps(accountOf(imported))) return true;
  const own = imported.design.subjects.map(({ subject }) => subject).filter((one) => !/first|second/.test(one));
  return own.join() === subjects.join();
}

test.each(PAGES)('an item of %j keeps each sign of its name, and a second name is not lost', (page) => {
  const items = MARKS.flatMap((mark) => [
    ...NAMES.flatMap((name) => ['', ' - the orders'].map((words) => [put(mark, name) + words, name])),
    ...JOINTS.flatMap((joint) =>
      MARKS.map((other) => [put(mark, 'ord.in') + put(joint, put(other, 'ord.out')), 'ord.in', 'ord.out']),
    ),
  ]);

  expect(gapsOf(put(page, ''))).toBe('');
  expect(
    pickCases(items)
      .filter(([item = '', ...subjects]) => !isHonest(page, item, subjects))
      .map(([item]) => item),
  ).toEqual([]);
});

test('a page with sentences has its items with wildcards', () => {
  const { subjects } = read('# Subjects\n\nThese are ours.\n\n- a.b\n- ord.*\n- *.pay.done - paid\n').design;

  expect(subjects.map(({ subject }) => subject)).toEqual(['a.b', 'ord.*', '*.pay.done']);
});

test.each(['Total', 'subtotal', 'AVERAGE', 'Zwischensumme'])('a row %s is named at any place of a table', (label) => {
  for (const at of [0, 1, 2]) {
    const rows = ['orders,5', 'payments,7'].toSpliced(at, 0, `${label},12`);

    expect(gapsOf(['Topic,Messages per second', ...rows].join('\n'))).toContain(label);
  }
});

test.each(['> 5/s', '-1 means none', '**bold** text'])('the purpose %j keeps its first sign on a page', (purpose) => {
  expect(read(`# Subjects\n\n- \`a.b\` - ${purpose}\n- a.c - ${purpose}\n`).design.subjects).toMatchObject([
    { purpose },
    { purpose },
  ]);
});

test.each(['*', '_old', '-v2', '[.eu]'])('%s right after a name in code makes that name an assumption', (end) => {
  expect(gapsOf(`# Subjects\n\n- \`a.b\`${end}\n`)).toContain('line 3');
});

test.each(['a.b   §\na.c', 'a.b\t§\na.c', 'a\n  b - §\n  c'])('a purpose in %j keeps its first sign', (list) => {
  for (const purpose of ['> 5 items', '-1 means none'])
    expect(read(`Subjects:\n${put(list, purpose)}\n`).design.subjects[0]).toEqual({ subject: 'a.b', purpose });
});
