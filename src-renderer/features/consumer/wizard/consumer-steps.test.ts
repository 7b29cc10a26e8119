import { expect, test } from 'vitest';
import { consumerFields, newConsumerConfig } from '#features/config/model/consumer/index.ts';
import { asKind, fieldsOf, kindOf, viewSteps } from './consumer-steps.ts';

test('recognises a push consumer by its deliver subject', () => {
  expect(kindOf(newConsumerConfig('workers'))).toBe('pull');
  expect(kindOf(newConsumerConfig('push-queue'))).toBe('push');
});

test('removes the fields of the other kind when the kind of a consumer changes', () => {
  const pushed = asKind({ durable_name: 'a', max_waiting: 5, ack_policy: 'explicit' }, 'push');
  expect(pushed).toEqual({ deliver_subject: '', durable_name: 'a', ack_policy: 'explicit' });

  expect(asKind({ ...pushed, deliver_group: 'g', idle_heartbeat: 5e9 }, 'pull')).toEqual({
    durable_name: 'a',
    ack_policy: 'explicit',
  });
});

test('shows every field of a consumer in one of the steps', () => {
  for (const kind of ['pull', 'push'] as const) {
    const shown = (['delivery', 'acks', 'limits', 'advanced'] as const).flatMap((step) => fieldsOf(step, kind));
    const wanted = consumerFields.filter((field) => field.of === 'both' || field.of === kind);
    expect(new Set(shown.map((field) => field.name))).toEqual(new Set(wanted.map((field) => field.name)));
  }
});

test('marks a step as a problem only after its wrong field was edited', () => {
  const draft = {
    config: newConsumerConfig('workers'),
    step: 'acks' as const,
    visited: new Set(['delivery' as const]),
    touched: new Set<string>(),
  };
  const problems = [{ field: 'durable_name', severity: 'error' as const, text: 'A durable consumer needs a name.' }];

  expect(viewSteps(draft, problems)[0]?.state).toBe('open');
  expect(viewSteps({ ...draft, touched: new Set(['durable_name']) }, problems)[0]?.state).toBe('problem');
  expect(viewSteps(draft, [])[0]?.state).toBe('done');
});
