import * as fc from 'fast-check';
import '../../scripts/test/seed.ts';

/** The random choices of one action. fast-check makes them, so that it can shrink them. */
export interface Dice {
  /** One of the options. Without any, the action is skipped. */
  pick<T>(options: readonly T[]): T;
  /** Adds what the action does to the story that a failure prints. */
  tell(text: string): void;
}

/** What a user does to a thing and its model, and what must hold after every action. */
export interface Area<World extends AsyncDisposable> {
  open(dice: Dice): Promise<World>;
  actions: Record<string, (world: World, dice: Dice) => unknown>;
  check(world: World): unknown;
}

class Impossible extends Error {}

const rolls = fc.array(fc.nat(9_999), { minLength: 8, maxLength: 8 });

/**
 * How many sequences to run: `few` in `npm test`, `many` in CI. `JETLAB_TEST_SEQUENCES` sets another number.
 */
export function sequenceCount(few: number, many: number): number {
  return Number(process.env['JETLAB_TEST_SEQUENCES'] ?? (process.env['JETLAB_TEST_CASES'] ? many : few));
}

const SHRINK_MS = 120_000;

/**
 * Runs seeded sequences of 20 to 50 actions, each in a new world. After a failure it drops the actions that the failure
 * does not need, for two minutes at most, and reports the rest.
 *
 * @param options.offset is added to the seed
 */
export async function runSequences<World extends AsyncDisposable>(
  area: Area<World>,
  { count, offset = 0, shrinks = true }: { count: number; offset?: number; shrinks?: boolean },
): Promise<void> {
  const shrinkMs = shrinks ? Number(process.env['JETLAB_TEST_SHRINK_MS'] ?? SHRINK_MS) : 0;
  const action = fc.record({ name: fc.noBias(fc.constantFrom(...Object.keys(area.actions))), rolls: fc.noBias(rolls) });
  const sequence = fc.array(fc.option(fc.noShrink(action), { freq: 1_000_000 }), {
    minLength: 20,
    maxLength: 50,
    size: 'max',
  });
  let failure: { story: string[]; error: unknown; at: number } | undefined;
  let number = offset;
  const property = fc.property(fc.noShrink(fc.noBias(rolls)), fc.noBias(sequence), async (start, actions) => {
    if (failure !== undefined && Date.now() >= failure.at + shrinkMs) return;
    if (failure === undefined) number += 1;
    const story: string[] = [];
    try {
      await using world = await area.open(diceOf(start, story));
      for (const next of actions) {
        if (next === null) continue;
        try {
          await area.actions[next.name]?.(world, diceOf(next.rolls, story));
        } catch (error) {
          if (error instanceof Impossible) continue;
          throw error;
        }
        await area.check(world);
      }
    } catch (error) {
      failure = { story, error, at: failure?.at ?? Date.now() };
      throw error;
    }
  });
  const { seed = Date.now() % 1e9 } = fc.readConfigureGlobal();
  await fc.assert(property, { numRuns: count, seed: seed + offset }).catch((thrown: unknown) => {
    const { story = [], error = thrown } = failure ?? {};
    const lines = [`Sequence ${number} of the seed ${seed} fails:`, ...story.map((line) => `  ${line}`)];
    throw new Error([...lines, error instanceof Error ? error.message : String(error)].join('\n'), { cause: error });
  });
}

function diceOf(numbers: readonly number[], story: string[]): Dice {
  let used = 0;
  return {
    pick(options) {
      if (options.length === 0) throw new Impossible();
      // Later rounds through the numbers divide them, so that they do not repeat the earlier picks.
      const number = Math.floor((numbers[used % numbers.length] ?? 0) / 7 ** Math.floor(used++ / numbers.length));
      return options[number % options.length] as (typeof options)[number];
    },
    tell: (text) => void story.push(text),
  };
}
