import { afterEach, describe, expect, test } from 'vitest';
import { forAllTests } from '#broker/testing/for-all-tests.ts';
import { until } from '#broker/testing/index.ts';
import type { FaultRecipe } from './model/fault.ts';
import { between, node, FaultCluster } from './testing/fault-cluster.ts';

const bench = forAllTests(() => FaultCluster.open());
afterEach(async () => {
  await bench.injector.clearAll();
  await bench.whole();
  expect(bench.healed.filter((word) => !word.endsWith('proved') || word.endsWith('unproved'))).toEqual([]);
});

const client = { client: node('n2') };

describe('each fault of a link is proved', () => {
  test.each<{ recipe: FaultRecipe; title: string; evidence: RegExp }>([
    {
      recipe: { kind: 'link.cut', link: between('n1', 'n2') },
      title: 'n1–n2 cut',
      evidence: /^No route between n1 and n2 in \/routez of n1, n2\.$/,
    },
    {
      recipe: { kind: 'link.cut', link: client },
      title: 'client link of n2 cut',
      evidence: /^The connection of a new client to n2 was reset after \d+ ms\.$/,
    },
    {
      recipe: { kind: 'link.black-hole', link: between('n3', 'n1') },
      title: 'n3–n1 black hole',
      evidence: /^No route between n3 and n1 in \/routez of n1, n3\.$/,
    },
    {
      recipe: { kind: 'link.black-hole', link: client },
      title: 'client link of n2 black hole',
      evidence: /^A new client connected to n2\. Within 700 ms it got no greeting/,
    },
    {
      recipe: { kind: 'link.hold', link: between('n2', 'n1'), direction: 'forward' },
      title: 'n2 → n1 held',
      evidence: /^n2 → n1: Jetlab sent \d+ messages in 700 ms; 0 arrived, 0 bytes passed\.$/,
    },
    {
      recipe: { kind: 'link.hold', link: { around: node('n3') }, direction: 'backward' },
      title: 'routes of n3 (in) held',
      evidence: /^n1 → n3: .* 0 arrived, 0 bytes passed\. n2 → n3: .* 0 arrived, 0 bytes passed\.$/,
    },
    {
      recipe: { kind: 'link.hold', link: client, direction: 'forward' },
      title: 'client link of n2 (to the node) held',
      evidence: /the greeting of the server, but no answer to a ping\.$/,
    },
    {
      recipe: { kind: 'link.latency', link: between('n1', 'n3'), direction: 'both', ms: 60, jitterMs: 0, seed: 1 },
      title: 'n1–n3 +60 ms',
      evidence: /^n1–n3 and back: \d+ ms measured, \d+ ms expected/,
    },
    {
      recipe: { kind: 'link.latency', link: between('n2', 'n1'), direction: 'forward', ms: 80, jitterMs: 20, seed: 5 },
      title: 'n2 → n1 +80 ± 20 ms',
      evidence: /^n2–n1 and back: \d+ ms measured, \d+ ms expected/,
    },
    {
      recipe: { kind: 'link.latency', link: client, direction: 'backward', ms: 100, jitterMs: 0, seed: 1 },
      title: 'client link of n2 (to the applications) +100 ms',
      evidence: /^client link of n2 and back: \d+ ms measured, \d+ ms expected/,
    },
    {
      recipe: { kind: 'link.bandwidth', link: between('n1', 'n2'), direction: 'backward', bytesPerSecond: 200_000 },
      title: 'n2 → n1 200 kB/s',
      evidence: /^n2 → n1: \d+ kB\/s measured while more data was waiting, 200 kB\/s expected\.$/,
    },
    {
      recipe: { kind: 'link.bandwidth', link: client, direction: 'forward', bytesPerSecond: 1_000_000 },
      title: 'client link of n2 (to the node) 1.0 MB/s',
      evidence: /measured while more data was waiting, 1\.0 MB\/s expected\.$/,
    },
    {
      recipe: { kind: 'link.slice', link: between('n2', 'n3'), direction: 'forward', maxBytes: 500, delayMs: 10 },
      title: 'n2 → n3 in slices of 500 B, 10 ms',
      evidence: /^n2 → n3: .* 50 kB\/s expected\.$/,
    },
    {
      recipe: { kind: 'link.slow-close', link: client, delayMs: 200 },
      title: 'client link of n2 closed 200 ms late',
      evidence: /came back after \d+ ms, 400 ms expected\.$/,
    },
    {
      recipe: { kind: 'link.slow-close', link: between('n1', 'n2'), delayMs: 200 },
      title: 'n1–n2 closed 200 ms late',
      evidence: /came back after \d+ ms, 400 ms expected\.$/,
    },
  ])('$title', async ({ recipe, title, evidence }) => {
    const injection = await bench.prove(recipe);

    expect(injection.title).toBe(title);
    expect(injection.proof.evidence).toMatch(evidence);
    expect(injection.proof.state).toBe('proved');
  });
});

describe('a fault that has ended', () => {
  test.each<{ recipe: FaultRecipe; evidence: RegExp }>([
    {
      recipe: { kind: 'link.cut', link: between('n1', 'n2') },
      evidence: /^n1 and n2 both list their route in \/routez, round trip \d+\.\d ms\.$/,
    },
    {
      recipe: { kind: 'link.latency', link: client, direction: 'both', ms: 200, jitterMs: 0, seed: 1 },
      evidence: /^n2 answered a new client within \d+\.\d ms\.$/,
    },
  ])('is proved to be healed: $recipe.kind', async ({ recipe, evidence }) => {
    const { id } = await bench.prove(recipe);

    await bench.injector.clear(id);

    expect(bench.latest(id)).toMatchObject({ endedBy: 'you', healed: { state: 'pending' } });
    const healed = await until('it is seen to be healed', () => {
      const now = bench.latest(id).healed;
      return now?.state === 'pending' ? null : now;
    });
    expect(healed.evidence).toMatch(evidence);
    expect(healed.state).toBe('proved');
  });

  test('is not healed while another fault affects its link', async () => {
    const cut = await bench.prove({ kind: 'link.cut', link: between('n1', 'n2') });
    const isolated = await bench.inject({ kind: 'split', groups: [[node('n1')]], how: 'cut' });

    await bench.injector.clear(cut.id);
    await bench.injector.proofOf(isolated.id);

    expect(bench.latest(cut.id).healed).toMatchObject({ state: 'pending' });
  });
});

describe('several faults at once', () => {
  test('heals a delay and a bandwidth limit of one link separately', async () => {
    const delay = await bench.prove({
      kind: 'link.latency',
      link: between('n1', 'n2'),
      direction: 'forward',
      ms: 70,
      jitterMs: 0,
      seed: 1,
    });
    const limit = await bench.prove({
      kind: 'link.bandwidth',
      link: between('n1', 'n2'),
      direction: 'backward',
      bytesPerSecond: 300_000,
    });
    expect([delay.proof.state, limit.proof.state]).toEqual(['proved', 'proved']);
    expect(await modeOf('n1-n2')).toMatchObject({
      at: 'shape',
      up: { latency: { ms: 70 }, bandwidth: null },
      down: { latency: null, bandwidth: { bytesPerSecond: 300_000 } },
    });

    await bench.injector.clear(delay.id);

    expect(await modeOf('n1-n2')).toMatchObject({ at: 'shape', up: { latency: null } });
    expect(bench.injector.set.map(({ id }) => id)).toEqual([limit.id]);
  });

  test('a later delay replaces the earlier one and is proved', async () => {
    const latency = {
      kind: 'link.latency',
      link: between('n2', 'n3'),
      direction: 'both',
      jitterMs: 0,
      seed: 1,
    } as const;
    const first = await bench.prove({ ...latency, ms: 40 });
    const second = await bench.prove({ ...latency, ms: 90 });

    expect(second.proof).toMatchObject({ state: 'proved' });
    expect(bench.latest(first.id)).toMatchObject({ endedBy: 'replaced', proof: { state: 'proved' } });
    expect(bench.injector.set.map(({ id }) => id)).toEqual([second.id]);
  });

  test('a link that was cut before a split stays cut when the split is healed', async () => {
    const cut = await bench.prove({ kind: 'link.cut', link: between('n1', 'n2') });
    const split = await bench.prove({ kind: 'split', groups: [[node('n1')]], how: 'cut' });
    expect([cut.proof.state, split.proof.state]).toEqual(['proved', 'proved']);

    await bench.injector.clear(split.id);

    expect(await modeOf('n1-n2')).toEqual({ at: 'reset' });
    expect(await modeOf('n3-n1')).toEqual({ at: 'pass' });
  });
});

describe('splits', () => {
  test.each<{ recipe: FaultRecipe; title: string; resolved: string[] }>([
    {
      recipe: { kind: 'split', groups: [[node('n1')]], how: 'cut' },
      title: 'isolation of n1',
      resolved: ['n1-n2', 'n3-n1'],
    },
    {
      recipe: { kind: 'split', groups: [[node('n1')], [node('n2')], [node('n3')]], how: 'cut' },
      title: 'split of n1, n2, and n3',
      resolved: ['n1-n2', 'n3-n1', 'n2-n3'],
    },
    {
      recipe: { kind: 'split.hub', hub: node('n2'), how: 'cut' },
      title: 'all connected only to n2',
      resolved: ['n3-n1'],
    },
  ])('$title', async ({ recipe, title, resolved }) => {
    const injection = await bench.prove(recipe);

    expect(injection).toMatchObject({ title, resolved, proof: { state: 'proved' } });
    expect(injection.proof.evidence).toMatch(/^No route between .* in \/routez of .*\.$/);
  });

  test.each<{ recipe: FaultRecipe; reason: string }>([
    {
      recipe: { kind: 'split', groups: [[node('n1'), node('n2'), node('n3')]], how: 'cut' },
      reason: 'no link between',
    },
    { recipe: { kind: 'split', groups: [[node('n1')], [node('n1')]], how: 'cut' }, reason: 'n1 is in two groups' },
    { recipe: { kind: 'link.cut', link: between('n1', 'n1') }, reason: 'both ends are n1' },
  ])('refuses the fault: $reason', async ({ recipe, reason }) => {
    await expect(bench.inject(recipe)).rejects.toThrow(reason);
    expect(bench.injector.set).toEqual([]);
  });
});

async function modeOf(link: string): Promise<unknown> {
  return (await bench.context.linkStats()).find(({ id }) => id === link)?.mode;
}
