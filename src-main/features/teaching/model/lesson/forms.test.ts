import { expect, test } from 'vitest';
import { LessonAction } from './action.ts';
import type { Facts } from './facts.ts';
import { formsOf, LessonForms } from './forms.ts';

const formsFor = (...actions: object[]) =>
  LessonForms.parse(
    formsOf(LessonAction.array().parse(actions), { values: new Map([['victim', 'n2']]) } as unknown as Facts),
  );

test('the first action of each kind fills its form', () => {
  const forms = formsFor(
    { do: 'listen', subject: 'lab.a.*', queue: 'workers', members: 3 },
    { do: 'publish', subject: 'lab.a.b', count: 5, how: 'core', id: 'one' },
    { do: 'publish', subject: 'lab.a.c' },
    { do: 'pull', stream: 'LAB_A', consumer: 'reader', count: 6 },
    { do: 'load.start', stream: 'LAB_A', subjects: ['lab.a'], node: 'value victim' },
  );

  expect(forms).toMatchObject({
    listen: { subject: 'lab.a.*', group: 'workers', members: 3, answers: '' },
    publish: { count: 5, draft: { subject: 'lab.a.b', how: 'core', body: 'message 1', options: { messageId: 'one' } } },
    pull: 6,
    load: { subjects: ['lab.a'], rate: 100, node: 'n2' },
  });
  expect(formsFor({ do: 'nodes.start' })).toEqual({});
});

test('a wizard gets the fields that the action sets, in the units of the server', () => {
  const { stream, consumer } = formsFor(
    { do: 'stream.create', stream: 'LAB_A', subjects: ['lab.a'], max_age: '10s' },
    { do: 'consumer.create', stream: 'LAB_A', consumer: 'reader', deliver: 'from-sequence', sequence: 8 },
  );

  expect(stream).toMatchObject({ name: 'LAB_A', subjects: ['lab.a'], max_age: 10e9 });
  expect(stream).not.toHaveProperty('max_msgs');
  expect(consumer).toMatchObject({ durable_name: 'reader', deliver_policy: 'by_start_sequence', opt_start_seq: 8 });
});
