import { expect, test } from 'vitest';
import { importDesign } from '../../index.ts';
import { read } from '../../testing/read-import.ts';
import { TRANSPOSED } from './transposed-table.ts';

test.each([
  ['Max age (days)', { max_age: 7 * 86_400e9 }],
  ['Retention [h]', { max_age: 7 * 3_600e9 }],
  ['max_age_ms', { max_age: 7e6 }],
  ['Max bytes in MiB', { max_bytes: 7 * 2 ** 20 }],
  ['Max msg size (bytes)', { max_msg_size: 7 }],
  ['Max age (m)', {}],
  ['Max age (GB)', {}],
])('7 under %s is %j', (title, config) => {
  const { streams } = read(`Name,Subjects,Storage,${title}\nA,a.>,file,7`).design;

  expect(streams).toEqual([{ name: 'A', subjects: ['a.>'], storage: 'file', ...config }]);
});

test.each(['Name,Stream,Filter', 'Consumer,Stream,Subject'])('%s beside Ack wait is a table of consumers', (titles) => {
  const { design } = read(`${titles},Ack wait (s)\nmail,A,a.b,30`);

  expect(design).toMatchObject({
    streams: [],
    consumers: [{ stream: 'A', durable_name: 'mail', filter_subject: 'a.b', ack_wait: 30e9 }],
  });
});

test.each(['Field,Value\nName,A\nSubjects,a.>\nReplicas,3', 'Subject,a.b,a.c\nPublisher,shop,pay\nOwner,a,b'])(
  'the titles in the first column of %j do not become subjects',
  (text) => {
    expect(importDesign(text, 'file').fault).toBe(TRANSPOSED);
  },
);

test.each([
  '||Subject||Owner||\n|a.b|shop|',
  '|===\n|Subject |Owner\n|a.b |shop\n|===',
  'sep=;\nSubject;Owner\na.b;shop',
])('the titles of %j stay above their cells', (text) => {
  expect(read(text).design.subjects).toEqual([{ subject: 'a.b', owner: 'shop' }]);
});
