import { expect, test } from 'vitest';
import { compareWithLive } from '#features/design/model/compare/compare.ts';
import type { LiveAssets } from '#features/design/model/compare/live.ts';
import { emptyDesign, type Design } from '#features/design/model/document.ts';
import { planApply } from './apply-plan.ts';
import { endedSubjects } from './ended-subjects.ts';

const live: LiveAssets = {
  streams: [
    {
      name: 'A',
      subjects: ['a.>', 'x.>'],
      storage: 'file',
      max_age: 0,
      max_msgs: -1,
      metadata: { '_nats.ver': '2.15.1' },
    },
    { name: 'B', subjects: ['b.>'], retention: 'workqueue' },
    { name: 'KV_k', subjects: ['$KV.k.>'] },
  ],
  consumers: [{ stream: 'A', durable_name: 'c', filter_subject: 'a.*', ack_policy: 'explicit' }],
  mappings: [{ subject: 'm', to: [{ subject: 'n' }] }],
  roles: [{ name: 'old' }],
  silent: ['GONE'],
  messages: { A: 12, B: 3 },
};
const design = (part: Partial<Design>): Design => ({ ...emptyDesign('x'), ...part });

test('compares only the fields that the design sets', () => {
  const found = compareWithLive(
    design({
      streams: [{ name: 'A', subjects: ['a.>', 'x.>'] }],
      consumers: [{ stream: 'A', durable_name: 'c', filter_subjects: ['a.*'] }],
      mappings: [{ subject: 'm', to: [{ subject: 'n', weight: 100 }] }],
    }),
    live,
  );

  expect(found.map((difference) => [difference.kind, difference.name, difference.state])).toEqual([
    ['stream', 'A', 'same'],
    ['stream', 'B', 'live-only'],
    ['stream', 'GONE', 'live-only'],
    ['consumer', 'A/c', 'same'],
    ['mapping', 'm', 'same'],
    ['role', 'old', 'live-only'],
  ]);
});

test('a value that the server sets by itself is no difference', () => {
  const [a] = compareWithLive(
    design({ streams: [{ name: 'A', subjects: ['a.>', 'x.>'], duplicate_window: 0, num_replicas: 1, max_bytes: 0 }] }),
    {
      ...live,
      streams: [{ name: 'A', subjects: ['a.>', 'x.>'], duplicate_window: 120e9, num_replicas: 1, max_bytes: -1 }],
    },
  );

  expect(a).toMatchObject({ state: 'same', fields: [] });
});

test('a consumer that loses its filter gets one for everything, which is no difference afterwards', () => {
  const plan = design({ consumers: [{ stream: 'A', durable_name: 'c' }] });

  const [step] = planApply(plan, live, new Set());
  expect(step?.request).toMatchObject({ do: 'put-consumer', isNew: false, config: { filter_subject: '>' } });

  const after = {
    ...live,
    consumers: [{ stream: 'A', durable_name: 'c', filter_subject: '>', ack_policy: 'explicit' }],
  };
  expect(compareWithLive(plan, after).find(({ name }) => name === 'A/c')).toMatchObject({ state: 'same' });
});

test('an undo that takes a filter away sends one for everything', () => {
  const unfiltered = { ...live, consumers: [{ stream: 'A', durable_name: 'c', ack_policy: 'explicit' as const }] };
  const plan = design({ consumers: [{ stream: 'A', durable_name: 'c', filter_subject: 'a.b' }] });

  const [step] = planApply(plan, unfiltered, new Set());

  expect(step?.request).toMatchObject({ config: { filter_subject: 'a.b' } });
  expect(step?.undo).toMatchObject({ do: 'put-consumer', isNew: false, config: { filter_subject: '>' } });
});

test('each difference says whether the server refuses it and what data it deletes', () => {
  const [a, b] = compareWithLive(
    design({
      streams: [
        { name: 'A', subjects: ['a.>'], storage: 'memory', max_age: 5e9 },
        { name: 'B', subjects: ['b.>'], retention: 'limits' },
      ],
    }),
    live,
  );

  expect(a?.fields).toEqual([
    { field: 'subjects', plan: ['a.>'], live: ['a.>', 'x.>'], refused: null, loses: null },
    {
      field: 'storage',
      plan: 'memory',
      live: 'file',
      refused: 'you cannot change the storage of a stream',
      loses: null,
    },
    {
      field: 'max_age',
      plan: 5e9,
      live: 0,
      refused: null,
      loses: 'the stream deletes messages older than 5 s',
    },
  ]);
  expect(b?.fields[0]?.refused).toMatch(/cannot change a stream to a work queue/);
});

test('refuses what the editors of streams and consumers refuse', () => {
  const plan = design({
    streams: [{ name: 'A', subjects: ['a.>', 'x.>'], num_replicas: 3, placement: { tags: ['ssd'] }, sealed: true }],
    consumers: [{ stream: 'A', durable_name: 'c', filter_subject: 'a.*', deliver_subject: 'push' }],
  });

  const steps = planApply(plan, live, new Set());

  expect(steps.flatMap((step) => step.refused)).toEqual([
    'you cannot change replicas and placement together. Change the replicas first',
    'a design cannot seal a stream',
    'you cannot change a push consumer to a pull consumer, or the other way round',
  ]);
  expect(steps.flatMap((step) => step.loses)).toEqual([]);
});

test('removes subjects before another stream takes them, and deletes assets last', () => {
  const plan = planApply(
    design({
      streams: [
        { name: 'NEW', subjects: ['x.>'] },
        { name: 'A', subjects: ['a.>', 'y.>'] },
      ],
      consumers: [{ stream: 'NEW', durable_name: 'n' }],
    }),
    live,
    new Set(['stream:B', 'consumer:A/c', 'role:old']),
  );

  expect(plan.map((step) => step.title)).toEqual([
    'Remove subjects from A that other streams need',
    'Create stream NEW on x.>',
    'Update A: subjects',
    'Create consumer n of NEW',
    'Remove the user old',
    'Delete stream B',
    'Delete consumer A/c',
  ]);
  expect(plan.flatMap((step) => step.loses)).toEqual([
    'user old: the server disconnects its clients',
    '3 messages of B',
    'the position of c',
  ]);
});

test('names subjects that no stream stores after an apply, and what they are called in the design', () => {
  const ended = (streams: Design['streams']) => {
    const next = design({ streams });
    return endedSubjects(next, compareWithLive(next, live));
  };

  expect(ended([{ name: 'A', subjects: ['shop.a.>', 'x.>'] }])).toEqual([
    { subject: 'a.>', now: 'shop.a.>', except: [] },
  ]);
  expect(ended([{ name: 'A', subjects: ['a.>'] }])).toEqual([{ subject: 'x.>', now: null, except: [] }]);
  expect(ended([{ name: 'A', subjects: ['a.b', 'x.>'] }])).toEqual([{ subject: 'a.>', now: null, except: ['a.b'] }]);
  const renamed = planApply(design({ streams: [{ name: 'A', subjects: ['shop.a.>', 'x.>'] }] }), live, new Set());
  expect(renamed.map((step) => step.title)).toEqual(['Update A: subjects']);
});

test('deletes an overlapping stream first and refuses to change one that does not answer', () => {
  const plan = planApply(
    design({
      streams: [
        { name: 'NEW', subjects: ['b.new'] },
        { name: 'GONE', subjects: ['g'] },
      ],
    }),
    live,
    new Set(['stream:B']),
  );

  expect(plan.map((step) => [step.title, step.refused])).toEqual([
    ['Update GONE', ['no leader answers for it']],
    ['Delete stream B', []],
    ['Create stream NEW on b.new', []],
  ]);
});
