import { expect, test } from 'vitest';
import { inRotation } from '#broker/testing/in-rotation.ts';
import { CliLab } from '#cli/testing/run-cli.ts';
import { tryGenerated, type Comparison } from './testing/generated-trial.ts';
import { partsOf } from './testing/parts.ts';

/** `JETLAB_PROGRAMS=41-60` tries other seeds, and `JETLAB_PROGRAMS=7,12` single ones. */
const SEEDS = (process.env['JETLAB_PROGRAMS'] ?? '1-210').split(',').flatMap((range) => {
  const [first = 1, last = first] = range.split('-').map(Number);
  return Array.from({ length: last - first + 1 }, (_, i) => first + i);
});
/** A trial mostly waits, so several labs run side by side. */
const LABS = Number(process.env['JETLAB_LABS'] ?? 4);
const SITUATIONS = [
  'ack-lost',
  'publish-lost',
  'no-responders',
  'delivery-lost',
  'redelivery',
  'cut',
  'crash',
] as const;

test('the report agrees with the logs of programs made at random', { timeout: 300_000 * SEEDS.length }, async () => {
  const seeds = inRotation(SEEDS, 12).values();
  const all: Comparison[] = [];

  await Promise.all(
    Array.from({ length: Math.min(LABS, SEEDS.length) }, async () => {
      await using lab = await CliLab.up('--ephemeral');
      for (const seed of seeds) {
        const comparison = await tryGenerated(lab, partsOf(seed), SITUATIONS);
        console.log([comparison.story, ...comparison.contradictions].join(' !! '));
        all.push(comparison);
      }
    }),
  );

  expect(all.filter(({ contradictions }) => contradictions.length > 0)).toEqual([]);
  const inconclusive = all.filter(({ outcome }) => outcome === 'inconclusive').map(({ story }) => story);
  expect(inconclusive.length, inconclusive.join('\n')).toBeLessThanOrEqual(Math.ceil(all.length / 10));
});
