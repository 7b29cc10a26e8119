import { expect, test } from 'vitest';
import { gapsOf, read } from '../../testing/read-import.ts';

test.each(['Consumer', 'Consumer Name', 'Queue'])('Durable beside %s says nothing about the subject', (title) => {
  const text = `${title},Subject,Durable\nboard,orders.paid,No`;

  expect(read(text).design.subjects.map(({ durability }) => durability)).toEqual([undefined]);
  expect(gapsOf(text)).toContain('Durable');
});

test.each([
  ['Persistent', 'No'],
  ['TTL', '5 min'],
  ['Rate', '5/s'],
  ['Owner', 'finance'],
])('%s in a table of consumers is only assumed to be about the subject', (title, cell) => {
  expect(gapsOf(`Consumer,Subject,${title}\nboard,orders.paid,${cell}`)).toContain(`Column “${title}” is read as`);
});

test('a setting that a stream has too is only assumed to be that of the consumer', () => {
  expect(gapsOf('Stream,Consumer,Replicas\nORD,bill,3')).toContain('“Replicas” is read as a setting of the consumer');
});

test('a consumer that is not durable is left out', () => {
  const text = 'Stream,Consumer,Filter,Durable\nORD,bill,o.a,Yes\nORD,debug,o.b,No';

  expect(read(text).design.consumers).toMatchObject([{ durable_name: 'bill' }]);
  expect(gapsOf(text)).toContain('It is ephemeral');
});

test.each([
  ['Subject,Consumers\no.a,billing\no.b,2', '2'],
  ['Subject,Publisher\no.a,X', 'X'],
  ['Stream,Consumer,Filter\nORD,ephemeral,o.a', 'ephemeral'],
  ['Stream,Consumer,Filter\nORD,bill,*', '*'],
])('a cell that may be no name is assumed: %j', (text, cell) => {
  expect(gapsOf(text)).toContain(`Jetlab takes “${cell}”`);
});
