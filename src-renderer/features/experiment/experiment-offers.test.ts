import { expect, test } from 'vitest';
import type { ExperimentEntry } from '#broker/experiment/model/experiment.ts';
import type { World } from '#renderer/state/world.ts';
import { experimentOffers } from './experiment-actions.tsx';

// Finds the files with a glob, so that a new experiment is part of this test automatically.
const files = Object.keys(import.meta.glob('../../../resources/experiments/*.yaml'));

const entries = files.map((path): ExperimentEntry => {
  const file = path.slice(path.lastIndexOf('/') + 1);
  return {
    file,
    from: 'catalogue',
    name: file,
    hypothesis: '',
    explanation: '',
    expected: 'pass',
    topic: 'nodes',
    needs: [],
    destructive: false,
    problems: [],
  };
});
const world = (over: Partial<World> = {}) =>
  ({
    isConnected: true,
    isLive: true,
    site: { kind: 'lab' },
    lab: { phase: 'ready' },
    faults: [],
    topic: (name: string) => ({ 'experiment.files': entries, 'experiment.status': { at: 'idle' } })[name],
    ...over,
  }) as Partial<World> as World;

test('every experiment of the catalogue is offered to run, with its command for a terminal', () => {
  const offers = experimentOffers(world());

  expect(entries.length).toBeGreaterThan(25);
  for (const { name, file } of entries) {
    expect(offers.find(({ title }) => title === `Run ${name}`)?.cli).toBe(
      `jetlab experiment run ${file.replace(/\.yaml$/, '')}`,
    );
  }
});

test('offers no experiment while a fault is active', () => {
  const fault = { endedAt: null } as NonNullable<World['faults']>[number];

  expect(experimentOffers(world({ faults: [fault] })).filter(({ title }) => title.startsWith('Run '))).toEqual([]);
});
