import { expect, test } from 'vitest';
import { compareWithLive } from '#features/design/model/compare/compare.ts';
import type { LiveAssets } from '#features/design/model/compare/live.ts';
import { emptyDesign, type Design } from '#features/design/model/document.ts';
import { applyChange } from '#features/design/model/edit/change.ts';
import { begunRenames, renameStates, type BegunRename } from './begun.ts';
import type { RenameContext } from './context.ts';
import { followRenames } from './follow-renames.ts';
import { afterTargets, RENAME_PHASES, targetsOf, type RenamePhase } from './phases.ts';
import { isRelay } from './relay.ts';
import { renameInDesign } from './rename-in-design.ts';

const renaming = { from: 'orders.>', to: 'shop.order.>' };
const plan: Design = {
  ...emptyDesign('shop'),
  subjects: [{ subject: 'orders.{region}.paid' }, { subject: 'stock.{id}' }],
  streams: [
    { name: 'ORDERS', subjects: ['orders.>'] },
    { name: 'STOCK', subjects: ['stock.>'] },
  ],
  consumers: [
    { stream: 'ORDERS', durable_name: 'billing', filter_subject: 'orders.*.paid' },
    { stream: 'ORDERS', durable_name: 'all' },
  ],
  mappings: [{ subject: 'sales.*', to: [{ subject: 'orders.{{wildcard(1)}}' }] }],
  roles: [{ name: 'till', publish: { allow: ['orders.>'] }, subscribe: { allow: ['orders.> tills', '_INBOX.>'] } }],
  notes: [{ on: 'orders', text: 'What customers buy' }],
};
const asLive = ({ streams, consumers, mappings, roles }: Design): LiveAssets => ({
  streams,
  consumers,
  mappings,
  roles,
  silent: [],
  messages: {},
});

/** Returns the account's assets after all phases of the rename up to and including `last`, without relay streams. */
function after(last: RenamePhase, by: RenameContext['by'] = 'mapping', start = asLive(plan)): LiveAssets {
  let live = start;
  for (const phase of RENAME_PHASES.slice(0, RENAME_PHASES.indexOf(last) + 1)) {
    live = afterTargets(live, targetsOf(phase, { live, renaming, by, positions: {} }));
  }
  return { ...live, streams: live.streams.filter(({ name }) => !isRelay(name)) };
}

function followed(design: Design, live: LiveAssets, last: RenamePhase, by: RenameContext['by'] = 'mapping') {
  const states = renameStates([{ ...renaming, last }], { live, by });
  return followRenames(design, live, states, by);
}

const differing = (design: Design, live: LiveAssets): string[] =>
  compareWithLive(design, live).flatMap(({ state, name, fields }) =>
    state === 'same' ? [] : [`${state} ${name} ${fields.map(({ field }) => field).join()}`.trim()],
  );

const renamed = renameInDesign(plan, renaming);
const newNames = applyChange(plan, renamed.change).design;

test.each<[string, RenameContext['by'], Design]>([
  ['with the old names', 'mapping', plan],
  ['with the new names', 'mapping', newNames],
  ['with the old names', 'streams', { ...plan, mappings: [], roles: [] }],
  ['with the new names', 'streams', { ...newNames, mappings: [], roles: [] }],
])('a design %s equals the cluster after each phase, by %s', (_, by, design) => {
  const start = by === 'streams' ? { ...asLive(plan), mappings: [], roles: [] } : asLive(plan);
  for (const phase of RENAME_PHASES) {
    const live = after(phase, by, start);
    expect([phase, ...differing(followed(design, live, phase, by).design, live)]).toEqual([phase]);
  }
});

test('what a design adds during a rename gets the names of the phase', () => {
  const design = { ...plan, streams: [...plan.streams, { name: 'MORE', subjects: ['orders-more', 'x.orders'] }] };
  const late = { ...plan, consumers: [{ stream: 'ORDERS', durable_name: 'new', filter_subject: 'orders.eu.*' }] };
  const filters = (phase: RenamePhase) => followed(late, after(phase), phase).design.consumers[0];

  expect(followed(design, after('map'), 'map').design.streams.at(-1)).toEqual(design.streams.at(-1));
  expect(filters('accept')?.filter_subjects).toEqual(['orders.eu.*', 'shop.order.eu.*']);
  expect(filters('move')?.filter_subject).toBe('shop.order.eu.*');
  expect(filters('end')?.filter_subject).toBe('shop.order.eu.*');
});

test('after a rename, a design gets the old name back only if it has both', () => {
  const live = after('end');
  const both = { ...newNames, streams: [{ name: 'ORDERS', subjects: ['orders.>', 'shop.order.>'] }] };

  expect(followed(plan, live, 'end').renames[0]?.names[0]).toEqual({
    kind: 'stream',
    name: 'ORDERS',
    plan: ['orders.>'],
    now: ['shop.order.>'],
  });
  expect(followed(newNames, live, 'end')).toEqual({ design: newNames, renames: [] });
  expect(followed(both, live, 'end')).toEqual({ design: both, renames: [] });
});

test('a rename of which the cluster shows nothing changes no design', () => {
  const live = asLive(plan);

  for (const phase of RENAME_PHASES) expect(followed(plan, live, phase)).toEqual({ design: plan, renames: [] });
});

test('a stream that lost its new name gets it back from an apply', () => {
  const live = after('map');
  const broken = {
    ...live,
    streams: live.streams.map((stream) => plan.streams.find(({ name }) => name === stream.name)!),
  };

  expect(differing(followed(plan, broken, 'map').design, broken)).toEqual(['differs ORDERS subjects']);
});

test('a design gets the new names wherever it has the old ones', () => {
  const { streams, consumers, roles, mappings, subjects, notes } = newNames;

  expect(subjects).toEqual([{ subject: 'shop.order.{region}.paid' }, { subject: 'stock.{id}' }]);
  expect(streams).toEqual([{ name: 'ORDERS', subjects: ['shop.order.>'] }, plan.streams[1]]);
  expect(consumers).toEqual([{ ...plan.consumers[0], filter_subject: 'shop.order.*.paid' }, plan.consumers[1]]);
  expect(mappings).toEqual([{ subject: 'sales.*', to: [{ subject: 'shop.order.{{wildcard(1)}}' }] }]);
  expect(roles[0]).toMatchObject({ subscribe: { allow: ['shop.order.> tills', '_INBOX.>'] } });
  expect(notes).toEqual([{ on: 'shop.order', text: 'What customers buy' }]);
  expect(renamed.names.map(({ of, before, after }) => `${of}: ${before} -> ${after}`)).toEqual([
    'subject: orders.{region}.paid -> shop.order.{region}.paid',
    'stream ORDERS: orders.> -> shop.order.>',
    'consumer ORDERS/billing: orders.*.paid -> shop.order.*.paid',
    'role till: orders.> -> shop.order.>',
    'role till: orders.> -> shop.order.>',
    'mapping sales.*: orders.{{wildcard(1)}} -> shop.order.{{wildcard(1)}}',
  ]);
});

test('reads begun renames off what was applied', () => {
  const applied = (phase: RenamePhase, names = renaming, takenBackAt: number | null = null) => ({
    rename: { ...names, phase },
    takenBackAt,
    report: { outcome: 'applied' as const, steps: [] },
  });
  const back = { from: renaming.to, to: renaming.from };
  const oldestFirst = [
    ...RENAME_PHASES.map((phase) => applied(phase)),
    ...RENAME_PHASES.map((phase) => applied(phase, back)),
    applied('accept'),
    applied('map', renaming, 1),
  ];

  expect(begunRenames(oldestFirst.toReversed())).toEqual([
    { ...back, last: 'end' },
    { ...renaming, last: 'accept' },
  ] satisfies BegunRename[]);
});
