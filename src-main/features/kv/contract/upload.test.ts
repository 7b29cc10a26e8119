import { expect, test } from 'vitest';
import type { Host } from '#features/contracts.ts';
import { uploadText } from './upload.ts';

test('no part of a text ends in the middle of a letter', async () => {
  const text = `a${'🚚'.repeat(300_000)}`;
  const parts: string[] = [];
  const call = async (_: string, input: { text: string } | null) => {
    if (input !== null) parts.push(input.text);
    return { upload: 'u' };
  };

  await uploadText({ call } as Pick<Host, 'call'>, text);

  expect(parts.map((part) => part.isWellFormed())).toEqual([true, true]);
  expect(parts.join('') === text).toBe(true);
});
