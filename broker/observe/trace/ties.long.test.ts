import { expect, test } from 'vitest';
import { startTestCluster } from '#broker/testing/index.ts';
import { compareTies } from './testing/compare-ties.ts';
import type { SystemKind } from './testing/generated-system.ts';

const ORDERS = 100;
/** For each kind, so many systems run on one node, and one more on three nodes with a killed leader. */
const SYSTEMS = 3;
const FIRST_SEED = Number(process.env['JETLAB_SEED'] ?? 0);
const KINDS = (['uuid', 'number', 'header', 'traceparent', 'none'] as const)
  .flatMap((ids) => ([1, 20] as const).map((handlers) => ({ ids, handlers })))
  .map((kind, at) => ({ ...kind, seed: FIRST_SEED + 10 * at }));

test.each(KINDS)(
  'ids: $ids, $handlers handlers: no known tie is wrong',
  async ({ seed, ...kind }) => {
    const run = async (own: SystemKind, at: number) => {
      await using lab = await startTestCluster(own.killsLeader ? { elections: 'quick' } : { servers: 1 });
      return await compareTies(lab, own, seed + at, ORDERS);
    };
    const all = [];
    for (let at = 0; at <= SYSTEMS; at++) all.push(await run({ ...kind, killsLeader: at === SYSTEMS }, at));
    const [ties = 0, found = 0, missed = 0, guessed, guessedRight] = (
      ['ties', 'found', 'missed', 'guessed', 'guessedRight'] as const
    ).map((figure) => all.reduce((sum, each) => sum + each[figure], 0));
    console.info(
      `${kind.ids}, ${kind.handlers}: ${found} of ${ties} ties found, ${missed} missed with one message for the id; ${guessedRight} of ${guessed} guesses right`,
    );

    expect(all.flatMap(({ wrong }) => wrong)).toEqual([]);
    expect(ties).toBeGreaterThanOrEqual(ORDERS * SYSTEMS);
    // If a program is handling two messages with one id at once, nothing tells which of them a result is for.
    if (kind.ids === 'none') expect(found).toBe(0);
    // Among many handlers, a short number counts as an id only by the timing, which a busy machine blurs.
    else expect(missed / ties).toBeLessThanOrEqual(kind.ids === 'number' && kind.handlers > 1 ? 0.15 : 0.01);
  },
  300_000,
);
