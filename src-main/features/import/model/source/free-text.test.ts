import { expect, test } from 'vitest';
import { gapsOf, read } from '../testing/read-import.ts';

const table = (...rows: string[]): string =>
  ['| Subject | Subscribers | Retention |', '|---|---|---|', ...rows.map((row) => `| ${row} |`)].join('\n');
const subjectsOf = (text: string): string[] => read(text).design.subjects.map(({ subject }) => subject);

test('a line break separates services', () => {
  const text = table('a.b | billing<br>mail<br/>ledger (queue work) | 1d');

  expect(read(text).design.subjects[0]?.subscribers).toEqual(['billing', 'mail', { name: 'ledger', queue: 'work' }]);
  expect(gapsOf(text)).toBe('');
});

test.each(['billing/mail', 'billing + mail', 'billing → mail', 'all except mail', '`a` `b`', '*a', 'ditto', '"'])(
  'the subscribers %j are not taken in silence',
  (cell) => {
    expect(gapsOf(table(`a.b | ${cell} | 1d`))).toContain('line 3');
  },
);

test.each(['a.b†', 'a.b?', 'a.b (old)', '<kbd>a.b</kbd>', '`a.c` or ab.d', 'a.b.'])(
  'the subject %j is not taken in silence',
  (cell) => {
    expect(gapsOf(table(`${cell} | mail | 1d`))).toContain('line 3');
  },
);

test('an empty cell under a filled one is named', () => {
  expect(gapsOf(table('a.b | mail | 1d', 'a.c | mail | '))).toMatch(/line 4: .*not the one above: Retention/);
  expect(gapsOf(table('a.b | mail | 1d', 'a.c | mail | -'))).toBe('');
});

test('a retention of 0 is left out', () => {
  expect(read(table('a.b | mail | 0 days')).design.subjects[0]).not.toHaveProperty('keep');
});

test('what is commented out or struck through is left out', () => {
  const rows = `${table('a.b | x | 1d', '~~`a.old`~~ | x | 1d')}\n<!-- | a.gone | x | 1d | -->\n| a.c | x | 1d |`;
  const text = `${rows}\n\n<!--\n\`\`\`sh\nnats stream add OLD --subjects old\n\`\`\`\n-->\n`;

  expect(subjectsOf(text)).toEqual(['a.b', 'a.c']);
  expect(gapsOf(text)).toMatch(/line 4: .*struck through[^]*line 5: .*comment[^]*line 8: .*comment/);
});

test('a colon after a name in a list begins its purpose', () => {
  expect(read('a.b\na.c: It is paid\na.d').design.subjects[1]).toEqual({ subject: 'a.c', purpose: 'It is paid' });
});

test.each(['users\n├── new\n└── login / logout', 'users.new\nusers.old\nusers.login users.logout'])(
  'a second name is no purpose: %j',
  (text) => {
    expect(read(text).design.subjects.filter(({ purpose }) => purpose !== undefined)).toEqual([]);
    expect(gapsOf(text)).toMatch(/line 3: .*logout/);
  },
);

test('a setting with two choices is left out', () => {
  expect(gapsOf('| Stream | Subjects | Storage |\n|---|---|---|\n| A | a.b | file or memory |')).toContain('file or');
});

test('source code has no subjects in docstrings and in the titles of mails', () => {
  const text = '"""Example:\n  SUBJECT_X = "only.example"\n"""\nSUBJECT_A = "a.b"\nEMAIL_SUBJECT = "Welcome"\n';

  expect(subjectsOf(text)).toEqual(['a.b']);
});

test('a constant inside a subject is named', () => {
  expect(gapsOf('const root = "a.v1"\nconst SubjectPaid = `${root}.paid`\n')).toMatch(/Assumed, line 2: \$\{root\}/);
});

test('a cell with two bold words keeps the marks of both', () => {
  expect(read('| Subject | Purpose |\n|-|-|\n| a.b | **a** or **b** |').design.subjects).toMatchObject([
    { purpose: '**a** or **b**' },
  ]);
});
