import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { emptyDesign, type Design } from '#features/design/model/document.ts';
import { renameBranch } from '../map/branch-edits.ts';
import { currentText, followed, useDesign } from './design-state.ts';

/**
 * Use fake timers and run them after each test. Test files share modules, so a pending screen reader announcement would
 * leak into another test.
 */
beforeEach(() => vi.useFakeTimers({ now: 0 }));
afterEach(() => {
  useDesign.getState().close();
  vi.runAllTimers();
  vi.useRealTimers();
});

const withSubjects = (...subjects: string[]): Design => ({
  ...emptyDesign('x'),
  subjects: subjects.map((subject) => ({ subject })),
});

test('keeps a branch selected when undo renames it', () => {
  const renamed = withSubjects('a.b', 'sales.eu.created', 'sales.eu.paid');
  const before = withSubjects('a.b', 'orders.created', 'orders.paid');
  const choose = (path: string) => ({ kind: 'branch', path }) as const;

  expect(followed(choose('sales.eu'), renamed, before)).toEqual(choose('orders'));
  expect(followed(choose('sales.eu.paid'), renamed, before)).toEqual(choose('orders.paid'));
  expect(followed(choose('a'), renamed, before)).toEqual(choose('a'));
  expect(followed(choose('a.b'), renamed, withSubjects('orders.created'))).toEqual(choose('a.b'));
});

test('keeps the other lines of a text after an edit on the map, and the whole text after undo', () => {
  const text = 'name: x # by hand\n\nsubjects:\n- { subject: a.b, owner: shop } # first\n\n- subject: c.d\n';
  const { open, undo } = useDesign.getState();
  open('x', text);

  expect(renameBranch('c', 'e')).toBeNull();
  expect(currentText(useDesign.getState())).toBe(text.replace('c.d', 'e.d'));
  undo();
  expect(currentText(useDesign.getState())).toBe(text);
  expect(useDesign.getState().chosen).toEqual({ kind: 'branch', path: 'c' });
});
