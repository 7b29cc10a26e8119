import { expect, test } from 'vitest';
import type { PlannedSubject } from '#features/design/model/document.ts';
import { coverSource, factsOfBranch, factsOfSubject, lanesOf } from './cover.ts';

const streams = [
  { name: 'ORDERS', subjects: ['orders.>'] },
  { name: 'LEDGER', subjects: ['orders.*.*.cancelled', 'payments.>'] },
  { name: 'EU', subjects: ['audit.eu.*'] },
];
const consumers = [
  { stream: 'ORDERS', durable_name: 'billing', filter_subjects: ['orders.*.*.paid', 'orders.*.*.cancelled'] },
  { stream: 'ORDERS', durable_name: 'all' },
  { stream: 'EU', durable_name: 'auditor' },
];
const source = coverSource({ streams, consumers, placeholders: [] });
const facts = (subject: string, rest: Partial<PlannedSubject> = {}) =>
  factsOfSubject({ subject, ...rest }, source, null);

test('shows planned streams that the cluster lacks as drafts, and marks overlapping ones', () => {
  expect(lanesOf({ streams }, new Set(['ORDERS']))).toEqual([
    { stream: 'ORDERS', state: 'live', inConflict: true },
    { stream: 'LEDGER', state: 'draft', inConflict: true },
    { stream: 'EU', state: 'draft', inConflict: false },
  ]);
});

test('shows the stream that stores a subject, and the consumers that receive it', () => {
  expect(facts('orders.{region}.{id}.paid', { durability: 'loss-critical' })).toMatchObject({
    captured: 'stream',
    verdict: 'fits',
    lanes: ['all', undefined, undefined],
    consumers: ['billing', 'all'],
  });
});

test('lists a service that reads through a consumer of another name only as that consumer', () => {
  const services = [{ name: 'archive', reads: ['ORDERS/all'] }];
  const subject = { subject: 'orders.{region}.{id}.paid', subscribers: ['archive', 'billing', 'ticker'] };

  const listed = factsOfSubject(subject, coverSource({ streams, consumers, services, placeholders: [] }), null);

  expect(listed.consumers).toEqual(['billing', 'all', 'ticker']);
});

test('reports a subject that two streams store as an overlap', () => {
  expect(facts('orders.{region}.{id}.cancelled')).toMatchObject({
    captured: 'overlap',
    verdict: 'down',
    conflict: [0, 1],
  });
});

test('a loss-critical subject outside of every stream, or only partly in one, is an error', () => {
  expect(facts('fleet.{id}.alert', { durability: 'loss-critical' })).toMatchObject({
    captured: 'core',
    verdict: 'down',
  });
  expect(facts('audit.{region}.login', { durability: 'loss-critical' })).toMatchObject({
    captured: 'part',
    verdict: 'down',
    lanes: [undefined, undefined, 'part'],
  });
});

test('warns about a loss-tolerant subject that a stream stores', () => {
  expect(facts('orders.x', { durability: 'loss-tolerant' })).toMatchObject({ verdict: 'late' });
  expect(facts('fleet.{id}.battery', { durability: 'loss-tolerant' })).toMatchObject({ verdict: 'fits' });
});

test('lists a subscriber once, together with the consumers', () => {
  const { consumers: names } = facts('fleet.{id}.position', {
    subscribers: ['live map', { name: 'live map', queue: 'q' }],
  });

  expect(names).toEqual(['live map']);
});

test('shows how much of a folded branch is stored by streams', () => {
  expect(factsOfBranch({ path: 'payments', critical: 2, tolerant: 0 }, source, null)).toMatchObject({
    declared: 'critical',
    captured: 'stream',
  });
  expect(factsOfBranch({ path: 'audit', critical: 1, tolerant: 1 }, source, null)).toMatchObject({
    declared: 'mixed',
    captured: 'part',
  });
});
