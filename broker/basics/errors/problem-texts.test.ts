import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { z } from 'zod';
import './problem-texts.ts';

const names = Array.from({ length: 20 }, (_, n) => `node.${n}`);
const Sample = z.strictObject({
  age: z.number().min(1).optional(),
  kind: z.enum(['pull', 'push']).optional(),
  name: z.string().min(1).optional(),
  reading: z.enum([...names, 'load.gap', 'load.gapNow']).optional(),
  act: z
    .discriminatedUnion('do', [z.object({ do: z.literal('kill') }), z.object({ do: z.literal('stop') })])
    .optional(),
});

test.each([
  [{ age: '24h' }, 'it must be a number, not "24h"'],
  [{ age: 0 }, 'it must be at least 1'],
  [{ kind: 'pul' }, 'it must be pull or push, not "pul"'],
  [{ name: '' }, 'it must have at least 1 character'],
  [{ name: 1234 }, 'it must be text, not a number'],
  [{ reading: 'load.gaps' }, 'it must be a known name such as load.gap or load.gapNow, not "load.gaps"'],
  [{ act: { do: 'burn' } }, 'it must be kill or stop, not "burn"'],
  [{ act: {} }, 'it is missing, and must be kill or stop'],
  [{ ages: 1 }, 'the field ages does not exist here'],
])('explains what is wrong with %j: %s', (value, text) => {
  expect(Sample.safeParse(value).error?.issues[0]?.message).toBe(text);
});

test('what shows the problems of a value loads these texts', () => {
  const root = join(import.meta.dirname, '../../..');
  const files = globSync('{broker,src-main,src-renderer}/**/*.{ts,tsx}', { cwd: root });
  const without = files.filter((file) => {
    const text = readFileSync(join(root, file), 'utf8');
    return (
      !file.includes('.test.') && /error\??\.issues|: z\.ZodError/.test(text) && !text.includes('problem-texts.ts')
    );
  });

  expect(files.length).toBeGreaterThan(1_000);
  expect(without).toEqual([]);
});
