import { expect, test } from 'vitest';
import type { Style } from '#cli/format/style.ts';
import { totalLine } from './format.ts';

test('both counts of a long run have their thousands marked', () => {
  const sent = { file: 'a.yaml', outcome: { name: 'a', at: 0, tookMs: 1, steps: [], isMet: false } };
  const all = Array.from({ length: 1_190 }, () => sent);

  expect(totalLine(all, { bad: (text: string) => text } as Style)).toContain('1,190 of 1,190 requests');
});
