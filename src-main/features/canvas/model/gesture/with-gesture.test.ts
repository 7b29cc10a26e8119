import { expect, test } from 'vitest';
import { emptyDesign, type Design } from '#features/design/model/document.ts';
import type { NamedGesture } from './named-gesture.ts';
import { withGesture } from './with-gesture.ts';

const GESTURES: NamedGesture[] = [
  { kind: 'add', box: 'subject', name: 'orders.paid' },
  { kind: 'add', box: 'reader', name: 'shipping' },
  { kind: 'connect', from: 'subject orders.paid', to: 'service shipping' },
  { kind: 'declare-critical', subject: 'orders.paid' },
  { kind: 'read-through-consumer', subject: 'orders.paid', service: 'shipping' },
];

function drawn(design: Design, gesture: NamedGesture): Design {
  const result = withGesture(design, gesture);
  if ('refusal' in result) throw new Error(result.refusal.reason);
  return result.design;
}

test('a gesture changes the design once, and nothing when it is repeated', () => {
  let design = emptyDesign('shop');
  for (const gesture of GESTURES) {
    const next = drawn(design, gesture);
    expect(next).not.toEqual(design);
    expect(drawn(next, gesture)).toEqual(next);
    design = next;
  }
  expect(design.consumers).toMatchObject([{ stream: 'ORDERS', durable_name: 'shipping' }]);
});

test('a gesture on a box that the design does not have is refused', () => {
  for (const gesture of GESTURES.slice(2)) expect(withGesture(emptyDesign('shop'), gesture)).toHaveProperty('refusal');
});
