import type { AccountSession } from '#platform/nats/account-session.ts';

/** Maximum number of pages; the API returns 1,024 names per page. */
const MAX_PAGES = 100;

/**
 * Returns the names of all streams, or of the streams that capture `subject`. The meta leader answers this at once,
 * even for streams without a leader, whereas STREAM.LIST would wait 4 s for them.
 */
export async function streamNames(account: AccountSession, filter: { subject?: string } = {}): Promise<string[]> {
  const names: string[] = [];
  for (let page = 0; page < MAX_PAGES; page += 1) {
    const body = { ...filter, offset: names.length };
    const answer = await account.api.streamNames({ request: 'the names of streams' }, body);
    const found = Array.isArray(answer['streams']) ? answer['streams'].filter((name) => typeof name === 'string') : [];
    names.push(...found);
    const total = typeof answer['total'] === 'number' ? answer['total'] : 0;
    if (found.length === 0 || names.length >= total) break;
  }
  return names;
}

/** The name of a stream that stores one of the subjects; `null` if there is none. */
export async function streamWithAnyOf(account: AccountSession, subjects: readonly string[]): Promise<string | null> {
  for (const subject of subjects) {
    const [name] = await streamNames(account, { subject });
    if (name !== undefined) return name;
  }
  return null;
}
