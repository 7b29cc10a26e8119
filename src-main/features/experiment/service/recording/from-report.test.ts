import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { tempFolder } from '#core/testing/temp-folder.ts';
import { contract } from '#features/contracts.ts';
import { describeReplay } from '#features/recording/service/describe-replay.ts';
import { TestRecording } from '#features/recording/service/testing/test-recording.ts';
import { experimentReports } from './from-report.ts';

test('opens an experiment report as a recording of its run', async () => {
  using folder = tempFolder();
  await using session = new TestRecording(folder.path, {}, experimentReports);
  const sample = fileURLToPath(new URL('../../../../../resources/samples/leader-kill.json', import.meta.url));

  const opened = await session.host.call('recording.open', { path: sample });

  expect(opened).toMatchObject({ origin: 'experiment', name: 'Kill the leader under load, run 1', kept: true });
  const runAt = async (time: number) => {
    const { values } = await session.host.call('recording.at', { recording: opened.id, time });
    expect(Object.keys(values)).toEqual(['experiment.status']);
    const status = contract['experiment.status'].value.parse(values['experiment.status']);
    if (status.at !== 'run') throw new Error('there is no run');
    return status.run;
  };
  const half = await runAt(opened.from + (opened.to - opened.from) / 2);
  const end = await runAt(opened.to);
  expect(half).toMatchObject({ at: 'running', verdict: null });
  expect(half.samples.length).toBeLessThan(end.samples.length);
  expect(half.figures.acked).toBeLessThan(end.figures.acked);
  expect(half.figures.lost).toBeNull();
  expect(end).toMatchObject({ at: 'ended', verdict: { word: 'pass' } });
  const { events } = await session.host.call('recording.events', { recording: opened.id, limit: 500 });
  expect(events.map((event) => event.kind)).toEqual(
    expect.arrayContaining(['load.run', 'node.kill', 'leader.elected', 'publish.gap']),
  );

  // A recording that was made from a report keeps `origin: 'experiment'` when it is saved as a file.
  const path = join(folder.path, 'run.jetlab-replay');
  await session.host.call('recording.save', { recording: opened.id, path });
  await expect(describeReplay(path, experimentReports)).resolves.toMatchObject({
    origin: 'experiment',
    events: events.length,
  });
});
