import { jetstream, jetstreamManager, type StreamConfig } from '@nats-io/jetstream';
import { Kvm } from '@nats-io/kv';
import { connect } from '@nats-io/transport-node';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { forAllTests } from '#broker/testing/for-all-tests.ts';
import { CliLab } from '#cli/testing/run-cli.ts';
import type { ShownVerdict } from '../model/for-target.ts';

/*
 * Generates streams, buckets, mirrors and sources that run into their limits or are deleted, and runs each command that
 * `jetlab why` prints for them, on a copy of its own. The official client then checks that nothing else is gone.
 * `JETLAB_TEST_SEED=7 JETLAB_SITUATIONS=1` repeats one situation.
 */
const SITUATIONS = Number(process.env['JETLAB_SITUATIONS'] ?? 16);
const FIRST_SEED = Number(process.env['JETLAB_TEST_SEED'] ?? 1);
const AT_ONCE = 4;
const TOKENS = ['a', 'b', 'c'] as const;
const CHANGES = /^jetlab (?:stream (?:add|edit|purge)|consumer (?:add|edit|reset)|kv compact|undo) /;

const lab = forAllTests(async () => {
  const ends = new AsyncDisposableStack();
  const cli = ends.use(await CliLab.up());
  const connection = ends.adopt(await connect({ port: cli.firstPort }), (open) => open.close());
  const manager = await jetstreamManager(connection, { timeout: 20_000 });
  const js = jetstream(connection, { timeout: 20_000 });
  return { cli, manager, js, [Symbol.asyncDispose]: () => ends.disposeAsync() };
});

const token = fc.constantFrom(...TOKENS);
const limit = (...values: number[]) => fc.constantFrom(-1, ...values);
const situation = fc.record({
  isBucket: fc.constantFrom(false, false, true),
  retention: fc.constantFrom('limits', 'workqueue', 'interest'),
  discard: fc.constantFrom('old', 'new', 'new', 'per-subject'),
  maxMessages: limit(2, 5),
  maxBytes: limit(400, 900),
  maxEach: limit(1, 2),
  maxSize: limit(-1, 80),
  filter: fc.option(token),
  writes: fc.array(fc.record({ to: token, size: fc.constantFrom(1, 60), isDeletion: fc.boolean() }), {
    minLength: 6,
    maxLength: 16,
  }),
  asked: fc.record({ to: token, size: fc.constantFrom(10, 100), hasTtl: fc.constantFrom(false, false, true) }),
  fedBy: fc.constantFrom('subjects', 'subjects', 'mirror', 'source'),
  ending: fc.constantFrom('kept', 'kept', 'kept', 'kept', 'deleted', 'succeeded'),
});
type Situation = typeof situation extends fc.Arbitrary<infer Value> ? Value : never;

/** Creates the stream or bucket, and writes to it. Returns the name of the stream and the start of its subjects. */
async function play(made: Situation, name: string): Promise<{ stream: string; prefix: string }> {
  const { isBucket, retention, discard, maxMessages, maxBytes, maxEach, maxSize, filter, writes, fedBy } = made;
  const refused = () => undefined;
  if (isBucket) {
    const options = { max_bytes: maxBytes, history: Math.max(1, maxEach), maxValueSize: maxSize };
    const bucket = await new Kvm(lab.js).create(name, options);
    for (const [at, { to, size, isDeletion }] of writes.entries())
      await (isDeletion ? bucket.delete(`${to}${at % 3}`) : bucket.put(to, 'x'.repeat(size))).catch(refused);
    return { stream: `KV_${name}`, prefix: `$KV.${name}` };
  }
  const config: Partial<StreamConfig> = {
    retention,
    discard: discard === 'old' ? 'old' : 'new',
    discard_new_per_subject: discard === 'per-subject' && maxEach > 0,
    max_msgs: maxMessages,
    max_bytes: maxBytes,
    max_msgs_per_subject: maxEach,
    max_msg_size: maxSize,
  };
  const [subjects, origin] = [[`${name}.*`], { name: `${name}_ORIGIN` }];
  if (fedBy !== 'subjects') await lab.manager.streams.add({ ...origin, subjects });
  const input = { subjects: { subjects }, mirror: { mirror: origin }, source: { sources: [origin] } }[fedBy];
  await lab.manager.streams.add({ name, ...input, ...config });
  if (filter !== null)
    await lab.manager.consumers.add(name, {
      durable_name: 'w',
      ack_policy: 'explicit',
      filter_subject: `${name}.${filter}`,
    });
  for (const { to, size } of writes) await lab.js.publish(`${name}.${to}`, 'x'.repeat(size)).catch(refused);
  return { stream: name, prefix: name };
}

/** The subject of each stored message, by its sequence. Of a bucket, only the values of keys that are not deleted. */
async function contentOf(stream: string): Promise<Map<number, string>> {
  if (!(await Array.fromAsync(lab.manager.streams.names())).includes(stream)) return new Map();
  const { state } = await lab.manager.streams.info(stream);
  const seqs = Array.from({ length: state.last_seq }, (_, at) => at + 1);
  const stored = (await Promise.all(seqs.map((seq) => lab.manager.streams.getMessage(stream, { seq })))).filter(
    (message) => message !== null,
  );
  const deleted = stored.filter(({ header }) => header.has('KV-Operation')).map(({ subject }) => subject);
  return new Map(stored.filter(({ subject }) => !deleted.includes(subject)).map(({ seq, subject }) => [seq, subject]));
}

async function ask(question: readonly string[]) {
  const { findings, outcome } = JSON.parse((await lab.cli.run('why', ...question, '--json')).out) as ShownVerdict;
  const ways = findings.flatMap((finding) =>
    finding.ways.flatMap(({ text, command }) => (command && CHANGES.test(command) ? { finding, text, command } : [])),
  );
  return { findings, outcome, ways };
}

/** Runs way out number `index` on a new copy. Returns its finding's code and its faults; `null` if there is none. */
async function tryWay(made: Situation, name: string, isPublish: boolean, index: number) {
  const { stream, prefix } = await play(made, name);
  const { to, size, hasTtl } = made.asked;
  const question = isPublish
    ? ['publish', `${prefix}.${to}`, '--size', String(size), ...(hasTtl ? ['-H', 'Nats-TTL: 1h'] : [])]
    : [made.ending === 'kept' ? stream : `${stream}/w`, '--for', '300ms'];
  const deleted = made.ending === 'kept' ? null : await contentOf(stream);
  if (deleted !== null) await lab.cli.run('stream', 'rm', stream, '--confirm', stream);
  if (made.ending === 'succeeded' && (made.isBucket || made.fedBy === 'subjects'))
    await lab.manager.streams.add({ name: `${name}_NEXT`, subjects: [`${prefix}.a`] });
  const before = await ask(question);
  const way = before.ways[index];
  if (way === undefined) return null;
  const { finding, text, command } = way;
  const had = command.startsWith('jetlab undo') && deleted ? deleted : await contentOf(stream);
  const { code, err } = await lab.cli.shell(command);
  const [has, after] = [await contentOf(stream), await ask(question)];
  const announced = /delet|purg/i.test(text) ? /--subject '?([^\s']+)/.exec(command)?.[1] : undefined;
  const lost = [...had].filter(([seq, subject]) => !has.has(seq) && subject !== announced);
  // A publish can go on to another limit, which then has a way out of its own.
  const isUnchanged =
    after.findings.some(({ cause, severity }) => cause === finding.cause && severity === finding.severity) &&
    JSON.stringify(after.outcome) === JSON.stringify(before.outcome);
  const faults = [
    code !== 0 && `ends with ${code}: ${err}`,
    lost.length > 0 && `deletes ${lost.join(' ')}`,
    isUnchanged && `leaves “${finding.cause}”`,
  ];
  return { code: finding.code, faults: faults.flatMap((fault) => (fault ? `${command} (${text}) ${fault}` : [])) };
}

test('each way out for a stream, a bucket or a publish ends its cause, and deletes nothing else', async () => {
  const wrong: string[] = [];
  const tried: string[] = [];
  const seeds = Array.from({ length: SITUATIONS }, (_, at) => FIRST_SEED + at).values();
  const work = async (): Promise<void> => {
    for (const seed of seeds) {
      for (const made of await fc.sample(situation, { seed, numRuns: 1 })) {
        for (const isPublish of [false, true]) {
          for (let index = 0; ; index += 1) {
            const result = await tryWay(made, `S${seed}_${isPublish ? 'P' : 'S'}${index}`, isPublish, index);
            if (result === null) break;
            tried.push(result.code);
            wrong.push(...result.faults.map((fault) => `seed ${seed}: ${fault}\n${JSON.stringify(made)}`));
          }
        }
      }
    }
  };
  await Promise.all(Array.from({ length: AT_ONCE }, work));

  console.log(`${tried.length} ways out of ${[...new Set(tried)].join(', ')}`);
  expect(wrong.join('\n\n')).toBe('');
  expect(tried.length).toBeGreaterThan(SITUATIONS / 2);
});
