import { expect, test } from 'vitest';
import { MOCK_HEADER, whoAnswered } from './who-answered.ts';

const REPLY = { at: 'replied', tookMs: 1, subject: 'a', payload: '', error: null, others: 1 } as const;

test('the ack of a stream is not called a real service', () => {
  expect(whoAnswered({ ...REPLY, headers: [[MOCK_HEADER, 'pay']], otherHeaders: [[]], otherAcks: 1 })).toBe(
    'The mock pay answered first, and that answer counts. Then came 1 stream ack.',
  );
  expect(whoAnswered({ ...REPLY, headers: [], ackOf: 'PAY', otherHeaders: [[]] })).toBe(
    'The stream PAY answered first, and that answer counts. Then came 1 real answer.',
  );
});

test('several answers are not called several services or mocks', () => {
  const mock: [string, string][] = [[MOCK_HEADER, 'pay']];
  expect(whoAnswered({ ...REPLY, headers: [], others: 4, otherHeaders: [[], [], mock, mock] })).toContain(
    'Then came 2 answers of the mock pay and 2 real answers.',
  );
});
