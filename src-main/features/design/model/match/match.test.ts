import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { nearMiss } from '#basics/subject/near-miss.ts';
import { PatternIndex } from '#basics/subject/pattern-index.ts';
import { subjectIntersection } from '#basics/subject/subject-intersection.ts';
import { isSubset, subjectMatches, subjectsCollide } from '#basics/subject/subject.ts';
import { caseCount } from '#broker/testing/case-count.ts';
import { emptyDesign, type Design } from '../document.ts';
import { placeholdersByName } from '../placeholder.ts';
import { Coverage, extentOf } from './coverage.ts';
import { matchTest } from './match-test.ts';

const token = fc.constantFrom('a', 'b', 'c', '*');
const pattern = fc
  .tuple(fc.array(token, { maxLength: 4 }), fc.boolean())
  .filter(([tokens, tail]) => tokens.length > 0 || tail)
  .map(([tokens, tail]) => [...tokens, ...(tail ? ['>'] : [])].join('.'));
/**
 * Every literal subject of up to five tokens that can be built from three words. That is enough to distinguish patterns
 * with four tokens.
 */
const literals = Array.from({ length: 5 }, (_, i) => i + 1).flatMap((length) =>
  Array.from({ length: 3 ** length }, (_, n) =>
    Array.from({ length }, (_, i) => 'abc'[Math.floor(n / 3 ** i) % 3]).join('.'),
  ),
);
const naive = (p: string): string[] => literals.filter((literal) => subjectMatches(literal, p));

describe('subjects as sets', () => {
  test('the intersection of two patterns matches exactly the subjects that both match', async () => {
    await fc.assert(
      fc.property(pattern, pattern, (a, b) => {
        const both = subjectIntersection(a, b);

        expect(both === null ? [] : naive(both)).toEqual(naive(a).filter((literal) => naive(b).includes(literal)));
        expect(both !== null).toBe(subjectsCollide(a, b));
        expect(nearMiss(a, b) === null).toBe(both !== null);
      }),
      { numRuns: caseCount(200) },
    );
  });

  test('the index finds the same patterns as a comparison of each, also after removals', async () => {
    await fc.assert(
      fc.property(
        fc.array(pattern, { maxLength: 12 }),
        fc.array(fc.nat(), { maxLength: 4 }),
        pattern,
        (patterns, gone, asked) => {
          const index = new PatternIndex<number>();
          for (const [at, one] of patterns.entries()) index.add(one, at);
          const left = new Map(patterns.entries());
          for (const n of gone) {
            const at = patterns.length === 0 ? 0 : n % patterns.length;
            index.remove(patterns[at] ?? '', at);
            left.delete(at);
          }

          const expected = [...left].filter(([, one]) => subjectsCollide(one, asked)).map(([at]) => at);
          expect([...index.colliding(asked)].toSorted((a, b) => a - b)).toEqual(expected);
          expect(index.hasColliding(asked)).toBe(expected.length > 0);
          expect(index.size).toBe(left.size);
        },
      ),
      { numRuns: caseCount(300) },
    );
  });

  test.each([
    ['orders.eu.paid', 'orders.*.shipped', { token: 2, why: 'differs', agreed: 2 }],
    ['orders.eu', 'orders.*.shipped', { token: 2, why: 'missing', agreed: 2 }],
    ['orders.eu.x.y', 'orders.*.x', { token: 3, why: 'more', agreed: 3 }],
    ['orders.eu', 'orders.>', null],
  ])('the first mismatch of %s with %s is %j', (subject, wanted, miss) => {
    expect(nearMiss(subject, wanted)).toEqual(miss);
  });
});

describe('coverage', () => {
  const regions = placeholdersByName([
    { name: 'region', type: 'enum', values: ['eu', 'us'] },
    { name: 'n', type: 'integer' },
  ]);

  test.each([
    ['orders.{region}.made', ['orders.>'], 'all'],
    ['orders.{region}.made', ['orders.eu.*'], 'part'],
    ['orders.{region}.made', ['orders.eu.*', 'orders.us.made'], 'all'],
    ['orders.{region}.made', ['orders.asia.*'], 'none'],
    ['orders.{n}.made', ['orders.new.*'], 'none'],
    ['orders.{n}.made', ['orders.5.*'], 'part'],
    ['orders.{other}.made', ['orders.x.*'], 'part'],
    ['orders.>', ['orders.*'], 'part'],
  ])('how much of %s the patterns %j capture: %s', (subject, patterns, extent) => {
    expect(extentOf(subject, patterns, regions)).toBe(extent);
  });

  test('gives the same answer for many streams as for each stream alone', async () => {
    await fc.assert(
      fc.property(
        fc.array(fc.array(pattern, { minLength: 1, maxLength: 3 }), { maxLength: 6 }),
        pattern,
        (streams, subject) => {
          const named = streams.map((subjects, at) => ({ name: `S${at}`, subjects }));
          const coverage = new Coverage({ streams: named, placeholders: [] });

          const expected = named.flatMap(({ name, subjects }) => {
            const extent = extentOf(subject, subjects, new Map());
            return extent === 'none' ? [] : [[name, extent]];
          });
          expect(coverage.capturesOf(subject).map((capture) => [capture.stream, capture.extent])).toEqual(expected);
          for (const { subjects } of named) {
            if (subjects.some((candidate) => isSubset(subject, candidate)))
              expect(extentOf(subject, subjects, new Map())).toBe('all');
          }
        },
      ),
    );
  });
});

test('shows who receives a subject and at which token a filter does not match', () => {
  const design: Design = {
    ...emptyDesign('shop'),
    subjects: [
      { subject: 'orders.{region}.{id}.paid', subscribers: ['ui', { name: 'mail', queue: 'mailers' }] },
      { subject: 'orders.{region}.{id}.created' },
    ],
    streams: [{ name: 'ORDERS', subjects: ['orders.>'] }],
    consumers: [
      { stream: 'ORDERS', durable_name: 'billing', filter_subject: 'orders.*.*.paid' },
      { stream: 'ORDERS', durable_name: 'notify', filter_subject: 'orders.*.shipped' },
    ],
    mappings: [{ subject: 'old.*', to: [{ subject: 'orders.eu.{{wildcard(1)}}.paid' }] }],
    roles: [{ name: 'shop', publish: { allow: ['orders.>'], deny: ['orders.*.*.paid'] } }],
  };

  const test1 = matchTest(design, 'orders.eu-west.8f31c2.paid');
  expect(test1.reaches.map((reach) => [reach.kind, reach.name, reach.reached, reach.miss?.token ?? null])).toEqual([
    ['stream', 'ORDERS', 'all', null],
    ['consumer', 'ORDERS/billing', 'all', null],
    ['subscriber', 'ui', 'all', null],
    ['queue', 'mail/mailers', 'all', null],
    ['consumer', 'ORDERS/notify', 'no', 2],
  ]);
  expect(test1.roles[0]?.publish).toMatchObject({ allowed: false, by: 'orders.*.*.paid', because: 'deny' });
  expect(test1.planned).toEqual(['orders.{region}.{id}.paid']);

  const test2 = matchTest(design, 'old.7');
  expect(test2.mapped).toEqual([
    { subject: 'orders.eu.7.paid', share: 100, destination: 'orders.eu.{{wildcard(1)}}.paid' },
  ]);
  expect(test2.reaches.filter((reach) => reach.reached === 'all').map((reach) => reach.name)).toEqual([
    'ORDERS',
    'ORDERS/billing',
    'ui',
    'mail/mailers',
    'old.*',
  ]);

  expect(matchTest(design, 'orders.{region}.>').reaches.find((reach) => reach.name === 'ORDERS/billing')).toMatchObject(
    {
      reached: 'part',
      common: 'orders.*.*.paid',
    },
  );
});

test('says what the planned streams do with a message, by the rules of the servers', () => {
  const design: Design = {
    ...emptyDesign('shop'),
    streams: [
      { name: 'ORDERS', subjects: ['orders.>'], subject_transform: { src: 'orders.*', dest: 'kept.{{wildcard(1)}}' } },
      { name: 'JOBS', subjects: ['jobs.>'], retention: 'interest' },
      { name: 'VOTES', subjects: ['votes.>'], allow_msg_counter: true },
    ],
    consumers: [
      { stream: 'ORDERS', durable_name: 'archive', filter_subject: 'kept.*' },
      { stream: 'ORDERS', durable_name: 'old', filter_subject: 'orders.*' },
    ],
    mappings: [{ subject: 'half.a', to: [{ subject: 'orders.a', weight: 50 }] }],
  };
  const { outcome, reaches } = matchTest(design, 'orders.new');

  expect(outcome).toMatchObject({ at: 'stored', stream: 'ORDERS', subject: 'kept.new' });
  expect(reaches.filter(({ kind }) => kind === 'consumer').map(({ name, reached }) => [name, reached])).toEqual([
    ['ORDERS/archive', 'all'],
  ]);
  expect(matchTest(design, 'jobs.a').outcome).toMatchObject({ goneFor: 'no-interest' });
  expect(matchTest(design, 'votes.a').outcome).toMatchObject({ at: 'refused', code: 10169 });
  expect(matchTest(design, 'half.a').outcome).toMatchObject({ at: 'unknown' });
  expect(matchTest(design, 'nobody').outcome).toEqual({ at: 'unheard' });
  expect(matchTest(design, 'orders.*').outcome).toBeNull();
});

test('a consumer gets a part of a wildcard if its stream stores only a part', () => {
  const design = {
    ...emptyDesign('x'),
    streams: [{ name: 'EU', subjects: ['orders.eu.>'] }],
    consumers: [{ stream: 'EU', durable_name: 'all' }],
  };

  const reached = (subject: string) =>
    matchTest(design, subject).reaches.find((reach) => reach.kind === 'consumer')?.reached;

  expect([reached('orders.*.made'), reached('orders.eu.*')]).toEqual(['part', 'all']);
});
