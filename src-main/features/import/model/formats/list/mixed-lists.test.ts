import { expect, test } from 'vitest';
import { gapsOf, read } from '../../testing/read-import.ts';

test.each(['', 'Subjects:\n', 'Subject\n'])('after %j, a single word among other names is named', (title) => {
  for (const [word, names] of [
    ['ORDERS', 'a.b\na.c'],
    ['alarm', 'home/temp\nhome/door'],
    ['Payments', 'order-paid\norder-sent'],
  ])
    expect(gapsOf(`${title}${names}\n\n${word}\n${names}`)).toContain(`not as headings: ${word}`);
});

test('a list keeps its purposes beside single tokens and lines that are no names', () => {
  const text = 'Subjects:\na.b - a new order\nping - is it up\nask the shop team\n>\na.c';

  expect(read(text).design.subjects).toEqual([
    { subject: 'a.b', purpose: 'a new order' },
    { subject: 'ping', purpose: 'is it up' },
    { subject: 'a.c' },
  ]);
  expect(gapsOf(text)).toMatch(/Left out, line 4[^]*Left out, line 5/);
});

test('a table of roles can be CSV', () => {
  const text = 'Our users\nRole,Publish,Subscribe\nweb,`a.>`,`b.>`\n';

  expect(read(text).design.roles).toEqual([
    { name: 'web', publish: { allow: ['a.>'] }, subscribe: { allow: ['b.>'] } },
  ]);
  expect(gapsOf(text)).toContain('line 1: Our users');
});

test.each(['', 'Subjects:\n', 'Subjects\n'])('after %j, each kind of list has its purposes', (title) => {
  for (const bullet of ['', '- ', '  - ', '* ', '- [ ] '])
    for (const sign of ['-', '#'])
      expect(read(`${title}${bullet}a.b ${sign} a new order\n${bullet}a.c\n`).design.subjects, bullet + sign).toEqual([
        { subject: 'a.b', purpose: 'a new order' },
        { subject: 'a.c' },
      ]);
});

test('tables below each other are read apart, in any order', () => {
  const tables = ['Stream,Subjects\nA,a.>', 'Consumer,Stream,Filter\nc1,A,a.b', 'Service,Publishes\ntill,a.b'];

  for (const order of [tables, tables.toReversed()])
    expect(read(order.join('\n\n')).design).toMatchObject({
      streams: [{ name: 'A', subjects: ['a.>'] }],
      consumers: [{ durable_name: 'c1', filter_subject: 'a.b' }],
      subjects: [{ subject: 'a.b', publishers: ['till'] }],
    });
});

test.each(['Bucket,History\ncfg,five', 'Topic,Note\nto be decided,later'])('a further table %j is named', (further) => {
  expect(gapsOf(`Stream,Subjects\nA,a.>\nB,b.>\n\n${further}`)).toMatch(/line 5: .* not as a further table/);
});

test.each(['stream,subjects', 'Subjects,Stream', '\nMore\nStream,Subjects'])(
  'the titles %j give no stream',
  (titles) => {
    const row = titles.endsWith('Stream') ? 'b.>,B' : 'B,b.>';

    const { streams } = read(`stream,subjects\nA,a.>\n${titles}\n${row}`).design;

    expect(streams.map(({ name }) => name)).toEqual(['A', 'B']);
  },
);

test('tables beside each other are assumed to be one', () => {
  expect(gapsOf('Subject,,Stream\na.b,,A')).toContain('both sides of the empty one');
});

test.each(['- orders\n  - created\n  - paid', 'Topics\n  orders\n    created\n    paid'])('%j is a tree', (text) => {
  expect(read(text).design.subjects).toEqual([{ subject: 'orders.created' }, { subject: 'orders.paid' }]);
});

test('a variable in a list is assumed', () => {
  expect(gapsOf('Subjects:\n${ENV}.a\nb.c')).toContain('line 2: Jetlab cannot work out what ${ENV} is');
});
