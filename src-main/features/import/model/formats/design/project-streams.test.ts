import { expect, test } from 'vitest';
import { read } from '../../testing/read-import.ts';

const imported = (stream: object, others: object) =>
  read(JSON.stringify({ streams: [{ name: 'A', subjects: ['a.>'], ...stream }], ...others }));

test('a key gives its unit to a number', () => {
  const consumers = [{ name: 'c', stream: 'A', ackWaitMs: 500 }];

  expect(imported({ retention_days: 1 }, {}).design.streams).toMatchObject([{ max_age: 86_400e9 }]);
  expect(imported({}, { consumers }).design.consumers).toEqual([{ stream: 'A', durable_name: 'c', ack_wait: 500e6 }]);
});

test.each([
  [{ consumers: [{ name: 'c', stream: 'A' }, { name: 'd' }] }, 'The design lacks c, d.'],
  [{ durables: [{ name: 'c', stream: 'A' }] }, 'consumer c.'],
])('the consumers of %j are named as missing', (others, words) => {
  const { design, account } = imported({ replicas: 3 }, others);

  expect(design.consumers).toEqual([]);
  expect(account[0]?.text).toContain(words);
});
