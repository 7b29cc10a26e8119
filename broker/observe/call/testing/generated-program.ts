import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { jetstream, jetstreamManager } from '@nats-io/jetstream';
import { Kvm } from '@nats-io/kv';
import { connect } from '@nats-io/transport-node';
import * as fc from 'fast-check';
import { expect } from 'vitest';
import { until, type TestCluster } from '#broker/testing/index.ts';
import { MAX_PAGE } from '../model/call-log.ts';
import type { Call } from '../model/call.ts';
import type { Driver } from './drivers.ts';

/*
 * A generated program is a list of commands, one a line, which a driver runs with its client library. For each it prints
 * what the library has reported, or `unsure` if the call failed or the connection broke meanwhile. This log is the
 * oracle: they owe nothing to the links.
 */

const ANSWERS: Record<string, string> = { a: 'acked', p: 'acked', n: 'naked', t: 'terminated' };
const OPERATIONS: Record<string, string> = {
  publish: 'publish',
  store: 'publish',
  request: 'request',
  put: 'put key',
  create: 'create key',
  get: 'get key',
  info: 'stream info',
};

/** The commands of a program. Each subject is used once, so that a call cannot be taken for another. */
export async function commandsOf(name: string, seed: number, count: number): Promise<string[]> {
  const data = fc.constantFrom('x', '{"stream":"no"}', 'größe', 'y'.repeat(5_000), 'z'.repeat(40_000));
  const key = fc.constantFrom('a', 'b', 'c.d', 'e', 'f');
  const command = fc.oneof(
    data.map((body) => `publish news.${name}.# ${body}`),
    { weight: 4, arbitrary: fc.tuple(fc.nat(count), data).map(([id, body]) => `store ${name}.# id-${id} ${body}`) },
    fc.tuple(fc.constantFrom('echo', 'nobody'), data).map(([to, body]) => `request ${to}.# ${body}`),
    fc.tuple(fc.constantFrom('put', 'create'), key, data).map((words) => words.join(' ')),
    key.map((each) => `get ${each}`),
    fc.constantFrom(`info ${name}`, 'info MISSING'),
    fc.array(fc.constantFrom('a', 'n', 't', 'p'), { minLength: 1, maxLength: 3 }).map((all) => `fetch ${all.join('')}`),
  );
  return (await fc.sample(command, { seed, numRuns: count })).map((line, at) => line.replace('#', String(at)));
}

/**
 * Runs a generated program, and holds the call log against its own log.
 *
 * @param options.killAt the command during which the program's node is killed
 * @returns how many calls were compared
 */
export async function compareWithOwnLog(
  lab: TestCluster,
  built: ReturnType<Driver['build']>,
  { name, commands, killAt }: { name: string; commands: string[]; killAt?: number },
): Promise<number> {
  await using _ = await setUp(lab, name);
  const child = spawn(built.program, built.args(name, lab.urls.join()), {
    env: built.env,
    stdio: ['pipe', 'pipe', 'inherit'],
  });
  const exited = once(child, 'exit');
  const lines = createInterface(child.stdout)[Symbol.asyncIterator]();
  const ownLog: string[] = [];
  try {
    expect((await lines.next()).value).toBe('ready');
    for (const [at, command] of commands.entries()) {
      child.stdin.write(`${command}\n`);
      if (at === killAt) await lab.kill('n1');
      ownLog.push(String((await lines.next()).value));
      // Lets the elections end, or most of the remaining commands would fail at once.
      if (killAt !== undefined && at === killAt + 3) await hasLeaders(lab, name);
    }
  } finally {
    child.stdin.end();
    await exited;
  }

  const calls = await until('the end of the program', async () => {
    const { calls } = await lab.host.calls.page({ filter: { program: name }, limit: MAX_PAGE });
    return calls.at(-1)?.operation === 'disconnect' && calls;
  });
  const nodes = new Set(calls.map(({ node }) => node));
  expect(nodes.size, 'the nodes that it used').toBe(killAt === undefined ? 1 : 2);
  return compare(name, commands, ownLog, calls);
}

/** The log has each call of its own log, in their order. It has no other, except for commands whose end is unsure. */
function compare(name: string, commands: string[], ownLog: string[], calls: Call[]): number {
  const expected = commands.flatMap((line, at) => rowsOf(name, line, ownLog[at] ?? ''));
  const unsure = commands.filter((_, at) => ownLog[at] === 'unsure').map((line) => line.split(' ')[0] ?? '');
  const compared = new Set([...Object.values(OPERATIONS), 'handle']);
  const rows = calls.filter(({ operation, target }) => compared.has(operation) && !target.startsWith('KV_'));
  // Deliveries can arrive before the fetch that takes them, so their place among the other calls is not compared.
  for (const isHandle of [false, true]) {
    const wanted = expected.filter((row) => row.startsWith('handle') === isHandle);
    const found = rows.filter(({ operation }) => (operation === 'handle') === isHandle).map(rowOf);
    if (unsure.length === 0) {
      expect(found.filter((row) => !/^handle .* (?:unanswered|redelivered)$/.test(row))).toEqual(wanted);
      continue;
    }
    let at = 0;
    const others = found.filter((row) => row !== wanted[at] || at++ < 0);
    expect(wanted.slice(at), 'calls that the log lacks').toEqual([]);
    // A fetch takes up to three messages, and a client can try a call three times.
    expect(others.length, `calls that its own log lacks: ${others.join(', ')}`).toBeLessThanOrEqual(3 * unsure.length);
  }
  return expected.length;
}

function rowsOf(name: string, line: string, reported: string): string[] {
  const [command = '', word = ''] = line.split(' ');
  if (reported === 'unsure') return [];
  if (command !== 'fetch') {
    const target = OPERATIONS[command]?.endsWith('key') ? `${name}/${word}` : word;
    return [`${OPERATIONS[command]} ${target} ${reported}`];
  }
  const handled = reported.split(' ').slice(1).filter(Boolean);
  return handled
    .map((each) => each.split('/'))
    .map(([seq, delivery, answer = '']) => `handle ${seq}/${delivery} ${ANSWERS[answer]}`);
}

function rowOf({ operation, target, outcome, sequence, delivery }: Call): string {
  if (operation === 'handle') return `handle ${sequence}/${delivery} ${outcome}`;
  // Who received a publish is not in its own log.
  if (outcome === 'not-received') return `${operation} ${target} sent`;
  return [operation, target, outcome, ...(sequence === null ? [] : [sequence])].join(' ');
}

/** Makes the stream, consumer and bucket of a program, and a service. Its connection bypasses the links. */
async function setUp(lab: TestCluster, name: string): Promise<AsyncDisposable> {
  const connection = await direct(lab);
  const replicas = Math.min(3, lab.nodes.length);
  const manager = await jetstreamManager(connection, { timeout: 30_000 });
  await manager.streams.add({ name, subjects: [`${name}.>`], num_replicas: replicas });
  await manager.consumers.add(name, { durable_name: 'work', ack_policy: 'explicit', ack_wait: 600e9 });
  await new Kvm(connection).create(name, { replicas });
  // A fetch that finds nothing waits for a second.
  await Promise.all(
    Array.from({ length: 200 }, () => jetstream(connection, { timeout: 30_000 }).publish(`${name}.first`)),
  );
  connection.subscribe('echo.*', { callback: (_, message) => void message.respond('echo') });
  await connection.flush();
  return { [Symbol.asyncDispose]: () => connection.close() };
}

async function hasLeaders(lab: TestCluster, name: string): Promise<void> {
  const connection = await direct(lab);
  const manager = await jetstreamManager(connection, { timeout: 1_000, checkAPI: false });
  await until('new leaders', async () => {
    const infos = await Promise.all([
      manager.streams.info(name),
      manager.streams.info(`KV_${name}`),
      manager.consumers.info(name, 'work'),
    ]);
    return infos.every(({ cluster }) => cluster?.leader && cluster.leader !== 'n1');
  });
  await connection.close();
}

function direct(lab: TestCluster) {
  return connect({ servers: `127.0.0.1:${lab.ports(lab.nodes.at(-1) ?? 'n1').directClient}` });
}
