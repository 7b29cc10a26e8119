import { jetstreamManager } from '@nats-io/jetstream';
import { expect, test } from 'vitest';
import { forAllTests } from '#broker/testing/for-all-tests.ts';
import { TestCore } from '#core/testing/test-core.ts';
import { judgeCase } from '../model/case-file.ts';
import type { DiagnosisCase } from '../model/diagnosis-case.ts';
import type { Verdict } from '../model/finding.ts';
import { playRandom, type ClientRecords } from './testing/play-random.ts';
import { randomConsumer, type RandomConsumer } from './testing/random-consumer.ts';

/*
 * Compares the balance of random consumers with what their clients recorded. The expected values come only from the
 * deliveries that the clients received, and the messages that the stream still has.
 */
const SITUATIONS = Number(process.env['JETLAB_SITUATIONS'] ?? 48);
const FIRST_SEED = Number(process.env['JETLAB_TEST_SEED'] ?? 1);
const AT_ONCE = 12;

const lab = forAllTests(async () => {
  const core = await TestCore.ready();
  const connection = await core.connect(['n1', 'n2', 'n3']);
  return { core, connection, [Symbol.asyncDispose]: () => core[Symbol.asyncDispose]() };
});

/** A random consumer whose deliveries all reach a client that records them. */
async function bookedConsumer(seed: number): Promise<RandomConsumer> {
  const { consumer, steps, ...rest } = await randomConsumer(seed);
  const { ack_policy, ack_wait, max_deliver, deliver_policy, opt_start_seq, filter_subject, filter_subjects } =
    consumer;
  const kept = { ack_policy, ack_wait, max_deliver, deliver_policy, opt_start_seq, filter_subject, filter_subjects };
  // Random steps seldom cause a redelivery or a loss, so append steps that are likely to cause one.
  const publish = (['a', 'b', 'c'] as const).map((to) => ({ does: 'publish', to, count: 1 }) as const);
  const purge = seed % 3 === 0 ? [{ does: 'purge', only: null } as const, ...publish] : [];
  const pull = { does: 'pull', count: 4, client: seed % 2 === 0 ? 'nak' : 'ack' } as const;
  const booked = steps.filter(({ does }) => ['publish', 'pull', 'delete', 'purge', 'wait'].includes(does));
  return {
    ...rest,
    isMapped: false,
    // Use the default settings for every fourth seed, because most random settings allow no second delivery.
    consumer:
      seed % 4 === 0 ? { ack_policy: 'explicit' } : (JSON.parse(JSON.stringify(kept)) as RandomConsumer['consumer']),
    steps: [...booked, ...publish, ...purge, pull, pull],
  };
}

interface Truth {
  repeats: number;
  /**
   * `unread` counts the messages that are gone from the stream and were never delivered. `lost` counts those of them
   * that were published after the consumer was created.
   */
  unread: number;
  lost: number;
}

async function truthOf(name: string, { deliveries, lastSeqAtCreation }: ClientRecords): Promise<Truth> {
  const manager = await jetstreamManager(lab.connection, { timeout: 20_000, checkAPI: false });
  const { state } = await manager.streams.info(name, { deleted_details: true });
  const delivered = new Set(deliveries);
  const isGone = (seq: number) => state.messages === 0 || seq < state.first_seq || (state.deleted ?? []).includes(seq);
  const unread = Array.from({ length: state.last_seq }, (_, at) => at + 1).filter(
    (seq) => isGone(seq) && !delivered.has(seq),
  );
  const lost = unread.filter((seq) => seq > lastSeqAtCreation).length;
  return { repeats: deliveries.length - delivered.size, unread: unread.length, lost };
}

/** Returns the statements of the verdict that contradict the clients' own records. */
function contradictions({ balance, findings, checks }: Verdict, truth: Truth): string[] {
  const row = (label: string) => balance.find((figure) => figure.label === label)?.value;
  const least = (label: string) => Number(/^(?:at least )?(\d+)/.exec(row(label) ?? '')?.[1] ?? 0);
  const has = (code: string, result: string) => checks.some((check) => check.code === code && check.result === result);
  const isShown = (label: string) => least(label) > 0 || row(label)?.startsWith('unknown') === true;
  return [
    least('Repeated') > truth.repeats && 'more repetitions than there were',
    row('Repeated')?.includes('call log') === true &&
      least('Repeated') !== truth.repeats &&
      'the call log has miscounted',
    least('Gone unread') > truth.unread && 'more unread messages than there were',
    truth.repeats > 0 && !isShown('Repeated') && 'the balance hides repetitions',
    truth.lost > 0 && !isShown('Gone unread') && 'the balance hides a loss',
    truth.repeats > 0 && has('consumer.repeats', 'ruled-out') && 'repetitions are ruled out',
    truth.lost > 0 && has('consumer.missed', 'ruled-out') && 'a loss is ruled out',
    least('Repeated') > 0 !== has('consumer.repeats', 'found') && 'repetitions are no finding',
    least('Gone unread') > 0 && !has('consumer.missed', 'found') && 'a loss is no finding',
    has('consumer.skipped', 'found') && 'skipped messages without a reset or a new filter',
    truth.unread === 0 && findings.some(({ code }) => code === 'consumer.missed') && 'a loss that did not happen',
  ].filter((problem) => problem !== false);
}

/**
 * Returns variants of the case that lack some facts, as if the login had fewer permissions or a request had timed out.
 */
function withLess(facts: DiagnosisCase): DiagnosisCase[] {
  if (facts.kind !== 'consumer') return [];
  const parts = ['listeners', 'cut', 'denied', 'pulls', 'held', 'isOffered', 'firstNewSeq', 'everMatching'] as const;
  const none = Object.fromEntries(parts.map((part) => [part, null]));
  return [...parts.map((part) => ({ ...facts, [part]: null })), { ...facts, ...none, background: undefined }];
}

test(
  'the balance agrees with the records of the clients, also with fewer facts',
  { timeout: 300_000 + SITUATIONS * 1_000 },
  async () => {
    const wrong: string[] = [];
    const seen = { judged: 0, repeats: 0, repeatsShown: 0, losses: 0, lossesShown: 0 };
    const seeds = Array.from({ length: SITUATIONS }, (_, at) => FIRST_SEED + at).values();
    const users = { 'no-inbox': lab.connection, 'no-pull': lab.connection, 'no-ack': lab.connection };
    const work = async (): Promise<void> => {
      for (const seed of seeds) {
        const [name, of] = [`B${seed}`, await bookedConsumer(seed)];
        const records: ClientRecords = { deliveries: [], lastSeqAtCreation: 0 };
        // Skip the case if it cannot be set up: the server refuses some random configurations.
        if ((await playRandom(lab.connection, users, { name, of, records }).catch(() => null)) === null) continue;
        const facts = await lab.core.call('diagnosis.case', { stream: name, consumer: 'c', watchMs: 300 });
        // On a busy machine, a client can leave before its message arrives. Skip the case then, because the client's
        // record lacks a delivery.
        if (facts.kind !== 'consumer' || facts.second.delivered.consumer_seq !== records.deliveries.length) continue;
        const truth = await truthOf(name, records);
        const verdict = judgeCase(facts);
        const problems = [verdict, ...withLess(facts).map(judgeCase)].flatMap((one) => contradictions(one, truth));
        const newClaims = withLess(facts).flatMap((less) =>
          judgeCase(less).checks.filter(
            ({ code, result }) => result === 'ruled-out' && verdict.findings.some((finding) => finding.code === code),
          ),
        );
        for (const problem of new Set([...problems, ...newClaims.map(({ code }) => `fewer facts rule out ${code}`)]))
          wrong.push(`seed ${seed}: ${problem}\n${JSON.stringify({ truth, records, balance: verdict.balance, of })}`);
        const isFound = (code: string) =>
          Number(verdict.checks.some((check) => check.code === code && check.result === 'found'));
        const isUnfiltered = !of.consumer.filter_subject && !of.consumer.filter_subjects?.length;
        seen.judged += 1;
        if (truth.repeats > 0)
          [seen.repeats, seen.repeatsShown] = [seen.repeats + 1, seen.repeatsShown + isFound('consumer.repeats')];
        if (truth.lost > 0 && isUnfiltered)
          [seen.losses, seen.lossesShown] = [seen.losses + 1, seen.lossesShown + isFound('consumer.missed')];
      }
    };
    await Promise.all(Array.from({ length: AT_ONCE }, work));

    console.log(JSON.stringify(seen));
    expect(wrong.join('\n\n')).toBe('');
    expect(seen.judged).toBeGreaterThan(SITUATIONS / 2);
    expect(seen.repeatsShown).toBeGreaterThan(seen.repeats / 2);
    expect(seen.lossesShown).toBeGreaterThan(0);
  },
);
