import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { CliLab } from '#cli/testing/run-cli.ts';

const KILL_TWO = `name: Kill two
hypothesis: The stream comes back
stream: { name: EXP_K, subjects: [exp.k.>], num_replicas: 3 }
publishers: [{ name: web, subjects: [exp.k.o], rate: 20 }]
steps:
  - { do: wait, for: steady, within: 30s }
  - { do: inject, id: f, fault: { kind: node.kill, aim: { by: follower, group: stream/EXP_K } } }
  - { do: inject, id: l, fault: { kind: node.kill, aim: { by: leader, group: stream/EXP_K } } }
`;

test('on five nodes, the faults hit the leader and a follower of the stream that the requests use', async () => {
  await using cli = await CliLab.up();
  await cli.json('resize', '5');
  await cli.json('stream', 'add', 'S', '--subjects', 's', '--replicas', '3');
  const [request, experiment] = [join(cli.workspace, 's.yaml'), join(cli.workspace, 'kill.yaml')];
  writeFileSync(request, 'jetlab: request\nsubject: s\ntimeout: 500ms\n');
  writeFileSync(experiment, KILL_TWO);
  const [stream] = (await cli.json('streams')) as { replicas: string[] }[];

  const { out, err } = await cli.run('request', 'run', request, '--during', experiment);

  expect(out, err).toMatch(/A fault hit n\d, the leader of S/);
  expect(stream?.replicas.filter((node) => out.includes(`${node} killed`))).toHaveLength(2);
}, 180_000);
