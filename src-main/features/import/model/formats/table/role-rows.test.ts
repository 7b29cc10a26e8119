import { expect, test } from 'vitest';
import { gapsOf, read } from '../../testing/read-import.ts';

const tableWith = (cell: string) => `| Role | Publish |\n|---|---|\n| web | ${cell} |\n`;

test('a table of roles allows nothing that it denies, and names what it does not say', () => {
  const text = [
    '| Role | Publish | Subscribe |',
    '|---|---|---|',
    '| web | `orders.>`, `!orders.delete`, deny `orders.purge` | `_INBOX.>` |',
    '| | `pay.>` | |',
    '| viewer | | `orders.>` |',
  ].join('\n');

  expect(read(text).design.roles).toEqual([
    {
      name: 'web',
      publish: { allow: ['orders.>'], deny: ['orders.delete', 'orders.purge'] },
      subscribe: { allow: ['_INBOX.>'] },
    },
    { name: 'viewer', subscribe: { allow: ['orders.>'] } },
  ]);
  expect(gapsOf(text)).toContain('line 4: pay.>. The row names no role');
  expect(gapsOf(text)).toContain('line 5: Publish of viewer has no subject');
});

test.each(['`a.>`, never `a.x`', '`a.x` (forbidden)', 'everything but `a.x`', 'none', 'a.x'])(
  'a role that publishes %j is left out',
  (cell) => {
    expect(read(tableWith(cell)).design.roles).toEqual([]);
    expect(gapsOf(tableWith(cell))).toContain('Left out, line 3: role web');
  },
);

test('a word that denies holds until one that allows', () => {
  const text = tableWith('`a.>` except `a.x` and `a.y`; allow `b`');

  expect(read(text).design.roles[0]?.publish).toEqual({ allow: ['a.>', 'b'], deny: ['a.x', 'a.y'] });
  expect(gapsOf(text)).toContain('Assumed, line 3: Publish of web denies a.y');
});
