import { spread } from './statistics.ts';

/** How many times as fast as its baseline Jetlab is. */
export interface Ratio {
  bareMs: ReturnType<typeof spread>;
  jetlabMs: ReturnType<typeof spread>;
  ratio: ReturnType<typeof spread>;
  atLeast: number;
}

/** Times both in turns, after one round to warm up. */
export async function ratioOf(
  bare: () => Promise<unknown>,
  jetlab: () => Promise<unknown>,
  { rounds, atLeast }: { rounds: number; atLeast: number },
): Promise<Ratio> {
  const pairs: [number, number][] = [];
  for (let round = 0; round <= rounds; round += 1) pairs.push([await timeOf(bare), await timeOf(jetlab)]);
  const of = (figure: (pair: [number, number]) => number, digits: number) => spread(pairs.slice(1).map(figure), digits);
  return { bareMs: of(([ms]) => ms, 0), jetlabMs: of(([, ms]) => ms, 0), ratio: of(([a, b]) => a / b, 2), atLeast };
}

/** A sentence for each ratio among the figures of a measure that misses its target. */
export function missesIn(measure: string, figures: object): string[] {
  return Object.entries(figures as Record<string, Partial<Ratio> | null>).flatMap(([name, figure]) => {
    const { ratio, atLeast } = figure ?? {};
    const misses = ratio !== undefined && atLeast !== undefined && ratio.median < atLeast;
    return misses ? `${measure}, ${name}: ratio ${ratio.median}, wanted at least ${atLeast}.` : [];
  });
}

async function timeOf(work: () => Promise<unknown>): Promise<number> {
  const startedAt = performance.now();
  await work();
  return performance.now() - startedAt;
}
