import { formatCount, formatCountOf } from '#basics/text/count.ts';
import { formatLength } from '#basics/text/elapsed.ts';
import type { ProgramGap } from '#broker/observe/program/model/program.ts';
import type { MistakeKind, ProgramVerdict } from '#broker/observe/verdict/model/verdict.ts';

const TWICE_BECAUSE: Partial<Record<MistakeKind, string>> = {
  'retry-without-id': 'it had no Nats-Msg-Id',
  'retry-with-new-id': 'the retry had another Nats-Msg-Id',
  'retry-too-late': 'the retry came after the duplicate window',
};

/**
 * Describes the effect of a gap, a period in which a program's publishes got no ack: "orders-api: 23 publishes had no
 * ack for 4.6 s. 21 are stored, 2 are not. It sent 2 again: 1 is stored twice, because it had no Nats-Msg-Id." Without
 * a `verdict`, the text has only what was observed on the client link, and nothing about what is stored.
 */
export function describeGap(program: string, gap: ProgramGap, verdict: ProgramVerdict | null): string {
  const length = gap.endedAt === null ? null : gap.endedAt - gap.startedAt;
  const time = length === null ? ' so far' : length < 1 ? '' : ` for ${formatLength(length)}`;
  const count = verdict?.troubled.count ?? 0;
  const publishes = formatCountOf(count > 0 ? count : gap.publishes, 'publish', 'publishes');
  const what =
    gap.publishes === 0
      ? `its connection broke${length === null || length < 1 ? '.' : `, and it was disconnected${time}.`}`
      : count === 0 && gap.refusal !== undefined
        ? `${publishes} ${gap.publishes === 1 ? 'was' : 'were'} refused${time} (${gap.refusal}).`
        : `${publishes} had no ${count > 0 ? 'ack' : 'answer'}${time}.`;
  const broke = gap.publishes > 0 && gap.broken > 0 ? ['Its connection broke.'] : [];
  return [`${program}: ${what}`, ...broke, ...(verdict === null ? [] : describeFate(verdict))].join(' ');
}

function describeFate({
  troubled,
  mistakes,
  storedTwice,
  takenAgain,
  handledTwice,
  unknown,
}: ProgramVerdict): string[] {
  const are = (count: number) => `${formatCount(count)} ${count === 1 ? 'is' : 'are'}`;
  const words: string[] = [];
  if (troubled.count > 0) {
    const not = unknown.length > 0 ? 'not found' : 'not';
    if (troubled.notStored === 0) words.push(troubled.count === 1 ? 'It is stored.' : 'All are stored.');
    else if (troubled.count === 1) words.push(unknown.length > 0 ? 'It was not found.' : 'It is not stored.');
    else words.push(`${are(troubled.stored)} stored, ${are(troubled.notStored)} ${not}.`);
    const because = mistakes.map(({ kind }) => TWICE_BECAUSE[kind]).find((item) => item !== undefined);
    const [isOne, { sentAgain }] = [troubled.count === 1, troubled];
    const twice =
      because === undefined ? '' : `: ${isOne ? 'now it is' : are(storedTwice)} stored twice, because ${because}`;
    const sent =
      sentAgain === 0 ? `has not sent ${isOne ? 'it' : 'any'}` : `sent ${isOne ? 'it' : formatCount(sentAgain)}`;
    words.push(`The program ${sent} again${twice}.`);
  }
  for (const { kind, count } of mistakes) {
    if (kind === 'no-ack-asked') words.push(`Of its publishes that ask for no ack, ${are(count)} not stored.`);
    if (kind === 'gone-after-ack') words.push(`Of its acked publishes, ${are(count)} gone.`);
  }
  if (takenAgain > 0) {
    const results = handledTwice === 0 ? '' : `, and stored the result of ${formatCount(handledTwice)} twice`;
    words.push(`It got ${formatCountOf(takenAgain, 'message')} again${results}.`);
  }
  return [...words, ...unknown];
}
