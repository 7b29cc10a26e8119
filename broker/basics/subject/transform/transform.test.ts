import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { isSubset } from '../subject.ts';
import { isMappedAway, mappingLoops, mappingShares, mapSubject } from './mapping.ts';
import { fnv1a, partitionCounts, partitionOf } from './partition.ts';
import { REFUSED_TRANSFORMS, TRANSFORM_TABLE } from './testing/table.ts';
import { applyTransform, describeTransformProblem, parseTransform, transformImage } from './transform.ts';
import { bytesOf, textOf } from './utf8.ts';

const transformed = (source: string, destination: string, subject: string, random?: () => number): string | null => {
  const { transform } = parseTransform(source, destination);
  return transform === null ? null : applyTransform(transform, subject, random);
};

describe('transforms', () => {
  test.each(TRANSFORM_TABLE)('%s -> %s turns %s into %s', (source, destination, subject, result) => {
    expect(transformed(source, destination, subject)).toBe(result);
  });

  test.each(REFUSED_TRANSFORMS)('%s -> %s is refused: %s', (source, destination, rule) => {
    expect(parseTransform(source, destination).problems.map((problem) => problem.rule)).toContain(rule);
  });

  test('describes a problem with its token', () => {
    const { problems } = parseTransform('a.*', 'b.{{wildcard(2)}}');

    expect(problems.map((problem) => describeTransformProblem(problem, 'b.{{wildcard(2)}}'))).toEqual([
      'token 2, {{wildcard(2)}}: the source does not have this wildcard',
    ]);
  });

  test('uses the given random function for {{random}}', () => {
    expect(transformed('a.*', 'b.{{random(5)}}', 'a.x', () => 0.99)).toBe('b.4');
    expect(transformed('a.*', 'b.{{random(0)}}', 'a.x', () => 0.99)).toBe('b.0');
  });

  test('every result matches the pattern of possible results', async () => {
    const fn = fc.constantFrom(
      'x',
      '{{wildcard(1)}}',
      '$2',
      '{{partition(3,1,2)}}',
      '{{split(1,-)}}',
      '{{sliceFromLeft(2,2)}}',
      '{{left(1,1)}}',
    );
    const token = fc.stringMatching(/^[a-e-]{1,6}$/).filter((text) => !/^-+$|^--/.test(text));
    await fc.assert(
      fc.property(fc.array(fn, { minLength: 1, maxLength: 4 }), token, token, (destination, a, b) => {
        const { transform } = parseTransform('s.*.*', destination.join('.'));
        if (transform === null) throw new Error('refused');

        expect(isSubset(applyTransform(transform, `s.${a}.${b}`) ?? '', transformImage(transform))).toBe(true);
      }),
    );
  });
});

describe('partitions', () => {
  test('the hash is FNV-1a of 32 bits', () => {
    expect([fnv1a(''), fnv1a('a'), fnv1a('foobar')]).toEqual([0x811c9dc5, 0xe40c292c, 0xbf9cf968]);
  });

  test('distributes keys evenly and puts the same key into the same partition', () => {
    const counts = partitionCounts(
      Array.from({ length: 10_000 }, (_, i) => `order-${i}`),
      4,
    );

    expect(counts.reduce((a, b) => a + b)).toBe(10_000);
    for (const count of counts) expect(Math.abs(count - 2_500)).toBeLessThan(400);
    expect(partitionOf('x', 7)).toBe(partitionOf('x', 7));
  });

  test('converts text to bytes and back', async () => {
    await fc.assert(fc.property(fc.string({ unit: 'grapheme' }), (text) => textOf(bytesOf(text)) === text));
  });
});

describe('mappings', () => {
  test('the missing weight stays on the subject unless the subject is a destination', () => {
    expect(mappingShares({ subject: 'a', to: [{ subject: 'b', weight: 80 }] })).toEqual([
      { subject: 'b', share: 80, destination: 'b' },
      { subject: 'a', share: 20, destination: null },
    ]);
    expect(mappingShares({ subject: 'a', to: [{ subject: 'a', weight: 60 }] })).toEqual([
      { subject: 'a', share: 60, destination: 'a' },
      { subject: null, share: 40, destination: null },
    ]);
    expect(
      mappingShares({
        subject: 'a',
        to: [
          { subject: 'b', weight: 80 },
          { subject: 'c', weight: 30 },
        ],
      }),
    ).toBeNull();
    expect(mappingShares({ subject: 'a', to: [{ subject: 'b' }, { subject: 'c', cluster: 'eu' }] }, 'eu')).toEqual([
      { subject: 'c', share: 100, destination: 'c' },
    ]);
  });

  test('maps a message only once', () => {
    const mappings = [
      { subject: 'm.*', to: [{ subject: 'x.{{wildcard(1)}}', weight: 80 }] },
      { subject: 'x.*', to: [{ subject: 'y' }] },
    ];

    expect(mapSubject(mappings, 'm.a').map((to) => [to.subject, to.share])).toEqual([
      ['x.a', 80],
      ['m.a', 20],
    ]);
    expect(mapSubject(mappings, 'other')).toEqual([{ subject: 'other', share: 100, destination: null }]);
  });

  test('finds circular mappings', () => {
    expect(
      mappingLoops([
        { subject: 'a', to: [{ subject: 'b' }] },
        { subject: 'b', to: [{ subject: 'c' }] },
        { subject: 'c', to: [{ subject: 'a' }] },
        { subject: 'd', to: [{ subject: 'd', weight: 50 }] },
      ]),
    ).toEqual([[0, 1, 2]]);
  });

  test.each([
    ['a.x', [{ subject: 'a.*', to: [{ subject: 'b' }] }], true],
    ['a.x', [{ subject: 'a.y', to: [{ subject: 'b' }] }], false],
    ['a.x', [{ subject: 'a.*', to: [{ subject: 'b', weight: 90 }] }], false],
    ['a.x', [{ subject: 'a.*', to: [{ subject: 'a.{{wildcard(1)}}' }] }], false],
    ['a.*', [{ subject: 'a.x', to: [{ subject: 'b' }] }], false],
    [
      'a.x',
      [
        { subject: 'a.x', to: [{ subject: 'b' }] },
        { subject: 'c', to: [{ subject: 'a.x' }] },
      ],
      false,
    ],
  ])('whether nothing arrives on %s after %j: %s', (subject, mappings, answer) => {
    expect(isMappedAway(subject, mappings)).toBe(answer);
  });
});
