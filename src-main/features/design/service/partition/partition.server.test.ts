import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { jetstream, jetstreamManager } from '@nats-io/jetstream';
import { expect, onTestFinished, test } from 'vitest';
import { partitionOf } from '#basics/subject/transform/partition.ts';
import { forAllTests } from '#broker/testing/for-all-tests.ts';
import { hasPython } from '#broker/testing/has-python.ts';
import { until } from '#broker/testing/index.ts';
import { TestCore } from '#core/testing/test-core.ts';
import { emptyDesign, type Design } from '../../model/document.ts';
import { applyChange } from '../../model/edit/change.ts';
import { WORKER_LANGUAGES, workerCode, type WorkerLanguage } from '../../model/partition/code/index.ts';
import { acceptPartitions, proposePartitions } from '../../model/partition/propose.ts';
import { printDesign } from '../../model/text/print.ts';

const core = forAllTests(() => TestCore.ready());
const KEYS = ['a', 'b', 'c', 'd', 'e', 'f', 'g', 'h'];
const TIMEOUT = { withinMs: 90_000 };

/** The environment in which Go finds the NATS client from Debian's package golang-github-nats-io-go-nats-dev. */
const GO = { env: { ...process.env, GO111MODULE: 'off', GOPATH: '/usr/share/gocode' } };
const IS_HERE = {
  typescript: true,
  python: hasPython('nats.js'),
  go: spawnSync('go', ['list', 'github.com/nats-io/nats.go'], GO).status === 0,
};

function commandFor(language: WorkerLanguage, file: string): string[] {
  if (language !== 'go') return [language === 'python' ? 'python3' : process.execPath, file];
  execFileSync('go', ['build', '-o', `${file}.exe`, file], GO);
  return [`${file}.exe`];
}

test.for([
  ['typescript', 'source'],
  ['python', 'mapping'],
  ['go', 'mapping'],
] as const)(
  'workers in %s share the partitions of a %s, and one takes over in order',
  async ([language, way], { skip }) => {
    skip(!IS_HERE[language], 'its client is not installed');
    const design: Design = {
      ...emptyDesign(language),
      subjects: [{ subject: `${language}.{${language}Id}.moved` }],
      streams: way === 'source' ? [{ name: 'ORIGIN', subjects: [`${language}.>`] }] : [],
    };
    const plan = proposePartitions(design, { way, workers: 2 });
    const text = printDesign(applyChange(design, acceptPartitions(design, plan)).design);
    expect(await core.host.call('design.apply', { design: { text } })).toMatchObject({ outcome: 'applied' });
    expect(await core.host.call('design.compare', { design: { text } })).toMatchObject({ steps: [] });
    const connection = await core.connect(['n1']);
    const manager = await jetstreamManager(connection);
    const consumers = () => manager.consumers.list(plan.stream.name).next();
    const publish = async (numbers: number[]) => {
      for (const number of numbers) {
        for (const key of KEYS) await jetstream(connection).publish(`${language}.${key}.moved`, String(number));
      }
    };

    const dir = mkdtempSync(join(tmpdir(), 'jetlab-workers-'));
    onTestFinished(() => rmSync(dir, { recursive: true, force: true }));
    symlinkSync(join(import.meta.dirname, '../../../../../node_modules'), join(dir, 'node_modules'), 'junction');
    writeFileSync(join(dir, 'package.json'), '{ "type": "module" }');
    const file = join(dir, WORKER_LANGUAGES[language].file);
    writeFileSync(file, workerCode(plan, language));
    const [program = '', ...args] = commandFor(language, file);
    const start = (worker: number) => {
      const env = { ...process.env, NATS_URL: `nats://${connection.getServer()}` };
      const child = spawn(program, [...args, String(worker), '2'], { env, stdio: ['ignore', 'pipe', 'inherit'] });
      onTestFinished(() => void child.kill('SIGKILL'));
      let said = '';
      child.stdout.on('data', (chunk) => (said += String(chunk)));
      const done = (key: string) =>
        [...said.matchAll(new RegExp(`\\.${key}\\.moved (\\d+)`, 'g'))].map(([, n]) => Number(n));
      return { child, done, said: () => said };
    };

    // While it was alone, the first worker took every partition. Now the second worker starts, and takes over the
    // partitions assigned to it.
    const second = start(1);
    await publish([1, 2]);
    await until('it has done all', () => KEYS.every((key) => second.done(key).includes(2)), TIMEOUT);
    const first = start(0);
    const own = KEYS.filter((key) => partitionOf(key, plan.partitions) % 2 === 0);
    let last = 2;
    const round = async () => {
      await publish([(last += 1)]);
      const isDone = (key: string) => [first, second].some((worker) => worker.done(key).includes(last));
      await until('the round is done', () => KEYS.every(isDone), { ...TIMEOUT, lastSeen: second.said });
      return KEYS.filter((key) => first.done(key).includes(last));
    };
    await until('each has its own partitions', async () => String(await round()) === String(own), TIMEOUT);
    await until('all is acked', async () => (await consumers()).every((info) => info.num_ack_pending === 0), TIMEOUT);
    const shared = last;

    first.child.kill('SIGKILL');
    await until('it has ended', () => first.child.signalCode !== null);
    await publish([shared + 1, shared + 2, shared + 3]);
    await until('the other has done all', () => KEYS.every((key) => second.done(key).includes(shared + 3)), TIMEOUT);

    expect(own.length).toBeGreaterThan(0);
    for (const key of KEYS) expect(second.done(key).slice(-3)).toEqual([shared + 1, shared + 2, shared + 3]);
  },
);

test('a trial without a living worker is not proved, and leaves the lab as it was', async () => {
  const { host } = core;
  const assets = async () =>
    (await host.call('design.compare', { design: { text: 'version: 1\nname: none\n' } })).differences
      .map(({ name }) => name)
      .toSorted();
  const before = await assets();
  const trial = core.topic('partition.trial', null);
  const input = { way: 'mapping' as const, partitions: 2, members: 1, keys: KEYS, maxAckPending: 1 };
  await host.call('partition.start', input);
  await expect(host.call('partition.start', input)).rejects.toMatchObject({ code: 'trial-refused' });
  await until('it runs', () => trial.value?.keys.every(({ done }) => done > 0), TIMEOUT);

  await host.call('partition.kill', { member: 0 });
  await expect(host.call('partition.kill', { member: 0 })).rejects.toMatchObject({ code: 'trial-refused' });
  const ended = await host.call('partition.finish', null);

  expect(ended).toMatchObject({ verdict: 'unproved', error: null, kills: [{ held: { doneAfterMs: null } }] });
  expect(ended.keys.map(({ partition }) => partition)).toEqual(KEYS.map((key) => partitionOf(key, 2)));
  expect(await assets()).toEqual(before);
});
