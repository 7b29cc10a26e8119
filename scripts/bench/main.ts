import { mkdir, writeFile } from 'node:fs/promises';
import { cpus, totalmem } from 'node:os';
import { join } from 'node:path';
import { parseArgs, stripVTControlCharacters } from 'node:util';
import { explainFetchFailure, fetchServerProgram } from '../fetch.ts';
import { ensureBuilt } from '../launch/built-app.ts';
import { agrees } from './agrees.ts';
import { appKilled } from './app-killed.ts';
import { audit } from './audit.ts';
import { bulkReads } from './bulk-reads.ts';
import { callsMemory } from './calls-memory.ts';
import { callsPage } from './calls-page.ts';
import { calls } from './calls.ts';
import { checker } from './checker.ts';
import { connections } from './connections.ts';
import { designMap, designPage } from './design-page.ts';
import { design } from './design.ts';
import { desktop } from './desktop.ts';
import { everydayStart } from './everyday-start.ts';
import { faultProof } from './fault-proof.ts';
import { footprint } from './footprint.ts';
import { history } from './history.ts';
import { idleProxy } from './idle-proxy.ts';
import { imports } from './imports.ts';
import { kv } from './kv.ts';
import { listening } from './listening.ts';
import { lists } from './lists.ts';
import { liveTail } from './live-tail.ts';
import { loadGenerator } from './load-generator.ts';
import { messages } from './messages.ts';
import { objects } from './objects.ts';
import { otherClusters } from './other-clusters.ts';
import { play } from './play.ts';
import { programs } from './programs.ts';
import { questions } from './questions.ts';
import { missesIn } from './ratio.ts';
import { recording } from './recording.ts';
import { replaceNode } from './replace-node.ts';
import { requests } from './requests.ts';
import { secondCluster } from './second-cluster.ts';
import { shapes } from './shapes.ts';
import { shown } from './shown.ts';
import { stalls } from './stalls.ts';
import { startup } from './startup.ts';
import { sweep } from './sweep/sweep.ts';
import { throughput } from './throughput.ts';
import { traces } from './traces.ts';
import { transfer } from './transfer.ts';
import { upAgain } from './up-again.ts';

/*
 *   npm run bench [-- NAME…] [--quick]     figures as JSON, also in bench-results/
 *   npm run bench -- quick                 the ratios that a change loses most easily, in five minutes
 *
 * If a benchmark fails, the report gives the reason, the other benchmarks keep their figures, and the exit code is 1.
 * Ratios compare figures of the same run, so keep the machine otherwise idle. --quick only tests that a benchmark runs.
 */
const { values, positionals } = parseArgs({ options: { quick: { type: 'boolean' } }, allowPositionals: true });
const quick = values.quick === true;

const measures: Record<string, () => Promise<object>> = {
  sweep: () => sweep({ rounds: quick ? 1 : 5 }),
  startup: () => startup({ rounds: quick ? 1 : 8 }),
  'everyday-start': () => everydayStart({ rounds: quick ? 1 : 8, megabytes: quick ? 10 : 100 }),
  desktop: () => desktop(quick ? { rounds: 1, seconds: 3 } : { rounds: 8, seconds: 20 }),
  'up-again': () => upAgain({ rounds: quick ? 2 : 20 }),
  stalls: () =>
    stalls(quick ? { rounds: 1, streams: 10, messages: 1_000 } : { rounds: 3, streams: 100, messages: 20_000 }),
  shapes: () => shapes({ rounds: quick ? 1 : 8 }),
  'replace-node': () => replaceNode({ rounds: quick ? 1 : 5, megabytes: quick ? 10 : 100 }),
  'second-cluster': () => secondCluster({ rounds: quick ? 1 : 8 }),
  throughput: () => throughput({ rounds: quick ? 1 : 6 }),
  design: () => design({ rounds: quick ? 1 : 8 }),
  play: () => play(quick ? { rounds: 1, seconds: 3 } : { rounds: 8, seconds: 20 }),
  'design-map': () => designMap({ edits: quick ? 4 : 20 }),
  'design-page': () => designPage(quick ? { edits: 4, scrollSeconds: 2 } : { edits: 30, scrollSeconds: 8 }),
  shown: () => shown({ rounds: quick ? 1 : 8 }),
  agrees: () => agrees({ rounds: quick ? 1 : 8 }),
  lists: () =>
    lists(quick ? { streams: 50, consumers: 250, rounds: 2 } : { streams: 1_000, consumers: 5_000, rounds: 5 }),
  audit: () =>
    audit(quick ? { streams: 50, consumers: 250, rounds: 1 } : { streams: 1_000, consumers: 5_000, rounds: 5 }),
  'other-clusters': () =>
    otherClusters(
      quick
        ? { streams: 50, consumers: 100, rounds: 1, seconds: 6 }
        : { streams: 1_000, consumers: 5_000, rounds: 5, seconds: 120 },
    ),
  kv: () =>
    kv(
      quick
        ? { rounds: 1, keys: 20_000, many: 60_000, watchSeconds: 3 }
        : { rounds: 5, keys: 100_000, many: 1_000_000, watchSeconds: 10 },
    ),
  imports: () =>
    imports(
      quick
        ? { rounds: 1, keys: 20_000, channels: 4_000, megabytes: 5 }
        : { rounds: 5, keys: 100_000, channels: 20_000, megabytes: 50 },
    ),
  'app-killed': () => appKilled({ rounds: quick ? 2 : 30 }),
  checker: () => checker({ rounds: quick ? 1 : 5, operations: quick ? 100_000 : 1_000_000 }),
  'load-generator': () => loadGenerator({ rounds: quick ? 1 : 6, messages: quick ? 10_000 : 60_000 }),
  'fault-proof': () => faultProof({ rounds: quick ? 1 : 5 }),
  programs: () => programs(quick ? { rounds: 1, seconds: 2 } : { rounds: 5, seconds: 4 }),
  calls: () => calls(quick ? { rounds: 1, seconds: 2 } : { rounds: 7, seconds: 5 }),
  'calls-page': () =>
    callsPage(quick ? { rows: 5_000, rounds: 3, seconds: 2 } : { rows: 100_000, rounds: 40, seconds: 10 }),
  traces: () => traces(quick ? { megabytes: 8, rounds: 3, seconds: 2 } : { megabytes: 64, rounds: 40, seconds: 8 }),
  'idle-proxy': () => idleProxy({ rounds: quick ? 1 : 5, seconds: quick ? 1 : 10 }),
  listening: () => listening(quick ? { rounds: 1, seconds: 3 } : { rounds: 6, seconds: 10 }),
  messages: () =>
    messages(
      quick ? { count: 100_000, jumps: 40, scrollSeconds: 3 } : { count: 10_000_000, jumps: 300, scrollSeconds: 10 },
    ),
  'bulk-reads': () => bulkReads(quick ? { rounds: 1, count: 20_000 } : { rounds: 3, count: 300_000 }),
  connections: () => connections(quick ? { rounds: 1, count: 100 } : { rounds: 5, count: 1_000 }),
  questions: () =>
    questions(
      quick
        ? { rounds: 1, seconds: 1, connections: 100, subscriptions: 1_000, consumers: 50, messages: 2_000 }
        : { rounds: 3, seconds: 3, connections: 2_000, subscriptions: 50_000, consumers: 1_000, messages: 70_000 },
    ),
  'live-tail': () => liveTail({ seconds: quick ? 6 : 60 }),
  history: () => history({ hours: quick ? 0.1 : 1 }),
  requests: () => requests({ files: 3_000, rounds: quick ? 2 : 10 }),
  recording: () => recording({ seconds: quick ? 15 : 120 }),
  transfer: () => transfer({ messages: quick ? 5_000 : 100_000 }),
  objects: () =>
    objects(quick ? { rounds: 1, mebibytes: 64, many: 2_000 } : { rounds: 3, mebibytes: 1_024, many: 100_000 }),
  footprint: () => footprint(quick ? { idleSeconds: 10, loadSeconds: 10 } : { idleSeconds: 60, loadSeconds: 600 }),
  // Last, because it takes an hour.
  'calls-memory': () => callsMemory({ minutes: quick ? 0.2 : 60 }),
};

const QUICK = ['bulk-reads', 'connections', 'questions'];
const named = positionals.flatMap((name) => (name === 'quick' ? QUICK : name));
const wanted = named.length === 0 ? Object.keys(measures) : named;
const unknown = wanted.filter((name) => !Object.hasOwn(measures, name));
if (unknown.length > 0) {
  console.error(`No measure ${unknown.join(', ')}. There are: ${Object.keys(measures).join(', ')}.`);
  process.exit(2);
}

await fetchServerProgram().catch((error: unknown) => {
  console.error(explainFetchFailure(error));
  process.exit(1);
});
// Builds first, because the measured labs and test clusters run the built app.
await ensureBuilt(join(import.meta.dirname, '../..'));

const report = {
  at: new Date().toISOString(),
  machine: {
    cores: cpus().length,
    memoryGB: Math.round(totalmem() / 1e9),
    platform: process.platform,
    node: process.version,
  },
  quick,
  figures: {} as Record<string, object>,
};
const dir = join(import.meta.dirname, '../../bench-results');
const file = join(dir, `${report.at.replaceAll(/[:.]/g, '-')}.json`);
await mkdir(dir, { recursive: true });
const failed: string[] = [];
for (const name of wanted) {
  process.stderr.write(`${name} …\n`);
  try {
    report.figures[name] = (await measures[name]?.()) ?? {};
  } catch (error) {
    failed.push(name);
    report.figures[name] = { failed: stripVTControlCharacters(error instanceof Error ? error.message : String(error)) };
    console.error(error);
  }
  // Write the report after each measurement, so that the figures are kept if a later measurement hangs.
  await writeFile(file, JSON.stringify(report, null, 2));
}
console.log(JSON.stringify(report, null, 2));
for (const miss of Object.entries(report.figures).flatMap(([name, figures]) => missesIn(name, figures)))
  console.error(`Missed: ${miss}`);
if (failed.length > 0) console.error(`Failed: ${failed.join(', ')}.`);
// Exit explicitly, because a failed measurement can leave a timer or a connection that would keep this process running.
process.exit(failed.length > 0 ? 1 : 0);
