import { expect, test } from 'vitest';
import { gapsOf, read } from '../../testing/read-import.ts';

const page = (subjects: string, filter: string, acks = 'explicit') => `| Stream | Subjects |
|---|---|
| EV | ${subjects} |

| Consumer | Stream | Filter | Ack policy |
|---|---|---|---|
| audit | EV | ${filter} | ${acks} |
`;

test('the ack policy none is no empty cell', () => {
  const text = page('`ev.>`', '`ev.a`, `ev.b`', 'None');

  expect(read(text).design.consumers).toMatchObject([{ ack_policy: 'none', filter_subjects: ['ev.a', 'ev.b'] }]);
  expect(gapsOf(text)).toBe('');
});

test.each(['ev.{created,paid}', 'ev.{id}'])('the wildcard for %s is assumed, in a stream and in a filter', (name) => {
  const gaps = gapsOf(page(`\`${name}\``, `\`${name}\``));

  for (const line of [3, 7]) expect(gaps).toContain(`line ${line}: Jetlab takes ev.* in place of ${name}`);
});

test('the words beside a filter are no filters in silence', () => {
  const text = page('`ev.>`', '`ev.>` except `ev.x`');

  expect(JSON.stringify(read(text).design.consumers)).not.toMatch(/except|ev\.x/);
  expect(gapsOf(text)).toContain('line 7: ev.x');
  expect(gapsOf(page('ev.>', 'ev.> except ev.x'))).toContain('each word of');
});

test.each(['Queue,Team', 'Payments,-'])('the row %s can be a title', (row) => {
  expect(gapsOf(`Subject,Owner\na.b,shop\n${row}\na.c,shop\n`)).toContain('Assumed, line 3');
});

test('a mapping keeps the weights of destinations that are not written as code', () => {
  const { mappings } = read('| From | To |\n|---|---|\n| a.b | a.c 80%, a.d 20% |\n').design;

  expect(mappings[0]?.to).toEqual([
    { subject: 'a.c', weight: 80 },
    { subject: 'a.d', weight: 20 },
  ]);
});
