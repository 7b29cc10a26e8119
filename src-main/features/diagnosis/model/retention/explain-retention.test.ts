import { expect, test } from 'vitest';
import { explainRetention } from './explain-retention.ts';

test('a delete or a purge ends a message of a mirror', () => {
  const { ends } = explainRetention({
    config: { name: 'COPY', mirror: { name: 'ORDERS' } },
    state: { messages: 1, bytes: 40 },
    message: { seq: 1, subject: 'orders', at: 0, headers: {} },
    older: 0,
    onSubject: null,
    readers: [],
    unanswered: null,
    now: 0,
  });

  expect(ends.map(({ by }) => by)).toEqual(['delete', 'purge']);
});
