import { expect, test } from 'vitest';
import { emptyDesign, type Design } from '../document.ts';
import { applyChange } from './change.ts';
import { mergeDesign } from './merge.ts';

const own: Design = {
  ...emptyDesign('own'),
  placeholders: [{ name: 'id', type: 'uuid' }],
  subjects: [{ subject: 'orders.{id}.created', owner: 'shop' }],
};

test('a merge adds only the items that are missing, and one undo reverts it', () => {
  const other: Design = {
    ...emptyDesign('other'),
    placeholders: [
      { name: 'id', type: 'integer' },
      { name: 'region', type: 'enum', values: ['eu'] },
    ],
    schemas: [{ name: 'Paid', schema: { type: 'object' } }],
    subjects: [
      { subject: 'orders.{id}.created', owner: 'them' },
      { subject: 'orders.{region}.paid', schema: 'Paid' },
    ],
    streams: [{ name: 'ORDERS', subjects: ['orders.>'] }],
    consumers: [{ stream: 'ORDERS', durable_name: 'billing' }],
    mappings: [{ subject: 'old', to: [{ subject: 'orders.eu.paid' }] }],
    roles: [{ name: 'till' }],
  };

  const { design, inverse } = applyChange(own, mergeDesign(own, other));

  expect(design.subjects).toEqual([
    { subject: 'orders.{id}.created', owner: 'shop' },
    { subject: 'orders.{region}.paid', schema: 'Paid' },
  ]);
  expect(design.placeholders).toEqual([
    { name: 'id', type: 'uuid' },
    { name: 'region', type: 'enum', values: ['eu'] },
  ]);
  for (const list of ['schemas', 'streams', 'consumers', 'mappings', 'roles'] as const)
    expect(design[list]).toEqual(other[list]);
  expect(applyChange(design, inverse).design).toEqual(own);
  expect(applyChange(design, mergeDesign(design, other)).design).toEqual(design);
});

test('a merge with accounts leaves the roles of the design in an account of their own', () => {
  const accounts = [{ name: 'SHOP' }, { name: 'FLEET' }];
  const other: Design = { ...emptyDesign('other'), accounts, roles: [{ name: 'app', account: 'FLEET' }] };
  const named = { ...own, roles: [{ name: 'till' }] };

  expect(applyChange(own, mergeDesign(own, other)).design.accounts).toEqual(accounts);
  expect(applyChange(named, mergeDesign(named, other)).design.accounts).toEqual([{ name: 'OWN' }, ...accounts]);
});

test('a merge takes wildcards, notes, services, environments and settings, and completes a subject', () => {
  const more = {
    description: 'The shop',
    lint: { overlap: 'off' },
    environments: [{ name: 'staging' }],
    services: [{ name: 'till', owner: 'shop' }],
    consumers: [
      { stream: 'ORDERS', filter_subject: 'orders.a' },
      { stream: 'ORDERS', filter_subject: 'orders.b' },
    ],
    notes: [{ on: '', text: 'A draft' }],
  } satisfies Partial<Design>;
  const subjects = [{ subject: 'orders.>' }, { subject: 'orders.{id}.created', rate: 5 }];

  const merge = mergeDesign(own, { ...emptyDesign('other'), ...more, subjects });

  const { design, inverse } = applyChange(own, merge);
  expect(merge.conflicts).toEqual([]);
  expect(design).toEqual({
    ...own,
    ...more,
    subjects: [{ subject: 'orders.{id}.created', owner: 'shop', rate: 5 }, { subject: 'orders.>' }],
  });
  expect(applyChange(design, inverse).design).toEqual(own);
});

test('a merge keeps each value that both designs have, and names those that differ', () => {
  const designWith = (word: string, number: number): Design => ({
    ...emptyDesign(word),
    description: word,
    limits: { max_tokens: number, min_tokens: 1 },
    services: [{ name: 'till', owner: word }],
    subjects: [{ subject: 'a', owner: word }],
    streams: [{ name: 'A', ...(number > 1 && { max_msgs: number }) }],
    roles: [{ name: 'app', publish: { allow: [word] } }],
  });

  const { steps, conflicts } = mergeDesign(designWith('one', 1), designWith('two', 2));

  expect(steps).toEqual([]);
  expect(conflicts).toEqual([
    { kind: 'service', name: 'till', fields: ['owner'] },
    { kind: 'subject', name: 'a', fields: ['owner'] },
    { kind: 'setting', name: 'description', fields: [] },
    { kind: 'setting', name: 'limits', fields: ['max_tokens'] },
    { kind: 'stream', name: 'A', fields: ['max_msgs'] },
    { kind: 'role', name: 'app', fields: ['publish'] },
  ]);
});

test('a role of the first account stays in that account', () => {
  const first: Design = { ...own, accounts: [{ name: 'SHOP' }] };
  const other: Design = { ...emptyDesign('other'), accounts: [{ name: 'FLEET' }], roles: [{ name: 'van' }] };

  expect(applyChange(first, mergeDesign(first, other)).design.roles).toEqual([{ name: 'van', account: 'FLEET' }]);
});

test('a default that one design writes out is no difference', () => {
  const designWith = (stream: object, consumer: object): Design => ({
    ...emptyDesign('any'),
    streams: [{ name: 'A', subjects: ['a', 'b'], ...stream }],
    consumers: [{ stream: 'A', durable_name: 'w', ...consumer }],
  });
  const short = designWith({}, { filter_subject: 'a' });
  const written = designWith(
    {
      subjects: ['b', 'a'],
      '#': 'a comment',
      storage: 'file',
      retention: 'limits',
      num_replicas: 1,
      max_msgs: -1,
      sources: [],
    },
    { name: 'w', ack_policy: 'explicit', deliver_policy: 'all', filter_subjects: ['a'] },
  );

  expect(mergeDesign(short, written).conflicts).toEqual([]);
  expect(
    mergeDesign(short, designWith({ storage: 'memory' }, { filter_subject: 'a', ack_policy: 'all' })).conflicts,
  ).toEqual([
    { kind: 'stream', name: 'A', fields: ['storage'] },
    { kind: 'consumer', name: 'A/w', fields: ['ack_policy'] },
  ]);
});

test('a merge names the account that it adds, and a type that spreads to other subjects', () => {
  const first: Design = { ...own, placeholders: [], roles: [{ name: 'till' }] };
  const other: Design = { ...emptyDesign('other'), accounts: [{ name: 'SHOP' }], placeholders: own.placeholders };

  expect(mergeDesign(own, other).assumptions).toEqual([]);
  expect(mergeDesign(first, other).assumptions).toEqual([
    expect.stringContaining('new account OWN'),
    expect.stringContaining('type of {id}'),
  ]);
});

test('a subscriber that both designs have keeps its own fields', () => {
  const designWith = (note: string): Design => ({
    ...own,
    subjects: [{ subject: 'a', subscribers: [{ name: 'mail', queue: 'q', note }] }],
  });

  const { steps, conflicts } = mergeDesign(designWith('ours'), designWith('theirs'));

  expect(steps).toEqual([]);
  expect(conflicts).toEqual([{ kind: 'subject', name: 'a', fields: ['subscribers'] }]);
});
