import { isSlip } from '#basics/subject/near-miss.ts';
import type { CallLog } from '../call-log.ts';
import type { CallMistake, StreamSubjects } from '../model/call-log.ts';
import { describeCall } from './describe-call.ts';
import { visitInTurns } from './in-turns.ts';
import { wordsOf } from './mistake-words.ts';
import { Tally } from './tally.ts';

const EVIDENCE = 5;
const MAX_MISTAKES = 50;

/** Names the mistakes that the calls in the log show. */
export async function findMistakes(log: CallLog, streams: readonly StreamSubjects[]): Promise<CallMistake[]> {
  const tally = new Tally();
  await visitInTurns(log.calls, (call) => tally.take(call));
  const listeners = [...log.programs].flatMap(({ subscribed }) =>
    [...subscribed].map(([subject, { label }]) => ({ who: label, subject })),
  );
  const stored = streams.flatMap(({ name, subjects }) =>
    name === null ? [] : subjects.map((subject) => ({ stream: name, subject })),
  );
  return tally
    .found()
    .slice(0, MAX_MISTAKES)
    .map(({ calls, ...found }) => {
      const evidence = calls.slice(-EVIDENCE).map(describeCall);
      const isNear = ({ subject }: { subject: string }) => isSlip(evidence.at(-1)?.subject ?? '', subject);
      const near = listeners.find(isNear) ?? stored.find(isNear) ?? null;
      const { kind, program } = found;
      const subject = calls[0]?.subject ?? '';
      const isOneSubject =
        (kind === 'no-responders' || kind === 'not-received') && calls.every((call) => call.subject === subject);
      const target = isOneSubject ? subject : found.target;
      const words = wordsOf({ ...found, target, count: calls.length, last: evidence.at(-1), near });
      return { kind, program, target, count: calls.length, ...words, calls: evidence };
    });
}
