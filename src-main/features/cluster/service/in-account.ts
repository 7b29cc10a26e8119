import { LAB_ACCOUNT } from '#broker/cluster/access/model/access.ts';
import { AccountSession } from '#platform/nats/account-session.ts';
import { untilApiAnswers } from './api-answers.ts';
import type { LabRun } from './lab-run.ts';

/**
 * Runs a callback with a connection to the given account of the lab. Jetlab keeps a permanent connection only to the
 * account LAB.
 */
export async function inAccount<T>(
  run: LabRun,
  account: string,
  work: (at: Pick<LabRun, 'account' | 'edges'>) => Promise<T>,
): Promise<T> {
  if (account === LAB_ACCOUNT) return work(run);
  const session = new AccountSession({ servers: run.servers, login: run.logins.tenant(account) });
  try {
    await untilApiAnswers(session, run.over.signal);
    return await work({ account: session, edges: new Map() });
  } finally {
    await session.close();
  }
}
