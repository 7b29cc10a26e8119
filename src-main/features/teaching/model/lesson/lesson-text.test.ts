import { expect, test } from 'vitest';
import { parseLessonText, valuesIn } from './lesson-text.ts';

test('parses paragraphs, lists, bold text, code and values', () => {
  const blocks = parseLessonText('One **bold**\nline.\n\n- a `b.>`\n  goes on\n- {{gap}}\n\n1. first\n2. second');

  expect(blocks).toEqual([
    { kind: 'paragraph', parts: [text('One '), { kind: 'bold', text: 'bold' }, text(' line.')] },
    {
      kind: 'list',
      ordered: false,
      items: [[text('a '), { kind: 'code', text: 'b.>' }, text(' goes on')], [{ kind: 'value', name: 'gap' }]],
    },
    { kind: 'list', ordered: true, items: [[text('first')], [text('second')]] },
  ]);
  expect(valuesIn('{{a}} and\n\n- {{b}}')).toEqual(['a', 'b']);
});

test.each(['<b>x</b>', '[link](javascript:alert(1))', '**open', '`open', '{{Not A Name}}', '![x](y)', '# no heading'])(
  '%s is plain text',
  (written) => {
    expect(parseLessonText(written)).toEqual([{ kind: 'paragraph', parts: [text(written)] }]);
  },
);

test('wildcards and underscores are no emphasis, and a table has its cells', () => {
  const written = 'orders.*.eu.* and __all__ or _INBOX.a_ > b';
  const [paragraph, table] = parseLessonText(`${written}\n\n| a | b |\n|---|---|\n| `.concat('`c` | {{d}} |'));

  expect(
    paragraph?.kind === 'paragraph' && paragraph.parts.map((part) => part.kind === 'text' && part.text).join(''),
  ).toBe(written);
  expect(table).toEqual({
    kind: 'table',
    rows: [
      [[text('a')], [text('b')]],
      [[{ kind: 'code', text: 'c' }], [{ kind: 'value', name: 'd' }]],
    ],
  });
});

function text(words: string) {
  return { kind: 'text', text: words };
}
