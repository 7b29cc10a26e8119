import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { ExperimentEntry, ExperimentRun, RunSummary } from '#broker/experiment/model/experiment.ts';
import { CliLab } from '#cli/testing/run-cli.ts';

const experiment = (replicas: number) => `name: A moment without applications
hypothesis: Nothing is lost.
stream: { name: SHORT, subjects: [short.>], num_replicas: ${replicas} }
publishers: [{ name: p1, subjects: [short.a], rate: 100 }]
steps:
  - { do: wait, for: steady, within: 60s }
  - { do: inject, id: cut, fault: { kind: link.cut, link: { client: { by: node, node: n1 } } } }
  - { do: wait, for: { fault: cut, is: proved }, within: 60s }
  - { do: heal, id: cut }
`;

test('lists and runs experiments, and verifies a saved report', async () => {
  await using lab = await CliLab.up();
  const [file, wide] = [join(lab.workspace, 'short.yaml'), join(lab.workspace, 'wide.yaml')];
  writeFileSync(file, experiment(3));
  writeFileSync(wide, experiment(5));

  expect(await lab.run('experiment', 'run', wide)).toMatchObject({
    code: 1,
    out: '',
    err: expect.stringContaining('The experiment needs 5 replicas, but the lab has 3 nodes.') as string,
  });
  const ended = await lab.json<ExperimentRun>('experiment', 'run', file);
  expect(ended).toMatchObject({ failure: null, verdict: { word: 'pass' }, stream: { replicas: 3 } });
  const verified = await lab.run('experiment', 'verify', ended.report?.json ?? '');
  expect(verified).toMatchObject({
    code: 0,
    err: '',
    out: expect.stringContaining('The report has the same verdict.') as string,
  });

  type List = { experiments: ExperimentEntry[]; runs: RunSummary[] };
  const { experiments, runs } = await lab.json<List>('experiment', 'list');
  expect(experiments.map((experiment) => experiment.file)).toContain('leader-kill.yaml');
  expect(runs).toMatchObject([{ runId: ended.runId, verdict: { word: 'pass' } }]);
  const shown = await lab.run('experiment', 'list');
  expect(shown.out).toContain('A moment without applications');
});
