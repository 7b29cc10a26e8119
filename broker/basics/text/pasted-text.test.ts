import { expect, test } from 'vitest';
import { pastedYaml, withoutFence } from './pasted-text.ts';

test('takes away a code fence around a whole text, and no other one', () => {
  expect(withoutFence('```yaml\na: 1\n```\n')).toBe('\na: 1\n\n');
  expect(withoutFence('a\n```\nb\n```\n')).toBe('a\n```\nb\n```\n');
});

test('replaces no-break spaces of the syntax, and keeps those of values', () => {
  expect(pastedYaml('a:\n\u00a0\u00a0b:\u00a0x\u00a0y\n- c:\u00a0')).toBe('a:\n  b: x\u00a0y\n- c: ');
});
