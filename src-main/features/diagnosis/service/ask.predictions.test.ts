import { exec } from 'node:child_process';
import { setTimeout as delay } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { jetstream, jetstreamManager } from '@nats-io/jetstream';
import type { NatsConnection } from '@nats-io/transport-node';
import { expect, test } from 'vitest';
import { readAckSubject } from '#basics/nats/ack-subject.ts';
import { forAllTests } from '#broker/testing/for-all-tests.ts';
import { until } from '#broker/testing/index.ts';
import { keepStreamsFolder } from '#broker/testing/keep-streams-folder.ts';
import { TestCore } from '#core/testing/test-core.ts';
import { version } from '#core/version.ts';
import { commandOn } from '#features/codegen/model/shown-command.ts';
import { nextByFigures, type NextDelivery } from '#features/consumer/model/next-delivery.ts';
import { startControlServer } from '#platform/control/control-server.ts';
import { openPageServer } from '#platform/control/page-server.ts';
import { workspaceFiles } from '#platform/workspace/paths.ts';
import { judgeCase } from '../model/case-file.ts';
import { mayMatch } from '../model/consumer/case.ts';
import type { Finding } from '../model/finding.ts';
import { FOUND } from './testing/found-consumers.ts';
import { ACCOUNT, playRandom, publishNext, type Users } from './testing/play-random.ts';
import { randomConsumer, type RandomConsumer } from './testing/random-consumer.ts';

/*
 * Creates random consumers with random histories, gets Jetlab's prediction of the next delivery, and compares it with
 * what a client then receives. Each mismatch is reported with its seed: `JETLAB_TEST_SEED=123 JETLAB_SITUATIONS=1`
 * repeats it.
 */
const SITUATIONS = Number(process.env['JETLAB_SITUATIONS'] ?? 150);
const FIRST_SEED = Number(process.env['JETLAB_TEST_SEED'] ?? 1);
const AT_ONCE = 16;
/** The path of the built `jetlab` command. */
const CLI = fileURLToPath(new URL('../../../../out/main/cli.js', import.meta.url));
const CHANGES = /^jetlab consumer (edit|reset|resume|unpin)/;
/** The shortest pull expiry that the client library allows. */
const ASK_MS = 1_000;
/**
 * How long to wait for a consumer with `replay_policy: original`: longer than the pauses between the published
 * messages.
 */
const PACED_MS = 3_000;
/** If the prediction names the time of the next delivery, the test waits for it only if it is at most this far away. */
const SOON_MS = 3_000;
const AT_ONCE_MS = 100;
const LONG_NS = 30e9;
/** The tolerance for predicted times, because a consumer's state file has times in whole seconds. */
const SECOND_MS = 1_000;
/** How long after its predicted time a message may arrive on a busy machine. */
const LATE_MS = 1_000;

const lab = forAllTests(async () => {
  const core = await TestCore.ready({ elections: 'quick' });
  const connection = await core.connect(['n1', 'n2', 'n3']);
  await keepStreamsFolder(connection);
  const report = await core.call('design.apply', { design: { text: ACCOUNT }, remove: [] });
  expect(report.outcome, JSON.stringify(report)).toBe('applied');
  const as = (user: string) => core.connect(['n1'], { user, pass: user });
  const users: Users = {
    'no-pull': await as('no-pull'),
    'no-inbox': await as('no-inbox'),
    'no-ack': await as('no-ack'),
  };
  // Write the run file, so that the `jetlab` command can find this lab.
  const { runFile, lastAddress } = workspaceFiles(core.workspace);
  const pages = await openPageServer({ rendererDir: null, port: 0, lastAddress });
  const control = startControlServer(pages, {
    hostFor: core.core.hostFor,
    runFile,
    lastAddress,
    hostKind: 'web',
    version,
  });
  const end = () => control.close().then(() => core[Symbol.asyncDispose]());
  return { core, connection, users, [Symbol.asyncDispose]: end };
});

interface Got {
  seq: number;
  at: number;
}

test('a client that asks gets what Jetlab has said', { timeout: 600_000 + SITUATIONS * 1_000 }, async () => {
  const tally = new Map<string, number>();
  const count = (what: string) => tally.set(what, (tally.get(what) ?? 0) + 1);
  const ways = new Set<string>();
  const wrong: string[] = [];
  const random = await Array.fromAsync(
    Array.from({ length: SITUATIONS }, (_, i) => FIRST_SEED + i),
    async (seed) => ({
      what: `seed ${seed}`,
      name: `R${seed}`,
      situation: await randomConsumer(seed),
      // If set, the test first runs the remedy that the diagnosis proposes, and checks the prediction for the state after
      // that.
      isMended: seed % 3 === 0,
    }),
  );
  const found = Object.entries(FOUND).map(([what, situation], i) => ({
    what,
    name: `F${i}`,
    situation,
    isMended: true,
  }));
  const all = [...found, ...random].values();
  const work = async (): Promise<void> => {
    for (const { what, name, situation, isMended } of all) {
      const played = await playRandom(lab.connection, lab.users, { name, of: situation }).catch(
        (error: Error) => error,
      );
      if (played instanceof Error) {
        count('refused');
        if (process.env['JETLAB_SITUATIONS'] !== undefined) console.log(`${what}: ${played.message}`);
        continue;
      }
      const said: NextDelivery[] = [];
      const wayOut = isMended ? tryRemedies(name, situation, (way) => ways.add(way)) : null;
      const failure = await wayOut;
      await played();
      const problem =
        failure ?? (await compare(name, situation, said).catch((error: Error) => error.stack ?? error.message));
      for (const next of said) count(kindOf(next));
      if (problem !== null) wrong.push(`${what}: ${problem}\n${JSON.stringify(situation)}`);
      await forget(name, situation);
    }
  };
  await Promise.all(Array.from({ length: AT_ONCE }, work));

  const sum = [...tally.values()].reduce((so, item) => so + item, 0);
  const share = (what: string) => `${((100 * (tally.get(what) ?? 0)) / sum).toFixed(1)} %`;
  const others = [...tally].toSorted((a, b) => b[1] - a[1]).map(([what, times]) => `${what} ${times}`);
  console.log(`${sum} answers, ${share('unknown')} unknown: ${others.join(', ')}. Ways out of ${[...ways].join(', ')}`);
  expect(wrong.join('\n\n'), `${wrong.length} of ${sum} were wrong`).toBe('');
  expect(tally.get('refused') ?? 0).toBeLessThan(SITUATIONS / 10);
});

test('after a restart, consumers are judged by what is left of them', async () => {
  const situations = await Array.fromAsync({ length: Math.max(12, SITUATIONS / 20) }, async (_, i) => {
    const consumer = await randomConsumer(FIRST_SEED + i);
    return { name: `M${i}`, of: i % 2 === 0 ? inMemory(consumer) : consumer };
  });
  const played = await Promise.all(
    situations.map(async ({ name, of }) => {
      const end = await playRandom(lab.connection, lab.users, { name, of }).catch((error: Error) => error);
      if (end instanceof Error) return [];
      await end();
      return [{ name, of }];
    }),
  );

  for (const node of ['n1', 'n2', 'n3'] as const) await lab.core.call('node.restart', { node });
  const manager = await jetstreamManager(lab.connection, { timeout: 20_000, checkAPI: false });
  const judged = played.flat().map(async ({ name, of }) => {
    await until(`${name} has its leader`, () => manager.consumers.info(name, 'c'));
    const problem = await compare(name, of, []);
    if (of.stream.storage !== 'memory' || of.stream.num_replicas !== 1 || of.copies !== 'nothing') return problem;
    const { findings } = await lab.core.call('diagnosis.consumer', { stream: name, consumer: 'c', watchMs: 700 });
    const reported = JSON.stringify(findings.map(({ cause }) => cause));
    return problem ?? (reported.includes('is in memory') ? null : `${name} ${reported}`);
  });

  const wrong = (await Promise.all(judged)).filter((problem) => problem !== null);
  console.log(`${judged.length} consumers after a restart, ${wrong.length} judged wrongly`);
  expect(wrong.join('\n\n')).toBe('');
  expect(judged.length).toBeGreaterThan(situations.length / 2);
});

const inMemory = ({ consumer, before, steps }: RandomConsumer): RandomConsumer => ({
  copies: 'nothing',
  before: before + 1,
  steps,
  stream: { storage: 'memory', num_replicas: 1 } as object,
  consumer: { ack_policy: consumer.ack_policy ?? 'explicit' },
});

function kindOf(next: NextDelivery): string {
  if (next.gets !== 'nothing') return next.gets;
  return `${next.because}${next.unknown === null ? '' : ' until unknown'}`;
}

/**
 * Runs the commands that each finding proposes, as a user would. Returns a description of the failure if a
 * command fails, leaves the cause in place or loses messages, and otherwise `null`.
 */
async function tryRemedies(
  name: string,
  { stream, consumer }: RandomConsumer,
  ran: (code: string) => void,
): Promise<string | null> {
  const look = async () => {
    const verdict = await lab.core.call('diagnosis.consumer', { stream: name, consumer: 'c', watchMs: 700 });
    const manager = await jetstreamManager(lab.connection, { timeout: 20_000, checkAPI: false });
    return { findings: verdict.findings, messages: (await manager.streams.info(name)).state.messages };
  };
  const commandsOf = ({ ways }: Finding): string[] =>
    ways
      .flatMap((way) => (way.command && commandOn({ context: null, workspace: lab.core.workspace }, way.command)) ?? [])
      .filter((text) => CHANGES.test(text));
  // Allow the message count to drop for an interest stream whose consumer needs no acks: it deletes each message on
  // delivery.
  const isTaken = consumer.ack_policy === 'none' && stream.retention === 'interest';
  const tried = new Set<string>();
  for (let before = await look(); ;) {
    const found = before.findings.find((finding) => !tried.has(finding.code) && commandsOf(finding).length > 0);
    if (found === undefined) return null;
    tried.add(found.code);
    for (const command of commandsOf(found)) {
      ran(`${found.code} (${CHANGES.exec(command)?.[1]})`);
      try {
        await promisify(exec)(command.replace(/^jetlab/, `'${process.execPath}' '${CLI}'`));
      } catch (error) {
        return `${command} failed: ${String(error)}`;
      }
    }
    const after = await look();
    // Messages that came again stay in the record. That note is settled once it proposes no change.
    const isSettled = (left: Finding) =>
      left.severity === 'info' &&
      (found.severity !== 'info' || (left.code === 'consumer.repeats' && commandsOf(left).length === 0));
    const isGone = after.findings.every((left) => left.code !== found.code || isSettled(left));
    if (!isGone || (after.messages !== before.messages && !isTaken))
      return `${commandsOf(found).join('; ')} leaves ${after.messages} of ${before.messages} messages, and ${after.findings.map(({ cause }) => cause).join(' ')} Before: ${found.cause}`;
    before = after;
  }
}

/** Compares the prediction of `jetlab why` with what a client then gets; `null` if they agree. */
async function compare(name: string, consumer: RandomConsumer, said: NextDelivery[]): Promise<string | null> {
  const facts = await lab.core.call('diagnosis.case', { stream: name, consumer: 'c', watchMs: 700 });
  const { next, findings } = judgeCase(facts);
  if (next === undefined) return 'no answer';
  const isNamed = findings.some(({ code }) => code === 'consumer.denied' || code === 'consumer.no-inbox');
  // Require a finding about the denied permission only if the diagnosis got the logs. On a busy machine they can arrive
  // too late.
  const hasLogs = facts.kind === 'consumer' && facts.denied !== null;
  if (isLastForbidden(consumer) && hasLogs && next.gets === 'messages' && !isNamed)
    return `it does not name a refusal: ${findings.map(({ cause }) => cause).join(' ')}`;
  said.push(next);
  const askedAt = Date.now();
  const got = await ask(lab.connection, name, consumer);
  const figures = facts.kind === 'consumer' ? { ...facts.second, held: facts.held, isOffered: facts.isOffered } : null;
  const reported = `${JSON.stringify(next)} (${findings.map(({ code }) => code).join(', ')}), got ${got.map(({ seq, at }) => `${seq} after ${at - askedAt} ms`).join(', ') || 'nothing'}\n${JSON.stringify(figures)}`;
  // Also check `nextByFigures`, which lists and health checks use. It has fewer facts, so it may be vaguer, but it must
  // not contradict what the client got.
  if (facts.kind === 'consumer') {
    const poor = nextByFigures(facts.now, facts.config, facts.second, facts.of);
    const isEarly = (end: number | null) =>
      got.some(({ at }) => at < Math.min(askedAt + AT_ONCE_MS, (end ?? Infinity) - SECOND_MS));
    const isFalse = poor.gets === 'nothing' ? isEarly(poor.until) : !isRight(poor, got, consumer);
    if (isFalse && !isShort(consumer)) return `the list says ${JSON.stringify(poor)}, ${reported}`;
  }
  if (next.gets !== 'nothing') return isRight(next, got, consumer) ? null : reported;
  // The prediction does not say how long the client gets nothing, so only an immediate delivery disproves it.
  if (next.unknown !== null)
    return !isShort(consumer) && got.some(({ at }) => at < askedAt + AT_ONCE_MS) ? reported : null;
  const end = next.until ?? Infinity;
  if (got.some(({ at }) => at < end - SECOND_MS)) return reported;
  if (end <= askedAt + SOON_MS) {
    if (got.length > 0) return null;
    // At the predicted time, either a message must arrive or the prediction must change.
    await delay(Math.max(0, end + LATE_MS - ASK_MS - Date.now()));
    if (next.because === 'paused') return compare(name, consumer, said);
    const later = await ask(lab.connection, name, consumer);
    return later.length > 0 ? null : `${reported}, and nothing after it either`;
  }
  const isNew = next.because === 'nothing-left';
  if (!isNew && next.because !== 'unmatchable' && next.because !== 'future-start') return null;
  // Next, the test publishes new messages and checks their delivery. Skip that if delivery is not certain: if the
  // filter matches nothing, `replay_policy: original` delays the messages, `max_age` can remove them, or an update
  // removed the filter (the server then signals no new messages).
  const isLater =
    (consumer.stream.max_age ?? 0) > 0 ||
    // A mirror or source adds a long header to each message, so the next two messages can exceed `max_bytes` and remove
    // one.
    (consumer.copies !== 'nothing' && (consumer.stream.max_bytes ?? 0) > 0) ||
    consumer.consumer.filter_subject === 'X.none' ||
    // While an origin does not answer, as after a restart, the diagnosis cannot know whether the filter can match.
    (facts.kind === 'consumer' && mayMatch(facts) === null) ||
    consumer.consumer.replay_policy === 'original' ||
    consumer.steps.some((step) => step.does === 'filter' && step.filters.length === 0);
  if (isLater || !(await publishNext(lab.connection, name, consumer))) return null;
  const fresh = await ask(lab.connection, name, consumer);
  const start =
    next.because === 'future-start' && facts.kind === 'consumer' ? facts.second.delivered.stream_seq : Infinity;
  const isSo = isNew ? fresh.length > 0 : fresh.every(({ seq }) => seq > start);
  return isSo ? null : `${reported}, and ${fresh.length} after a new message on each subject`;
}

/**
 * Whether the last client lacked the permission to pull, so that the diagnosis must report the denial. Consumers with
 * `replay_policy: original` are exempt, because they may still be delivering to an earlier client.
 */
function isLastForbidden({ consumer, steps }: RandomConsumer): boolean {
  if (consumer.replay_policy === 'original') return false;
  const last = steps.findLast(({ does }) => does === 'pull' || does === 'forbidden');
  return last?.does === 'forbidden' && last.user === 'no-pull' && consumer.deliver_subject === undefined;
}

/** Whether a short ack wait or a delayed nak can make a redelivery due between the prediction and the client's pull. */
const isShort = ({ consumer, steps }: RandomConsumer): boolean =>
  Math.min(consumer.ack_wait ?? Infinity, ...(consumer.backoff ?? [])) < LONG_NS ||
  steps.some((step) => step.does === 'pull' && step.client === 'delay');

function isRight(
  next: Exclude<NextDelivery, { gets: 'nothing' }>,
  got: readonly Got[],
  consumer: RandomConsumer,
): boolean {
  if (next.gets === 'unknown') return true;
  const max = consumer.consumer.max_batch ?? Infinity;
  // Count distinct sequences, because with a short ack_wait the same messages are redelivered within the second.
  const count = new Set(got.map(({ seq }) => seq)).size;
  // With `replay_policy: original`, no message may be due yet, so an empty result is allowed (`least` is 0 then).
  const isFirst = next.first === null || got[0] === undefined || got[0].seq === next.first;
  return count >= Math.min(next.least, max) && count <= (next.most ?? Infinity) && isFirst;
}

/** Pulls or subscribes for a second, and returns the messages received. */
async function ask(connection: NatsConnection, name: string, { consumer }: RandomConsumer): Promise<Got[]> {
  const got: Got[] = [];
  const expires = consumer.replay_policy === 'original' ? PACED_MS : ASK_MS;
  if (consumer.deliver_subject !== undefined) {
    const subscription = connection.subscribe(consumer.deliver_subject.replace('X.', `${name}.`), {
      callback: (_, message) => {
        const delivery = readAckSubject(message.reply);
        if (delivery !== null) got.push({ seq: delivery.streamSeq, at: Date.now() });
      },
    });
    await delay(expires);
    subscription.unsubscribe();
    return got;
  }
  const client = await jetstream(connection, { timeout: 20_000 }).consumers.get(name, 'c');
  const messages = await client.fetch({
    max_messages: consumer.max_batch ?? 100,
    expires,
    ...(consumer.priority_groups && { group: consumer.priority_groups[0] }),
  });
  try {
    for await (const { seq } of messages) got.push({ seq, at: Date.now() });
  } catch (error) {
    // The client gives up after two missed heartbeats, which is as long as the request lasts. What came until then is
    // the whole answer.
    if (!String(error).includes('heartbeats missed')) throw error;
  }
  return got;
}

async function forget(name: string, { copies }: RandomConsumer): Promise<void> {
  const manager = await jetstreamManager(lab.connection, { timeout: 20_000, checkAPI: false });
  await manager.streams.delete(name);
  if (copies !== 'nothing') await manager.streams.delete(`${name}-origin`);
}
