import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { jetstreamManager, type JetStreamManager } from '@nats-io/jetstream';
import { connect } from '@nats-io/transport-node';
import { shellWord } from '#basics/text/shell-word.ts';
import type { SituationId } from '#broker/observe/verdict/model/situations.ts';
import type { CliLab } from '#cli/testing/run-cli.ts';
import type { TrialReport } from '../../model/report.ts';
import { isWorker, usesTable, type LogLine, type Parts } from './parts.ts';
import { tryProgram } from './programs.ts';

const PROGRAM = join(import.meta.dirname, 'generated-program.ts');
/**
 * Work that began within this time of the trial's end may or may not be counted in the report, because the client link
 * sees the work a moment after the program has logged it.
 */
const EDGE_MS = 300;

export interface Comparison {
  outcome: TrialReport['outcome'];
  /** Each way in which the report contradicts the program's own log. */
  contradictions: string[];
  /** A summary of the program's `Parts` and of the trial's findings, for the message of a failed test. */
  story: string;
}

/** Tries a generated program on streams of its own, and compares the report with the program's own log. */
export async function tryGenerated(lab: CliLab, parts: Parts, situations: readonly SituationId[]): Promise<Comparison> {
  const ownLog = join(lab.workspace, `${parts.name}.log`);
  writeFileSync(ownLog, '');
  const command = [process.execPath, PROGRAM, JSON.stringify(parts), ownLog];
  const check = usesTable(parts) ? ['--check', [...command, 'check'].map(shellWord).join(' ')] : [];
  await withManager(lab, (manager) => makeStreams(manager, parts));

  const report = await tryProgram(lab, '--only', situations.join(), '--patience', '3s', ...check, '--', ...command);

  const lines = readFileSync(ownLog, 'utf8')
    .split('\n')
    .filter(Boolean)
    .map((line) => JSON.parse(line) as LogLine);
  const rows = lines.flatMap(({ event, piece }) => (event === 'row' ? piece : []));
  const results = [...rows, ...(await withManager(lab, (manager) => takeResults(manager, parts)))];
  const end = Math.max(...report.situations.map(({ verdict }) => verdict?.to ?? 0));
  // For a program that writes a table, `--check` sees all work until the end of the trial, so count up to then.
  const latest = usesTable(parts) ? report.endedAt : end + EDGE_MS;
  const [least, most] = [harmsUntil(end - EDGE_MS, lines, results), harmsUntil(latest, lines, results)];
  const sum = (figure: 'lost' | 'storedTwice' | 'handledTwice') =>
    report.situations.reduce((all, { verdict }) => all + (verdict?.[figure] ?? 0), 0);
  const reported = { lost: sum('lost'), twice: sum('storedTwice') + sum('handledTwice') };

  const contradictions: string[] = [];
  if (report.outcome === 'pass' && least.lost + least.twice > 0) contradictions.push('passed, and its log shows harm');
  if (report.outcome === 'fail' && most.lost + most.twice === 0) contradictions.push('failed, and its log shows none');
  const isWhole = report.situations.every(({ unknown }) => unknown.length === 0);
  // Allow the report to miss a few losses: a client drops publishes while its connection is cut, so no link sees them.
  const unseen = { lost: parts.onError === 'ignores' && !isWorker(parts) ? parts.concurrency : 0, twice: 0 };
  for (const harm of usesTable(parts) ? [] : (['lost', 'twice'] as const)) {
    if (reported[harm] > most[harm] || (isWhole && reported[harm] < least[harm] - unseen[harm]))
      contradictions.push(`${harm}: ${reported[harm]} in the report, ${least[harm]} in its own log`);
  }
  const findings = report.situations.flatMap(({ id, mistakes, unknown }) =>
    [...mistakes.flatMap(({ kind, count, isAllowed }) => (isAllowed ? [] : `${count} ${kind}`)), ...unknown].map(
      (text) => `${id}: ${text}`,
    ),
  );
  const seconds = Math.round((report.endedAt - report.startedAt) / 1_000);
  const story = `${Object.values(parts).join(' ')}: ${report.outcome} in ${seconds} s; log ${JSON.stringify(least)}; ${findings.join('; ')}`;
  return { outcome: report.outcome, contradictions, story };
}

/**
 * Counts the finished pieces of work that have no result (`lost`) or several (`twice`). Ignores those begun after
 * `end`.
 */
function harmsUntil(end: number, lines: readonly LogLine[], results: readonly string[]) {
  const copies = Map.groupBy(results, (piece) => piece);
  const counts = [...Map.groupBy(lines, ({ piece }) => piece)].flatMap(([piece, own]) => {
    const begunAt = (own.find(({ event }) => event === 'tried') ?? own[0])?.at ?? Infinity;
    return begunAt <= end && own.some(({ event }) => event === 'done') ? (copies.get(piece)?.length ?? 0) : [];
  });
  return { lost: counts.filter((count) => count === 0).length, twice: counts.filter((count) => count > 1).length };
}

function outputOf({ name, results }: Parts) {
  return results === 'bucket'
    ? { name: `KV_${name}`, subjects: [`$KV.${name}.>`], max_msgs_per_subject: 1 }
    : { name: `${name}_OUT`, subjects: [`${name}.out`] };
}

async function makeStreams(manager: JetStreamManager, parts: Parts): Promise<void> {
  const { name, takes } = parts;
  await manager.streams.add(outputOf(parts));
  if (!isWorker(parts)) return;
  await manager.streams.add({ name: `${name}_IN`, subjects: [`${name}.in`] });
  const push = takes === 'push' && { deliver_subject: `push.${name}`, deliver_group: 'workers' };
  await manager.consumers.add(`${name}_IN`, { durable_name: 'worker', ack_policy: 'explicit', ack_wait: 8e9, ...push });
}

/** Reads the `Piece` header of each stored result, which names its piece of work, and then deletes the streams. */
async function takeResults({ streams }: JetStreamManager, parts: Parts): Promise<string[]> {
  const { name } = outputOf(parts);
  const { last_seq: length } = (await streams.info(name)).state;
  const messages = await Promise.all(Array.from({ length }, (_, i) => streams.getMessage(name, { seq: i + 1 })));
  await streams.delete(name);
  if (isWorker(parts)) await streams.delete(`${parts.name}_IN`);
  return messages.flatMap((message) => message?.header.get('Piece') ?? []);
}

async function withManager<T>({ firstPort }: CliLab, work: (manager: JetStreamManager) => Promise<T>): Promise<T> {
  const nc = await connect({ servers: `127.0.0.1:${firstPort}`, name: 'jetlab-test' });
  try {
    return await work(await jetstreamManager(nc, { timeout: 60_000 }));
  } finally {
    await nc.close();
  }
}
