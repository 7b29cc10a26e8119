import { expect, test } from 'vitest';
import { hasWildcard, subjectMatches } from '#basics/subject/subject.ts';
import { notCaptured, sampleSubjects } from './sample-subjects.ts';

test('samples are literal and the stream captures each of them', () => {
  for (const pattern of ['orders.>', 'orders.*', 'orders.*.*.paid', '>', '*.*', 'a.*.>']) {
    const samples = sampleSubjects([pattern]);

    expect(samples.length).toBeGreaterThan(0);
    for (const sample of samples) {
      expect(hasWildcard(sample)).toBe(false);
      expect(subjectMatches(sample, pattern)).toBe(true);
    }
  }
});

test('fills the wildcards of orders.> with realistic tokens', () => {
  expect(sampleSubjects(['orders.>']).slice(0, 2)).toEqual(['orders.eu.created', 'orders.eu.paid']);
});

test('a literal subject stays as it is', () => {
  expect(sampleSubjects(['billing'])).toEqual(['billing']);
});

test('suggests samples for each of several subjects', () => {
  const samples = sampleSubjects(['a.>', 'b.>', 'c']);

  expect(samples).toContain('c');
  expect(samples.filter((sample) => sample.startsWith('b.')).length).toBe(3);
});

test('subjects that the stream does not capture are named', () => {
  expect(notCaptured(['orders.eu.paid', 'billing.x'], ['orders.>'])).toEqual(['billing.x']);
});
