import { expect, test } from 'vitest';
import { importDesign } from '../index.ts';
import { gapsOf, read, worded } from '../testing/read-import.ts';

const column = (title: string, cell: string): string => `Subject,${title}\na.b,${cell}\n`;

test.each([
  ['Non-critical', 'yes'],
  ['Latency critical', 'no'],
  ['Frequency (seconds)', '30'],
  ['Rate (ms)', '500'],
  ['Failed messages per day', '5'],
  ['Owner (former)', 'ann'],
  ['Retention (business days)', '5'],
  ['Retention (m)', '6'],
])('the column %s is left out', (title, cell) => {
  expect(read(column(title, cell)).design.subjects).toEqual([{ subject: 'a.b' }]);
  expect(gapsOf(column(title, cell))).toContain(`left out the columns ${title}`);
});

test('titles with one meaning need no remark', () => {
  const text = column('Messages per day,Retention (days),Team,Payload size (bytes),Critical', '86400,7,shop,200,y');

  expect(read(text).design.subjects[0]).toMatchObject({ rate: 1, keep: '7d', size: 200, durability: 'loss-critical' });
  expect(gapsOf(text)).toBe('');
});

test('a chosen column needs no remark, and a negation in it is not read the wrong way round', () => {
  const chosen = { source: 'publishers', 'non-critical': 'durability' } as const;
  const { imported } = importDesign(column('Source,Non-critical', 'shop,yes'), 'x', null, chosen);

  expect(imported?.design.subjects).toEqual([{ subject: 'a.b', publishers: ['shop'] }]);
  expect(imported && worded(imported).remarks.filter(({ kind }) => kind === 'assumed')).toEqual([]);
});

test.each([
  [column('Peak rate', '5/s'), 'Column “Peak rate” is read as'],
  [column('Source', 'postgres'), 'Column “Source” is read as'],
  [column('Rate', 'about 5k/s'), 'as 5000 messages per second'],
  [column('Critical', 'high'), '“high” as loss-critical'],
  [column('Retention', '7 years'), '365 days'],
  [column('Publisher', 'yes'), '“yes” as the name'],
  ['Name,Description\norders.count,counter\n', 'Column “Name” is read as subjects'],
  ['Stream,Subjects,Age\nA,a.>,12d\n', '“Age” as max_age'],
  ['Stream,Subjects,Max age (m)\nA,a.>,60\n', 'Max age (m)'],
  ['From,To\na.b,c.d\n', 'read as mappings'],
  ['| User | Publish |\n|--|--|\n| ann | orders.> |\n', 'Publish has “orders.>”'],
  ['## Subjects\n- `a.b`\n## Consumers\n- `ORDERS/billing`: durable', 'as such: ORDERS/billing.'],
  ['// Subjects\na.b\n// Metrics\nc.d\n', 'as such: c.d.'],
  ['mail: { subject: Daily.Report }', 'as such: Daily.Report.'],
  ['channels: [conda-forge]', 'as such: conda-forge.'],
  ['const x = nc.publish(subject, "hello.world");', 'as such: hello.world.'],
  ['version: 1\nname: x\nstreams:\n  - { name: A, consumers: [{ name: b }] }', 'A has the field consumers'],
  ['streams:\n  - { name: A, subjects: [a], retention: 7d }', 'retention of A cannot be applied'],
])('%j is not taken in silence', (text, said) => {
  expect(gapsOf(text)).toContain(said);
});

test('a name in another spelling is a change', () => {
  expect(read('Topic,Owner\nhome/+/temp,ann\n').remarks).toMatchObject([
    { kind: 'changed', text: 'The design has home/+/temp as home.*.temp.' },
  ]);
});

test('durable: true is no name', () => {
  const consumers = '{ billing: { durable: true, ackPolicy: all }, tail: { durable: false, ackPolicy: none } }';
  const text = `streams:\n  A: { subjects: [a], consumers: ${consumers} }`;

  expect(read(text).design.consumers).toMatchObject([{ durable_name: 'billing' }]);
  expect(gapsOf(text)).toBe(
    'Left out, line 2: consumer A/tail. It is ephemeral, so it exists only while its client does.',
  );
});

test('a stream without subjects does not make a design of the file of a project', () => {
  const text = 'streams:\n  - { name: A, subjects: [a], consumers: [{ name: b, ack_policy: all }] }\n  - { name: B }';

  expect(read(text).design.consumers).toMatchObject([{ stream: 'A', durable_name: 'b' }]);
  expect(gapsOf(text)).toContain('takes B as a stream');
});

test('the name that the server has for a field counts before another one', () => {
  const { streams } = read('streams:\n  - { name: A, subjects: [a], ttl: 1h, max_age: 2h }').design;
  expect(streams[0]).toHaveProperty('max_age', 7200e9);
});

test('comments are no headings, names or purposes', () => {
  const python = '# --- agents ---\ndef beat(id):\n    return f"agents.{id}.beat"\n';

  expect(read(python, 'subjects').design.subjects).toEqual([{ subject: 'agents.{id}.beat' }]);
  expect(read('a.b\n// a.old\na.c').design.subjects).toHaveLength(2);
  expect(read("const SUBJECT = 'a.b'; // Old = 'a.c'").design.subjects).toEqual([{ subject: 'a.b' }]);
});
