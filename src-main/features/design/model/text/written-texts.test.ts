import { expect, test } from 'vitest';
import { parseDesign } from './parse.ts';

test('a design keeps texts that look like numbers as they are written', () => {
  const { design, problems } = parseDesign(`name: 1.10
subjects:
  - { subject: 2.50, rate: 1.50 }
streams:
  - name: 007
    subjects: [2.50]
    metadata: { version: 1.10, id: 1234567890123456789 }
  - { name: COPY, description: 1.10, mirror: { name: 007, opt_start_seq: 10 }, placement: { tags: [01] } }
`);

  expect(problems).toEqual([]);
  expect(design).toMatchObject({
    name: '1.10',
    subjects: [{ subject: '2.50', rate: 1.5 }],
    streams: [
      { name: '007', subjects: ['2.50'], metadata: { version: '1.10', id: '1234567890123456789' } },
      { description: '1.10', mirror: { name: '007', opt_start_seq: 10 }, placement: { tags: ['01'] } },
    ],
  });
});

test('a subscriber keeps the digits of its name and its queue group', () => {
  const { design } = parseDesign('subjects: [{ subject: a, subscribers: [007, { name: 1.10, queue: 01 }] }]');

  expect(design?.subjects[0]?.subscribers).toEqual(['007', { name: '1.10', queue: '01' }]);
});

test.each(['max_msgs: 1,000', 'max_bytes: 1,5GB'])('%s between braces is named', (field) => {
  expect(parseDesign(`streams: [{ name: A, ${field} }]`).problems).toMatchObject([
    { text: expect.stringContaining('comma') },
  ]);
});

test.each(['constructor', '__proto__'])('a field named %s can have a comment', (name) => {
  expect(parseDesign(`name: shop\n${name}: x # why\n`).design?.name).toBe('shop');
});
