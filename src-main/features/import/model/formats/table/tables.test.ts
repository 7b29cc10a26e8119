import { expect, test } from 'vitest';
import type { Design } from '#features/design/model/document.ts';
import { importDesign } from '../../index.ts';
import { read } from '../../testing/read-import.ts';

const subjectsOf = (text: string): Design['subjects'] => read(text).design.subjects;

test('finds the subjects by the cells where no title says so', () => {
  const csv =
    'Event name,Owner,Since,Doc\norders.created,Ann,04.03.2026,https://wiki.example.com/orders.html\norders.paid,Ben,1.2.0,wiki/paid.md\n';
  const { design, notes } = read(csv);

  expect(design.subjects).toEqual([
    { subject: 'orders.created', owner: 'Ann' },
    { subject: 'orders.paid', owner: 'Ben' },
  ]);
  expect(notes).toEqual(['Column “Event name” is read as subjects.', 'Jetlab left out the columns Since, Doc.']);
  expect(subjectsOf('| Event | Doc |\n|--|--|\n| a.b | wiki/a.md |\n')).toEqual([{ subject: 'a.b' }]);
});

test('reads rates, sizes and times with the units that people write', () => {
  expect(
    subjectsOf(
      'Event,Producer,Consumers,Frequency,Payload size,Retention,Critical?\na.b,shop,"billing, stock",600/min,"1,5 KB",1 week,Yes\na.c,till,-,2 rps,~500 bytes,P30D,Low\n',
    ),
  ).toEqual([
    {
      subject: 'a.b',
      publishers: ['shop'],
      subscribers: ['billing', 'stock'],
      rate: 10,
      size: 1500,
      keep: '1w',
      durability: 'loss-critical',
    },
    { subject: 'a.c', publishers: ['till'], rate: 2, size: 500, keep: '30d', durability: 'loss-tolerant' },
  ]);
});

test('From and To are services beside a subject, and mappings without one', () => {
  expect(subjectsOf('From,To,Subject\nshop,billing,a.b\n')).toEqual([
    { subject: 'a.b', publishers: ['shop'], subscribers: ['billing'] },
  ]);
  expect(read('From,To\na.b,c.d\n').design.mappings).toEqual([{ subject: 'a.b', to: [{ subject: 'c.d' }] }]);
});

test('reads a row for each service', () => {
  expect(subjectsOf('Service,Publishes,Subscribes\nshop,"a.b, a.c",x.y\nbilling,x.y,a.b\n')).toEqual([
    { subject: 'a.b', publishers: ['shop'], subscribers: ['billing'] },
    { subject: 'a.c', publishers: ['shop'] },
    { subject: 'x.y', publishers: ['billing'], subscribers: ['shop'] },
  ]);
});

test('reads tables of streams and consumers with their settings', () => {
  const streams = read(
    'Stream Name,Subject(s),Retention Policy,Max age,Replicas,Team\nORDERS,orders.>,limits,30d,3,x\nJOBS,jobs.*,work queue,7d,1,y\n',
  );
  const consumers = read('Consumer,Stream,Filter,Ack wait,Max deliver\nbilling,ORDERS,orders.paid,soon,5\n');

  expect(streams.design.streams).toEqual([
    { name: 'ORDERS', subjects: ['orders.>'], retention: 'limits', max_age: 30 * 86_400e9, num_replicas: 3 },
    { name: 'JOBS', subjects: ['jobs.*'], retention: 'workqueue', max_age: 7 * 86_400e9, num_replicas: 1 },
  ]);
  expect(streams.notes).toEqual(['Jetlab left out the columns Team.']);
  expect(consumers.design.consumers).toEqual([
    { stream: 'ORDERS', durable_name: 'billing', filter_subject: 'orders.paid', max_deliver: 5 },
  ]);
  expect(consumers.lines[0]?.why).toBe(
    'Left out: Ack wait is "soon", which Jetlab cannot read as a duration with a unit.',
  );
});

test('forms the streams that a table of subjects names', () => {
  expect(read('Subject,Stream\na.b,A\na.*,A\nc.d,-\n').design.streams).toEqual([{ name: 'A', subjects: ['a.*'] }]);
});

test('does not take the size of a topic on disk for that of a message', () => {
  expect(subjectsOf('Topic Name\tNumber of messages\tSize\na.b\t5\t1 KB\n')).toEqual([{ subject: 'a.b' }]);
  expect(subjectsOf('Topic\tSize\na.b\t310 MB\n')).toEqual([{ subject: 'a.b' }]);
});

test('names what stands around the rows, and reads a second table and a row of units', () => {
  const { design, lines } = read(
    'Our topics,,\n,,\nSubject,Rate,Retention\n,per min,days\nOrders,,\na.b,60,3\n,5,7\nTotal,60,\n,,\nSubject,Owner\nc.d,Ann,late\n',
  );

  expect(design.subjects).toEqual([
    { subject: 'a.b', rate: 1, keep: '3d' },
    { subject: 'c.d', owner: 'Ann' },
  ]);
  expect(lines.filter(({ why }) => why !== '').map(({ line, found, why }) => [line, found, why])).toEqual([
    [1, 'Our topics', 'It stands above the table.'],
    [5, 'Orders', 'It looks like a heading of the rows below.'],
    [7, '5 | 7', 'The row names no subject.'],
    [8, 'Total', 'It looks like the sum of the rows above.'],
    [11, 'c.d', '“late” is in no column.'],
  ]);
});

test('does what the user says about the columns', () => {
  const text = 'What,Who,Why\nOrderPaid,shop,x\nOrderOpen,till,y\n';

  expect(importDesign(text, 'x').fault).toContain('--columns');
  expect(
    importDesign(text, 'x', null, { what: 'subject', who: 'publishers', why: 'ignore' }).imported?.design.subjects,
  ).toEqual([
    { subject: 'OrderPaid', publishers: ['shop'] },
    { subject: 'OrderOpen', publishers: ['till'] },
  ]);
});
