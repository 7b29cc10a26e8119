import { expect, test } from 'vitest';
import { gapsOf } from '../../testing/read-import.ts';

const gapsWith = (value: string): string => gapsOf(`const SUBJECT_A = "x.y";\nconst SUBJECT_B = ${value};\n`);

test.each([
  'withTenant("a.b")',
  'concat!(ROOT, "a.b")',
  'os.getenv("X", "a.b")',
  'given || "a.b"',
  'isNew ? "a.b" : other',
  'ROOT "a.b"',
  '"a.b" TAIL',
  '("a.b"\n  ".c")',
])('the subject in %s is assumed', (value) => {
  expect(gapsWith(value)).toContain('Assumed, line 2: a.b is in an expression');
});

test.each(['"a.b"', '"a.b" as const', '["a.b", "a.c"]', 'List.of("a.b", "a.c")'])('%s is plain', (value) => {
  expect(gapsWith(value)).not.toContain('expression');
});
