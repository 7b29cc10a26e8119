import { expect, test } from 'vitest';
import { recentChanges, type Past } from './recent-changes.ts';

/** A timeline with an edit of ORDERS, and a history that saw `thing` change a second later. */
function pastWithChangeOf(thing: string): Past {
  const at = Date.now() - 5_000;
  const edit = { kind: 'stream.update', at, severity: 'info', facts: { stream: 'ORDERS' }, text: 'from the timeline' };
  const change = { what: 'config', thing, at: at + 1_000, text: 'from the history' };
  return { changes: async () => ({ changes: [change] }), events: async () => [edit] } as unknown as Past;
}

test.each([
  ['stream/ORDERS', 'from the history'],
  ['stream/OTHER', 'from the timeline'],
  ['consumer/ORDERS/billing', 'from the timeline'],
])('an edit is listed once when the history has a change of %s', async (thing, text) => {
  expect(await recentChanges(pastWithChangeOf(thing), { stream: 'ORDERS' })).toMatchObject([{ text }]);
});
