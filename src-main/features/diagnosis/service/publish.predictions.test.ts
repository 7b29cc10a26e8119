import { jetstreamManager, type JetStreamManager, type StreamConfig } from '@nats-io/jetstream';
import { headers as newHeaders, type NatsConnection } from '@nats-io/transport-node';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { isJetlabError } from '#basics/errors/errors.ts';
import { parseDuration } from '#basics/text/duration.ts';
import { forAllTests } from '#broker/testing/for-all-tests.ts';
import { until } from '#broker/testing/index.ts';
import { keepStreamsFolder } from '#broker/testing/keep-streams-folder.ts';
import { TestCore } from '#core/testing/test-core.ts';
import { commandOn } from '#features/codegen/model/shown-command.ts';
import type { InputOf } from '#features/contracts.ts';
import type { PublishOutcome } from '#features/message/model/publish-outcome.ts';
import { FOUND } from './testing/found-situations.ts';
import { situation, type RandomAction, type RandomMessage, type Situation } from './testing/random-messages.ts';

/*
 * Generates random streams and messages, gets Jetlab's prediction for each publish, and compares it with the result of
 * publishing with the official client. Each mismatch is printed with its seed: `JETLAB_TEST_SEED=… JETLAB_SITUATIONS=5`
 * runs just that stream.
 */
const STEPS = 5;
const COUNT = Math.ceil(Number(process.env['JETLAB_SITUATIONS'] ?? 500) / STEPS);
const FIRST_SEED = Number(process.env['JETLAB_TEST_SEED'] ?? 1);
const AT_ONCE = 8;
const LAB = { context: null, workspace: null };
const tried = new Set<string>();

const lab = forAllTests(async () => {
  const core = await TestCore.ready();
  const connection = await core.connect(['n1', 'n2', 'n3']);
  await keepStreamsFolder(connection);
  return { core, connection, manager: await jetstreamManager(connection, { timeout: 20_000 }) };
});

test.concurrent.for(Object.entries(FOUND).map(([name, made], at) => ({ name, made, stream: `f${at}` })))(
  '$name',
  async ({ made, stream }) => {
    const tally = { unknown: 0, all: 0, wrong: [] };
    await play(made, stream, tally, predictUntilKnown);
    expect(tally).toEqual({ unknown: 0, all: made.steps.length, wrong: [] });
  },
);

test(`${COUNT * STEPS} messages at random`, async () => {
  const tally = { unknown: 0, all: 0, wrong: [] as string[] };
  const seeds = Array.from({ length: COUNT }, (_, at) => FIRST_SEED + at);
  const work = async () => {
    for (let seed = seeds.shift(); seed !== undefined; seed = seeds.shift()) {
      const [made] = await fc.sample(situation, { seed, numRuns: 1 });
      if (made) await play(made, `s${seed}`, tally);
    }
  };
  await Promise.all(Array.from({ length: AT_ONCE }, work));
  const share = ((tally.unknown / tally.all) * 100).toFixed(1);
  console.log(
    `${tally.all} messages, ${tally.wrong.length} predicted wrongly, ${share} % unknown. Ways out of ${[...tried].join(', ')}`,
  );
  expect(tally.wrong.join('\n\n')).toBe('');
  expect(tally.unknown / tally.all).toBeLessThan(0.05);
});

interface Tally {
  unknown: number;
  all: number;
  wrong: string[];
}

/** Plays a situation on its own stream, and records each publish whose result differs from the prediction. */
async function play(made: Situation, name: string, tally: Tally, ask = predict): Promise<void> {
  const own = JSON.parse(JSON.stringify(made).replaceAll(/\bS\b/g, name)) as Situation;
  const { connection, manager } = lab;
  await manager.streams.add({ name, subjects: [`${name}.>`], ...own.config } as StreamConfig & { name: string });
  const copies = connection.subscribe(`copies.${name}.>`, { callback: () => undefined });
  for (const [at, { act, message }] of own.steps.entries()) {
    // Retry, because right after an election a server may not know the leader yet.
    await until(`${act} on ${name}`, () => perform(act, name, manager).then(() => true, isUnavailable));
    const { last_seq: last, messages: older } = (await manager.streams.info(name)).state;
    const headers = await Promise.all(
      message.headers.map(async ([key, value]): Promise<[string, string]> => [
        key,
        // Each batch has an id of its own.
        key === 'Nats-Batch-Id' ? `${value}${at}` : await meant(value, name, last),
      ]),
    );
    const { subject, size } = message;
    const said = await ask({ subject, size, headers });
    const copied = copies.getReceived();
    const isSilent = own.config.no_ack === true;
    const real = isSilent
      ? await publishSilently({ ...message, headers }, name, connection)
      : await publish({ ...message, headers }, name, connection);
    tally.all += 1;
    if (said?.at === 'unknown') tally.unknown += 1;
    else if (JSON.stringify(isSilent ? shownSilently(said) : shown(said)) !== JSON.stringify(real)) {
      const about = { subject, size, headers, config: own.config, before: own.steps.slice(0, at), act };
      tally.wrong.push(
        `${name}, message ${at + 1}\nsaid ${JSON.stringify(said)}\nreal ${JSON.stringify(real)}\n${JSON.stringify(about)}`,
      );
    }
    if (said?.at === 'stored') {
      const isKept = (await countUpTo(name, last)) === older;
      const about = `\n${JSON.stringify([said, own.config, own.steps.slice(0, at + 1)])}`;
      if (!mayExpire(own, at) && isKept !== (said.deletes === undefined))
        tally.wrong.push(`${name}: older messages ${isKept ? 'stay' : 'go'}${about}`);
      if (said.republished !== null) await until(`a copy is published${about}`, () => copies.getReceived() > copied);
    }
    // Stop after a wrong expected id on a replicated stream: since nats-server 2.14, that breaks the stream
    // permanently.
    const isIdExpected = headers.some(([key, value]) => key === 'Nats-Expected-Last-Msg-Id' && value !== '');
    const isStored = 'stored' in real && real.stored !== null;
    if (isIdExpected && !isStored && own.config.num_replicas === 3) break;
    if (at === own.steps.length - 1) tally.wrong.push(...(await tryRemedy(name, { subject, size, headers })));
  }
  copies.unsubscribe();
  await manager.streams.delete(name);
}

/** Whether time alone can delete a message that was published before the step `at`. */
function mayExpire({ config, steps }: Situation, at: number): boolean {
  const headers = steps.slice(0, at).flatMap(({ message }) => message.headers);
  return Boolean(config.max_age) || headers.some(([key]) => key === 'Nats-TTL' || key === 'Nats-Schedule');
}

/** Counts the stored messages up to a sequence. */
async function countUpTo(name: string, last: number): Promise<number> {
  const { state } = await lab.manager.streams.info(name, { deleted_details: true });
  const deleted = (state.deleted ?? []).filter((seq) => seq <= last).length;
  return state.messages === 0 ? 0 : Math.max(0, last - state.first_seq + 1 - deleted);
}

/**
 * Asks again if the answer has not checked whether older messages go, because a busy server counts the messages of a
 * subject too late. The outcome alone does not show that.
 */
function predict(message: InputOf<'diagnosis.publish'>, retries = 3): Promise<PublishOutcome | undefined> {
  return lab.core.call('diagnosis.publish', message).then(({ outcome, checks }) => {
    const isOpen = checks.some(({ code, result }) => code === 'publish.deletes-older' && result === 'not-checked');
    return isOpen && retries > 0 ? predict(message, retries - 1) : outcome;
  }, unanswered);
}

/**
 * Repeats a prediction until it is not `unknown`. The servers can miss the diagnosis's deadline while the test creates
 * many streams.
 */
async function predictUntilKnown(message: InputOf<'diagnosis.publish'>): Promise<PublishOutcome | undefined> {
  let said: PublishOutcome | undefined;
  await until('a prediction', async () => (said = await predict(message))?.at !== 'unknown', {
    withinMs: 30_000,
    lastSeen: () => JSON.stringify(said),
  });
  return said;
}

/** Applies one proposed remedy. The server must accept it. It must remove the cause, and no message. */
async function tryRemedy(name: string, message: InputOf<'diagnosis.publish'>): Promise<string[]> {
  const { core } = lab;
  const ways = (await core.call('diagnosis.publish', message)).findings.flatMap(({ code, ways }) =>
    ways.flatMap(({ command }) => {
      const [, changes] = /^jetlab stream edit \S+ (.*)$/.exec(command ? (commandOn(LAB, command) ?? '') : '') ?? [];
      return changes === undefined ? [] : { code, changes };
    }),
  );
  const way = ways[Number(name.slice(1)) % ways.length];
  if (way === undefined) return [];
  tried.add(`${way.code} (${way.changes.split('=')[0]})`);
  const { config, revision, state } = await core.call('stream.get', { name });
  const before = (await core.call('diagnosis.publish', message)).outcome;
  const about = `${name}: ${way.changes} for ${way.code}\n${JSON.stringify({ message, config })}`;
  try {
    await core.call('stream.update', {
      config: { ...config, ...fieldsIn(way.changes) },
      revision,
    });
  } catch (error) {
    return [`${about}\nwas refused: ${String(error)}`];
  }
  const { messages } = (await lab.manager.streams.info(name)).state;
  const hasExpiry = Boolean(config.max_age || config.allow_msg_ttl || config.allow_msg_schedules);
  if (messages < state.messages && !hasExpiry) return [`${about}\nleft ${messages} of ${state.messages} messages`];
  const { findings, outcome } = await core.call('diagnosis.publish', message);
  // The remedy has failed only if the outcome is unchanged. The publish may still be refused, by another limit or
  // header.
  const isSame = findings.some(({ code }) => code === way.code) && JSON.stringify(outcome) === JSON.stringify(before);
  return isSame ? [`${about}\nchanged nothing: ${JSON.stringify(outcome)}`] : [];
}

function fieldsIn(changes: string): object {
  const valueOf = (text: string): unknown =>
    /^(\d+|true|false)$/.test(text) ? JSON.parse(text) : /^\d/.test(text) ? parseDuration(text) : text;
  return Object.fromEntries(
    changes
      .split(' ')
      .map((item) => item.split('='))
      .map(([field = '', text = '']) => [field, valueOf(text)]),
  );
}

async function perform(act: RandomAction, name: string, manager: JetStreamManager): Promise<void> {
  const { config, state } = await manager.streams.info(name);
  if (config.sealed) return;
  // Delete the last message only if it still exists.
  if (act === 'delete-last' && (await manager.streams.getMessage(name, { seq: state.last_seq }).catch(() => null)))
    await manager.streams.deleteMessage(name, state.last_seq);
  if (act === 'purge' && !config.deny_purge) await manager.streams.purge(name);
  // Do not seal a stream with counters or schedules: sealing sets `discard: new`, which neither allows.
  if (act === 'seal' && !config.allow_msg_counter && !config.allow_msg_schedules)
    await manager.streams.update(name, { sealed: true } as object);
  if (act === 'consumer' && state.consumer_count === 0)
    await manager.consumers.add(name, { durable_name: 'c', ack_policy: 'explicit', filter_subject: `${name}.a` });
}

/** Turns a server timeout into the outcome `unknown`, because on a busy machine it is not a wrong prediction. */
function unanswered(error: unknown): PublishOutcome {
  if (!isJetlabError(error, 'server-timeout')) throw error;
  return { at: 'unknown', because: error.message };
}

function isUnavailable(error: Error): false {
  if (error.message.includes('temporarily unavailable')) return false;
  throw error;
}

/** Replaces a placeholder in a header value, such as `last`, with the stream's current value. */
async function meant(value: string, name: string, last: number): Promise<string> {
  const { manager } = lab;
  if (value === 'last') return String(last);
  if (value === 'previous') return String(Math.max(0, last - 1));
  if (value === 'lastId')
    return (await manager.streams.getMessage(name, { seq: last }).catch(() => null))?.header.get('Nats-Msg-Id') || 'x';
  const [, subject] = /^lastOn (.+)$/.exec(value) ?? [];
  if (subject === undefined) return value;
  return String((await manager.streams.getMessage(name, { last_by_subj: subject }).catch(() => null))?.seq ?? 0);
}

/** Reduces a prediction to the fields that can be compared with the real ack or error. */
function shown(said: PublishOutcome | undefined): object | null {
  switch (said?.at) {
    case 'stored':
      return { stored: said.stream, seq: said.seq, as: said.goneFor === null ? said.subject : null, value: said.value };
    case 'duplicate':
      return { duplicate: said.seq };
    case 'refused':
      return { code: said.code, text: said.text };
    case 'staged':
      return { staged: true };
    default:
      return said ?? null;
  }
}

/** Reduces a prediction to the stored sequence. A stream with `no_ack` sends nothing else to compare with. */
function shownSilently(said: PublishOutcome | undefined): object {
  return { stored: said?.at === 'stored' ? said.seq : null };
}

async function publishSilently(message: RandomMessage, name: string, connection: NatsConnection): Promise<object> {
  const before = (await lab.manager.streams.info(name)).state.last_seq;
  await publish(message, name, connection, 500);
  const after = (await lab.manager.streams.info(name)).state.last_seq;
  return { stored: after > before ? after : null };
}

async function publish(
  { subject, headers, size }: RandomMessage,
  name: string,
  connection: NatsConnection,
  timeout = 5_000,
) {
  const all = newHeaders();
  for (const [key, value] of headers) all.set(key, value);
  const options = headers.length === 0 ? {} : { headers: all };
  const answer = await connection.request(subject, new Uint8Array(size), { timeout, ...options }).catch(String);
  if (typeof answer === 'string') return answer.includes('no responders') ? { at: 'unheard' } : { failed: answer };
  if (answer.data.length === 0) return { staged: true };
  const {
    stream,
    seq,
    duplicate,
    error,
    val = null,
  } = answer.json<{
    stream: string;
    seq: number;
    duplicate?: boolean;
    val?: string;
    error?: { err_code: number; description: string };
  }>();
  if (error) return { code: error.err_code, text: error.description };
  if (duplicate) return { duplicate: seq };
  const found = await lab.manager.streams.getMessage(name, { seq }).catch(() => null);
  return { stored: stream, seq, as: found?.subject ?? null, value: val };
}
