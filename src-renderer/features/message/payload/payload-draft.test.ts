import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { convertDraft, draftBytes, draftOfBytes, draftProblem, draftState } from './payload-draft.ts';

test('any bytes survive being edited as hex and as base64', async () => {
  await fc.assert(
    fc.property(fc.uint8Array({ maxLength: 100 }), (bytes) => {
      const draft = draftOfBytes(bytes);

      expect(draftBytes(draft)).toEqual(bytes);
      expect(draftBytes(convertDraft(draft, 'hex'))).toEqual(bytes);
      expect(draftBytes(convertDraft(draft, 'base64'))).toEqual(bytes);
    }),
  );
});

test('opens bytes as JSON or text if they are valid, otherwise as base64', () => {
  const bytes = (text: string) => new TextEncoder().encode(text);

  expect(draftOfBytes(bytes('{"a":1}'))).toEqual({ form: 'json', text: '{"a":1}' });
  expect(draftOfBytes(bytes('hello'))).toEqual({ form: 'text', text: 'hello' });
  expect(draftOfBytes(Uint8Array.of(255))).toEqual({ form: 'base64', text: '/w==' });
});

test.each<[Parameters<typeof draftProblem>[0], string | null, string]>([
  [{ form: 'json', text: '{"a":1}' }, null, 'Valid JSON'],
  [{ form: 'json', text: '{"a":}' }, 'Line 1, column 6: } is not a valid JSON value.', 'Invalid JSON'],
  [{ form: 'json', text: ' ' }, null, 'Empty'],
  [{ form: 'hex', text: '0a 0G' }, '“G” is not allowed in hexadecimal.', 'Invalid hexadecimal'],
  [{ form: 'hex', text: '0a 0' }, 'The last byte needs a second digit.', 'Invalid hexadecimal'],
  [{ form: 'base64', text: 'YQ==' }, null, 'Valid base64'],
  [{ form: 'base64', text: 'Y' }, 'This is not valid base64.', 'Invalid base64'],
  [{ form: 'text', text: '{' }, null, 'UTF-8'],
])('checks the draft %j', (draft, problem, state) => {
  expect(draftProblem(draft)?.text ?? null).toBe(problem);
  expect(draftState(draft)).toBe(state);
});

test('keeps the text if the bytes cannot be shown in the other form', () => {
  expect(convertDraft({ form: 'hex', text: 'ff' }, 'text')).toEqual({ form: 'text', text: 'ff' });
  expect(convertDraft({ form: 'hex', text: '7b 7d' }, 'json')).toEqual({ form: 'json', text: '{}' });
});
