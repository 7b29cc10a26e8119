import { beforeAll, expect, test } from 'vitest';
import { keepStreamsFolder } from '#broker/testing/keep-streams-folder.ts';
import type { Verdict } from '../model/finding.ts';
import {
  hasFilterEdit,
  playHistory,
  randomHistory,
  type History,
  type MessageRecord,
} from './testing/random-history.ts';
import { troubleLab } from './testing/trouble-lab.ts';

const SITUATIONS = Number(process.env['JETLAB_SITUATIONS'] ?? 48);
const FIRST_SEED = Number(process.env['JETLAB_TEST_SEED'] ?? 1);
const AT_ONCE = 12;
const MAX_ASKED = 12;

const { lab, whyStream, whyConsumer } = troubleLab();
beforeAll(() => keepStreamsFolder(lab.connection));

/** The sentences with a count, by the figure of the truth that they must not exceed. */
const CLAIMS = {
  repeats: /(\d+) (?:of these deliveries|of (?:the last )?\d+ deliveries|repeated|more than the messages)/gi,
  repeated: /(\d+) messages? (?:had several deliveries|(?:was|were) delivered again)/g,
  unread:
    /at least (\d+) (?:gone unread|messages? (?:of [\w ]+ )?went without a delivery to)|Gone unread: at least (\d+)/gi,
  givenUp: /at least (\d+) messages? given up|(?:gave up|no ack in time for) at least (\d+)/g,
  skipped: /past at least (\d+) stored/g,
};
type Truth = Record<keyof typeof CLAIMS, number>;

async function truthOf(name: string, records: ReadonlyMap<number, MessageRecord>): Promise<Truth> {
  const { state } = await lab.manager.streams.info(name, { deleted_details: true });
  const isGone = (seq: number) => state.messages === 0 || seq < state.first_seq || state.deleted?.includes(seq);
  const all = [...records.values()];
  return {
    repeats: all.reduce((sum, { deliveries }) => sum + Math.max(0, deliveries - 1), 0),
    repeated: all.filter(({ deliveries }) => deliveries > 1).length,
    unread: [...records].filter(([seq, { isWanted, deliveries }]) => isWanted && deliveries === 0 && isGone(seq))
      .length,
    givenUp: all.filter(({ hasReachedLimit, isDone }) => hasReachedLimit && !isDone).length,
    skipped: [...records].filter(([seq, { deliveries }]) => deliveries === 0 && !isGone(seq)).length,
  };
}

/** The sentences of an answer, without those whose own condition is met by the history. */
function textOf({ balance, findings }: Verdict, history: History): string {
  const { consumer, steps } = history;
  const limits = [consumer.max_deliver, ...steps.flatMap((step) => (step.does === 'max-deliver' ? step.most : []))];
  return [...balance.map(({ label, value }) => `${label}: ${value}`), ...findings.map(({ cause }) => cause)]
    .filter((text) => !(limits.includes(1) && text.includes('max_deliver was once 1')))
    .filter((text) => !(hasFilterEdit(history) && /another filter|filter was changed|by its counters/.test(text)))
    .join('\n');
}

/** What `why message` can say of the consumer, and when that is true. */
const STAGES: Readonly<Record<string, (record: MessageRecord) => boolean>> = {
  'w has not reached it': ({ deliveries }) => deliveries === 0,
  'w has received it': ({ deliveries }) => deliveries > 0,
  'w gave it up': ({ hasReachedLimit, isDone }) => hasReachedLimit && !isDone,
};

async function wrongStages(stream: string, records: ReadonlyMap<number, MessageRecord>): Promise<string[]> {
  const wrong: string[] = [];
  for (const [seq, record] of [...records].slice(0, MAX_ASKED)) {
    if ((await lab.manager.streams.getMessage(stream, { seq })) === null) continue;
    const { keeps } = await lab.core.call('diagnosis.message', { stream, seq });
    const sure = keeps.filter((text) => record.deliveries > 0 || !text.includes('skipped it'));
    for (const [claim, isTrue] of Object.entries(STAGES))
      if (sure.some((text) => text.startsWith(claim)) && !isTrue(record))
        wrong.push(`${seq}: "${claim}", but ${JSON.stringify(record)}`);
  }
  return wrong;
}

test(
  'after purges, edits and acks out of order, no count exceeds the records of the clients',
  { timeout: 300_000 + SITUATIONS * 1_000 },
  async () => {
    const wrong = new Set<string>();
    const claimed = new Set<string>();
    const seeds = Array.from({ length: SITUATIONS }, (_, at) => FIRST_SEED + at).values();
    const work = async (): Promise<void> => {
      for (const seed of seeds) {
        const [name, history] = [`H${seed}`, await randomHistory(seed)];
        const records = await playHistory(lab, name, history);
        const verdicts = await Promise.all([whyConsumer(name), whyStream(name)]);
        const text = verdicts.map((verdict) => textOf(verdict, history)).join('\n');
        const truth = await truthOf(name, records);
        for (const figure of Object.keys(CLAIMS) as (keyof Truth)[])
          for (const [claim, first, second] of text.matchAll(CLAIMS[figure])) {
            claimed.add(figure);
            if (Number(first ?? second) > truth[figure]) wrong.add(`seed ${seed}: "${claim}", but ${truth[figure]}`);
          }
        for (const problem of await wrongStages(name, records)) wrong.add(`seed ${seed}: ${problem}`);
        await lab.manager.streams.delete(name);
      }
    };
    await Promise.all(Array.from({ length: AT_ONCE }, work));

    expect([...wrong].join('\n')).toBe('');
    expect([...claimed]).toEqual(expect.arrayContaining(['repeats', 'unread', 'givenUp']));
  },
);
