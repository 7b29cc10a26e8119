import { expect, test } from 'vitest';
import { changeFacts } from '../../model/background.ts';
import type { Past } from '../past.ts';
import { recentChanges } from './recent-changes.ts';

/** A timeline with an edit of ORDERS, and a history that saw `thing` change a second later. */
function pastWithChangeOf(thing: string): Past {
  const at = Date.now() - 5_000;
  const edit = {
    id: 1,
    kind: 'stream.update',
    at,
    severity: 'info',
    facts: { stream: 'ORDERS' },
    text: 'from the timeline',
  };
  const change = { what: 'config', event: 1, thing, at: at + 1_000, text: 'from the history' };
  return { changes: async () => ({ changes: [change] }), events: async () => [edit] } as unknown as Past;
}

test.each([
  ['stream/ORDERS', 'from the history'],
  ['stream/OTHER', 'from the timeline'],
  ['consumer/ORDERS/billing', 'from the timeline'],
])('an edit is listed once when the history has a change of %s', async (thing, text) => {
  expect(await recentChanges(pastWithChangeOf(thing), { stream: 'ORDERS' })).toMatchObject([{ text }]);
});

test('later changes do not displace a reset of the lab', async () => {
  const now = Date.now();
  const event = (kind: string, at: number) => ({ kind, at, severity: 'info', facts: { stream: 'ORDERS' }, text: kind });
  const purges = Array.from({ length: 30 }, (_, ago) => event('stream.purge', now - ago));
  const events = [event('lab.reset', now - 5_000), ...purges];
  const past = { changes: async () => ({ changes: [] }), events: async () => events } as unknown as Past;

  const facts = changeFacts((await recentChanges(past, { stream: 'ORDERS' })) ?? [], now);

  expect(facts.slice(-2)).toMatchObject([{ value: 'lab.reset' }, { label: 'Not shown' }]);
});

test('elections do not displace an edit', async () => {
  const now = Date.now();
  const election = { kind: 'leader.elected', at: now, group: 'stream/ORDERS', facts: { from: 'n1' }, text: 'election' };
  const edit = { kind: 'stream.update', at: now - 5_000, severity: 'info', facts: { stream: 'ORDERS' }, text: 'edit' };
  const events = [edit, ...Array.from({ length: 30 }, () => election)];
  const past = { changes: async () => ({ changes: [] }), events: async () => events } as unknown as Past;

  const facts = changeFacts((await recentChanges(past, { stream: 'ORDERS' })) ?? [], now);

  expect(facts.slice(0, 3).map(({ value }) => value)).toEqual(['election', 'election', 'edit']);
});

test.each([
  ['action', 1],
  ['advisory', 2],
])('a deletion is listed once, by its %s', async (text, count) => {
  const common = { at: Date.now(), severity: 'info' };
  const events = [
    { ...common, kind: 'stream.remove', facts: { stream: 'ORDERS' }, text: 'action' },
    { ...common, kind: 'advisory', facts: { stream: 'ORDERS', advisory: 'stream-deleted' }, text: 'advisory' },
  ].slice(0, count);
  const past = { changes: async () => ({ changes: [] }), events: async () => events } as unknown as Past;

  expect(await recentChanges(past, { stream: 'ORDERS' })).toMatchObject([{ text, isStreamDeletion: true }]);
});
