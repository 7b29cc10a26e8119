import { expect } from 'vitest';
import type { TestCore } from './test-core.ts';

interface Manifest {
  madeAt: number;
  events: Record<string, number>;
  recordings: string[];
  replay: { from: number; to: number };
}

/** Checks that a workspace of an earlier release has all its events, and that its recordings and a saved replay play. */
export async function expectTimelineAndRecordings(lab: TestCore, manifest: Manifest, path: string): Promise<void> {
  const { events } = await lab.call('timeline.range', { from: 0, to: manifest.madeAt, limit: 5_000 });
  const listed = lab.topic('recording.list', null).value.filter(({ id }) => manifest.recordings.includes(id));
  const replay = await lab.call('recording.open', { path });

  const counts = [...Map.groupBy(events, ({ kind }) => kind)].map(([kind, { length }]) => [kind, length]);
  expect(Object.fromEntries(counts)).toEqual(manifest.events);
  expect(listed).toHaveLength(manifest.recordings.length);
  expect(replay).toMatchObject({ from: manifest.replay.from, to: manifest.replay.to });
  for (const { id, from, to } of [...listed, replay]) {
    const moment = await lab.call('recording.at', { recording: id, time: (from + to) / 2 });
    expect(Object.keys(moment.values)).toContain('lab.snapshot');
  }
}
