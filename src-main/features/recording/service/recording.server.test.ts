import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { until } from '#broker/testing/index.ts';
import { tempFolder } from '#core/testing/temp-folder.ts';
import { TestCore } from '#core/testing/test-core.ts';
import { newStreamConfig } from '#features/config/model/stream/index.ts';
import { RECORDED_TOPICS } from '#features/contract-names.ts';
import { contract } from '#features/contracts.ts';
import { withoutPaths } from './without-paths.ts';

test('opens a recording in another workspace with the same values and without secrets or paths', async () => {
  using folder = tempFolder();
  const path = join(folder.path, 'kill.jetlab-replay');
  let secrets: string[] = [];
  let workspace = '';
  const seen: { time: number; values: Record<string, unknown> }[] = [];
  {
    await using lab = await TestCore.ready({ elections: 'quick' });
    await lab.call('stream.create', { ...newStreamConfig('event-log'), name: 'ORDERS', subjects: ['orders.>'] });
    const plan = { stream: 'ORDERS', subjects: ['orders.new'], rate: 200, size: 64 };
    await lab.call('load.start', plan);
    const load = lab.topic('load.status', null);
    const groups = lab.topic('raft.groups', null);
    await until('acks', () => load.value.at === 'running' && load.value.figures.acked > 50);
    const leader = await until(
      'ORDERS is led',
      () => groups.value.find((group) => group.id === 'stream/ORDERS')?.leader ?? null,
    );
    const recordedUntil = (what: string, is: (values: Record<string, unknown>) => boolean) =>
      until(what, async () => {
        const time = Date.now();
        const reported = await lab.call('recording.at', { recording: null, time });
        return is(reported.values) ? { time, values: reported.values } : null;
      });
    seen.push(await recordedUntil('the load is recorded', (values) => acked(values) > 50));
    await lab.call('node.kill', { node: leader });
    seen.push(await recordedUntil(`${leader} is recorded down`, (values) => stateOf(values, leader) === 'stopped'));
    seen.push(
      await recordedUntil('a new leader is recorded', (values) => ![null, leader].includes(leaderOf(values) ?? null)),
    );
    await lab.call('recording.mark', { recording: null, at: seen[1]?.time ?? 0, name: `${leader} killed` });
    const recordings = lab.topic('recording.list', null);
    const [recording] = await until('the recording is listed', () => recordings.value.length > 0 && recordings.value);
    await lab.call('recording.save', { recording: recording?.id ?? '', path });
    workspace = lab.workspace;
    const conf = readFileSync(join(lab.workspace, 'lab', 'n1', 'nats-server.conf'), 'utf8');
    secrets = [...conf.matchAll(/password:\s*"?([^"\s}]+)/g)]
      .map(([, word]) => word ?? '')
      .filter((item) => item.length > 12);
  }
  expect(secrets.length).toBeGreaterThan(0);
  expect(textOf(path)).toContain('"ORDERS"');
  expect(textOf(path)).toContain('workspace/lab/n1');
  for (const secret of [...secrets, workspace]) expect(textOf(path)).not.toContain(secret);

  await using other = await TestCore.open({ startsLab: false });
  const opened = await other.call('recording.open', { path });
  expect(opened.marks.map((mark) => mark.name)).toEqual([expect.stringMatching(/killed$/)]);
  for (const { time, values } of seen) {
    const reported = await other.call('recording.at', { recording: opened.id, time });
    expect(reported.values).toEqual(JSON.parse(withoutPaths(workspace)(JSON.stringify(values))));
    for (const name of RECORDED_TOPICS) contract[name].value.parse(reported.values[name]);
    const chunk = await other.call('recording.chunk', { recording: opened.id, time });
    expect(chunk?.frames[0]?.k).toBeDefined();
  }
  const { events } = await other.call('recording.events', { recording: opened.id, limit: 500 });
  expect(events.map((event) => event.kind)).toEqual(
    expect.arrayContaining(['load.run', 'node.kill', 'leader.elected']),
  );
  const lines = await other.call('recording.log', {
    recording: opened.id,
    until: opened.to,
    nodes: ['n1', 'n2', 'n3'],
    limit: 500,
  });
  expect(lines.lines.length).toBeGreaterThan(10);
});

interface Values {
  'load.status'?: { figures?: { acked: number } };
  'lab.snapshot'?: { nodes: { name: string; state: { at: string } }[] };
  'raft.groups'?: { id: string; leader: string | null }[];
}

const acked = (values: Values) => values['load.status']?.figures?.acked ?? 0;
const stateOf = (values: Values, node: string) =>
  values['lab.snapshot']?.nodes.find((candidate) => candidate.name === node)?.state.at;
const leaderOf = (values: Values) => values['raft.groups']?.find((group) => group.id === 'stream/ORDERS')?.leader;

/** Returns the whole content of a replay file as text, with its parts decompressed. */
function textOf(path: string): string {
  const file = readFileSync(path);
  const head = file.subarray(0, 120).toString('latin1');
  const line = head.slice(0, head.indexOf('\n') + 1);
  const length = Number(line.split(' ')[2]);
  const manifest = JSON.parse(file.subarray(line.length, line.length + length).toString()) as {
    parts: { bytes: number }[];
  };
  let at = line.length + length;
  const parts = manifest.parts.map(({ bytes }) => gunzipSync(file.subarray(at, (at += bytes))).toString());
  return JSON.stringify(manifest) + parts.join('');
}
