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
