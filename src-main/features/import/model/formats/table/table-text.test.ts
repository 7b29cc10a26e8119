import { expect, test } from 'vitest';
import { markdownTables } from './table-text.ts';

test.each([
  ['_billing_, **ship**, *mail*', 'billing, ship, mail'],
  [String.raw`order\_svc.\*.\>`, 'order_svc.*.>'],
  ['_INBOX_', '_INBOX_'],
  ['<code>a.&gt;</code>', '`a.>`'],
  ['*.a.*', '*.a.*'],
  ['__consumer_offsets', '__consumer_offsets'],
  ['`_a_, b\\_c`', '`_a_, b\\_c`'],
])('the Markdown cell %s is read as %s', (written, cell) => {
  expect(markdownTables(`| A |\n|-|\n| ${written} |`)[0]?.rows[0]?.cells).toEqual([cell]);
});
