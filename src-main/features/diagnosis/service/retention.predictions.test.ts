import { jetstream, jetstreamManager, type StreamConfig } from '@nats-io/jetstream';
import { headers as newHeaders } from '@nats-io/transport-node';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { forAllTests } from '#broker/testing/for-all-tests.ts';
import { until } from '#broker/testing/index.ts';
import { keepStreamsFolder } from '#broker/testing/keep-streams-folder.ts';
import { TestCore } from '#core/testing/test-core.ts';
import type { End, Retention } from '../model/retention/retention.ts';

/*
 * Fills streams at random, asks Jetlab what would delete one of their messages, performs a random action, and checks
 * the message. It must be deleted if Jetlab named that action, and must stay otherwise.
 */
const COUNT = Number(process.env['JETLAB_SITUATIONS'] ?? 120);
const FIRST_SEED = Number(process.env['JETLAB_TEST_SEED'] ?? 1);
const AT_ONCE = 8;
/** Longer than any TTL or maximum age in this test. */
const SOON_MS = 2_500;
const SECOND = 1e9;

const oneOf = <const T>(...values: readonly T[]) => fc.constantFrom(...values);
const ACTS = [
  'ack',
  'end-consumers',
  'delete',
  'purge',
  'rollup',
  'publish-here',
  'publish-elsewhere',
  'wait',
] as const;

const situation = fc.record({
  config: fc.record({
    storage: oneOf('file', 'memory'),
    num_replicas: oneOf(1, 1, 1, 3),
    retention: oneOf('limits', 'interest', 'workqueue'),
    max_msgs: oneOf(-1, -1, 4, 5),
    max_msgs_per_subject: oneOf(-1, -1, 1, 2, 3),
    max_age: oneOf(0, 0, 0, SECOND),
    allow_msg_ttl: oneOf(true, false),
    allow_rollup_hdrs: oneOf(true, false),
    deny_delete: oneOf(false, false, false, true),
  }),
  messages: fc.array(fc.record({ subject: oneOf('a', 'a', 'b'), ttl: oneOf('', '', '1s', 'never', '1h') }), {
    minLength: 1,
    maxLength: 4,
  }),
  /** Filters of the consumers. */
  consumers: oneOf<readonly string[]>([], ['a'], ['b'], ['a', 'b'], ['>'], ['a', 'a'], ['>', 'b']),
  /** How many messages the first consumer acks before the prediction. */
  acked: oneOf(0, 0, 1),
  isSealed: oneOf(false, false, false, false, true),
  chosen: fc.nat(3),
  act: oneOf(...ACTS),
});
type Situation = typeof situation extends fc.Arbitrary<infer T> ? T : never;

const lab = forAllTests(async () => {
  const core = await TestCore.ready();
  const connection = await core.connect(['n1', 'n2', 'n3']);
  await keepStreamsFolder(connection);
  return { core, js: jetstream(connection), manager: await jetstreamManager(connection, { timeout: 20_000 }) };
});

test(`${COUNT} messages at random`, async () => {
  const tally = { all: 0, gone: 0, wrong: [] as string[] };
  const seeds = Array.from({ length: COUNT }, (_, at) => FIRST_SEED + at);
  const work = async () => {
    for (let seed = seeds.shift(); seed !== undefined; seed = seeds.shift()) {
      const [made] = await fc.sample(situation, { seed, numRuns: 1 });
      if (made) await play(made, `k${seed}`, tally);
    }
  };
  await Promise.all(Array.from({ length: AT_ONCE }, work));
  console.log(`${tally.all} messages, ${tally.gone} ended, ${tally.wrong.length} predicted wrongly`);
  expect(tally.wrong.join('\n\n')).toBe('');
});

async function play(made: Situation, name: string, tally: { all: number; gone: number; wrong: string[] }) {
  const { core, manager } = lab;
  await fill(made, name);
  const present: number[] = [];
  for (let seq = 1; seq <= made.messages.length; seq += 1) if (await isThere(name, seq)) present.push(seq);
  const seq = present[made.chosen % Math.max(1, present.length)];
  const stay = seq === undefined ? null : await core.call('diagnosis.message', { stream: name, seq }).catch(() => null);
  // Skip the case if there is no message to check. It may have expired since `isThere` found it.
  if (stay !== null) {
    const isSaid = endsWith(stay, made.act);
    const isDone = await perform(made.act, name, stay);
    const isGone = isSaid
      ? await until('it is gone', async () => !(await isThere(name, stay.seq)), { withinMs: 6_000 }).catch(() => false)
      : !(await isThere(name, stay.seq));
    tally.all += 1;
    if (isGone) tally.gone += 1;
    // Accept an unpredicted deletion if the message's predicted expiry time has passed.
    const isLate = stay.ends.some(({ at }) => at !== null && at < Date.now());
    // The prediction may say that a publish pushes the message out at a limit. Accept that the message stayed if
    // another message may have expired and made room.
    const brief = present.filter((item) => item !== stay.seq && made.messages[item - 1]?.ttl === '1s');
    const hasRoom = !isGone && made.act.startsWith('publish') && brief.length > 0 && made.config.allow_msg_ttl === true;
    if (isSaid !== isGone && !hasRoom && !(isGone && isLate) && isDone !== 'refused')
      tally.wrong.push(
        `${name}, message ${stay.seq}: ${made.act} ${isGone ? 'ends' : 'does not end'} it\n${JSON.stringify(stay)}\n${JSON.stringify(made)}`,
      );
  }
  await manager.streams.delete(name);
}

async function fill({ config, messages, consumers, acked, isSealed }: Situation, name: string): Promise<void> {
  const { js, manager } = lab;
  await manager.streams.add({ name, subjects: [`${name}.>`], ...config } as StreamConfig & { name: string });
  // Create at most one consumer on a work queue, because it does not allow overlapping filters.
  const own = config.retention === 'workqueue' ? consumers.slice(0, 1) : consumers;
  for (const [at, filter] of own.entries())
    await manager.consumers.add(name, {
      durable_name: `c${at}`,
      ack_policy: 'explicit',
      filter_subject: `${name}.${filter}`,
    });
  for (const { subject, ttl } of messages) {
    const headers = newHeaders();
    if (ttl !== '' && config.allow_msg_ttl) headers.set('Nats-TTL', ttl);
    await js.publish(`${name}.${subject}`, '', { headers });
  }
  if (own.length > 0 && acked > 0) await ackAll(name, 'c0', acked);
  if (isSealed) await manager.streams.update(name, { sealed: true } as object);
}

async function isThere(name: string, seq: number): Promise<boolean> {
  return (await lab.manager.streams.getMessage(name, { seq }).catch(() => null)) !== null;
}

async function ackAll(name: string, consumer: string, count = 100): Promise<void> {
  const reader = await lab.js.consumers.get(name, consumer);
  const waiting = (await reader.info()).num_pending;
  if (waiting === 0) return;
  for await (const message of await reader.fetch({ max_messages: Math.min(count, waiting), expires: 5_000 }))
    await message.ackAck();
}

/** Whether the prediction says that the action deletes the message. */
function endsWith({ ends }: Retention, act: Situation['act']): boolean {
  const by = (...names: readonly End['by'][]) => ends.some((end) => names.includes(end.by));
  const next = (...names: readonly End['by'][]) =>
    ends.some(({ by: one, after }) => after === 1 && names.includes(one));
  switch (act) {
    case 'ack':
      return by('ack');
    case 'end-consumers':
      return by('no-interest');
    case 'delete':
    case 'purge':
    case 'rollup':
      return by(act);
    case 'publish-here':
      return next('max-msgs', 'max-msgs-per-subject');
    case 'publish-elsewhere':
      return next('max-msgs');
    case 'wait':
      return ends.some(({ at }) => at !== null && at < Date.now() + SOON_MS);
  }
}

/** @returns `refused` if the server refused the action */
async function perform(act: Situation['act'], name: string, { subject, seq }: Retention): Promise<unknown> {
  const { js, manager } = lab;
  const consumers = await manager.consumers.list(name).next();
  const refused = () => 'refused';
  switch (act) {
    case 'ack':
      for (const { name: one } of consumers) await ackAll(name, one);
      return 'done';
    case 'end-consumers':
      for (const { name: one } of consumers) await manager.consumers.delete(name, one);
      return 'done';
    case 'delete':
      return manager.streams.deleteMessage(name, seq).catch(() => 'done');
    case 'purge':
      return manager.streams.purge(name).catch(() => 'done');
    case 'rollup': {
      const headers = newHeaders();
      headers.set('Nats-Rollup', 'sub');
      return js.publish(subject, '', { headers }).catch(() => 'done');
    }
    case 'publish-here':
      return js.publish(subject, '').catch(refused);
    case 'publish-elsewhere':
      return js.publish(`${name}.elsewhere`, '').catch(refused);
    case 'wait':
      return 'done';
  }
}
