import { expect, test } from 'vitest';
import { placeOfError, tellingLines } from './telling-lines.ts';

const CRASH = [
  'working',
  'NatsError: TIMEOUT',
  ...Array.from({ length: 10 }, (_, at) => `    at step${at} (file.js:1:1)`),
  "  code: 'TIMEOUT',",
  '  chainedError: undefined',
  '}',
  'Node.js v24.0.0',
];

test('the error at the margin is the reason, and not one of its fields', () => {
  expect(CRASH[placeOfError(CRASH)]).toBe('NatsError: TIMEOUT');
  expect(tellingLines(CRASH, 2)).toEqual(CRASH.slice(1, 3));
});

test('an error after which the program went on is not among its last lines', () => {
  expect(tellingLines([...CRASH, 'retrying', 'connected', 'done'], 2)).toEqual(['connected', 'done']);
});
