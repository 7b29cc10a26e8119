import { setTimeout as delay } from 'node:timers/promises';
import { programError } from '../program/model/errors.ts';
import { READABLE_MS, type Question } from './model/evidence.ts';
import { HARM_OF, type ProgramVerdict } from './model/verdict.ts';

const JUDGE_EVERY_MS = 250;
const CLOCKS_DIFFER_MS = 10;

/** How long a test waits for retries and redeliveries by default. */
export const VERDICT_TIMEOUT_MS = 60_000;

/**
 * Returns the verdict on the programs' traffic from the time `from` until now, for use in a test. Waits while a message
 * can still be retried or redelivered, and while a stream cannot be read.
 *
 * @throws JetlabError `streams-unread` if a stream stays unreadable, because the verdict would then miss problems
 */
export async function awaitVerdict(
  { timeoutMs, ...asked }: Pick<Question, 'programs' | 'from' | 'patienceMs'> & { timeoutMs: number },
  verdictOf: (question: Question) => Promise<ProgramVerdict>,
) {
  // The timestamps from the client links can be a little ahead of this process's clock. Waiting here keeps the latest
  // messages inside the judged period.
  await delay(CLOCKS_DIFFER_MS);
  const question = { ...asked, to: Date.now() };
  for (; ; await delay(JUDGE_EVERY_MS)) {
    const verdict = await verdictOf(question);
    const waited = Date.now() - question.to;
    if (verdict.unread.length > 0 && waited >= Math.min(timeoutMs, READABLE_MS))
      throw programError('streams-unread', { reasons: verdict.unread });
    if (verdict.unread.length > 0 || (verdict.open > 0 && waited < timeoutMs)) continue;
    return { ...verdict, mistakes: verdict.mistakes.map((mistake) => ({ ...mistake, harm: HARM_OF[mistake.kind] })) };
  }
}
