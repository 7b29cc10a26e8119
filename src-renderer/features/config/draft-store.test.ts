import { expect, test } from 'vitest';
import { createDraft } from './draft-store.ts';

const advice = { field: 'retention', severity: 'advice' as const, rule: 'queue-by-limits', text: '…' };

test('applies the change of an advice, or dismisses the advice if it has none', () => {
  const draft = createDraft<'a' | 'b'>('a');
  draft.getState().begin({ config: { retention: 'limits' } });

  draft.getState().takeWay(advice, {});
  expect([...draft.getState().kept]).toEqual(['retention queue-by-limits']);
  expect(draft.getState().config).toEqual({ retention: 'limits' });

  draft.getState().takeWay(advice, { retention: 'workqueue', discard: undefined });
  expect(draft.getState().config).toEqual({ retention: 'workqueue' });
});

test('remembers the configuration from the moment when a step was opened', () => {
  const draft = createDraft<'a' | 'b'>('a');
  draft.getState().begin({ config: { x: 1 } });

  draft.getState().set('x', 2);
  draft.getState().go('b');
  draft.getState().set('x', 3);

  expect(draft.getState().atStep).toEqual({ x: 2 });
  expect([...draft.getState().visited]).toEqual(['a', 'b']);
});

test('clears the error of a field when it is set elsewhere', () => {
  const draft = createDraft<'a'>('a');
  draft.getState().begin({ config: {} });

  draft.getState().setUnreadable('max_age', '“x” is not a number.');
  draft.getState().set('max_age', 5);

  expect(draft.getState().unreadable).toEqual({});
});

test('forgets the parse errors inside an object only when the object is removed', () => {
  const draft = createDraft<'a'>('a');
  draft.getState().begin({ config: { mirror: { name: 'A' } } });
  draft.getState().setUnreadable('mirror.opt_start_seq', 'Not a number.');

  draft.getState().set('mirror', { name: 'B' });
  expect(Object.keys(draft.getState().unreadable)).toEqual(['mirror.opt_start_seq']);

  draft.getState().set('mirror', undefined);
  expect(draft.getState().unreadable).toEqual({});
});
