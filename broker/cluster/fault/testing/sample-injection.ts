import type { FaultRecipe, Injection } from '../model/fault.ts';

let nextId = 1;

/**
 * Builds an `Injection` for tests. By default it is an active, proved cut between n1 and n3, started from the window.
 */
export function sampleInjection(recipe: FaultRecipe, over: Partial<Injection> = {}): Injection {
  return {
    id: `f${nextId++}`,
    recipe,
    title: 'n3–n1 cut',
    resolved: ['n3-n1'],
    nodes: ['n1', 'n3'],
    by: 'app',
    startedAt: 1_000,
    boundMs: 60_000,
    proof: { state: 'proved', evidence: 'no route in /routez of n1 and n3', at: 1_300, tookMs: 300 },
    endedAt: null,
    endedBy: null,
    healed: null,
    undo: 'heals',
    facts: {},
    ...over,
  };
}

/** The link from n2 to n3, as the `link` field of a fault recipe. */
export const n2n3 = { from: { by: 'node', node: 'n2' }, to: { by: 'node', node: 'n3' } } as const;
