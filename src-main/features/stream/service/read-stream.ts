import { forEachInTurns, nextTurn } from '#basics/node/wait/turns.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';
import type { StreamDetail } from '../model/stream.ts';
import { streamDetail } from './stream-info.ts';

const INFO_TIMEOUT_MS = 3_000;

/**
 * Reads a stream's configuration and state from its leader.
 *
 * @throws JetlabError `stream-not-found`, `no-leader` or `server-timeout` if there is no leader, `no-server`
 */
export async function readStream(account: AccountSession, name: string): Promise<StreamDetail> {
  const context = { request: `the state of ${name}`, stream: name, timeoutMs: INFO_TIMEOUT_MS };
  return streamDetail(await account.api.streamInfo(name, context));
}

/** Maximum number of pages; the API returns up to 100,000 subjects per page. */
const MAX_PAGES = 3;

/**
 * Returns the number of messages on each subject, for up to 300,000 subjects. `whole` is true if no subject was left
 * out.
 *
 * @throws JetlabError like `readStream`
 */
export async function subjectCounts(
  account: AccountSession,
  name: string,
  filter: string,
): Promise<{ counts: Map<string, number>; total: number; whole: boolean }> {
  const counts = new Map<string, number>();
  let total = 0;
  for (let page = 0; page < MAX_PAGES; page += 1) {
    const context = { request: `the subjects of ${name}`, stream: name, timeoutMs: 10_000 };
    const body = { subjects_filter: filter, offset: counts.size };
    const answer = await account.api.streamInfo(name, context, body);
    const state = answer['state'] as { subjects?: Record<string, number> } | undefined;
    const byName = state?.subjects ?? {};
    // A page has up to 100,000 subjects, and parsing it has used up this turn.
    await nextTurn();
    const subjects = Object.keys(byName);
    await forEachInTurns(subjects, (subject) => counts.set(subject, byName[subject] ?? 0));
    total = typeof answer['total'] === 'number' ? answer['total'] : counts.size;
    if (subjects.length === 0 || counts.size >= total) break;
  }
  return { counts, total: Math.max(total, counts.size), whole: counts.size >= total };
}
