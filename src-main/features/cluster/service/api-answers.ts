import { setTimeout as delay } from 'node:timers/promises';
import { apiSubjects } from '#basics/nats/api-subjects.ts';
import { compareVersions } from '#basics/nats/config-field.ts';
import { exchangeStats } from '#broker/cluster/lab/exchange-stats.ts';
import { portsIn, type Cluster } from '#broker/index.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';

/**
 * The time between two requests. A server that has ignored a request never answers it later, so the next request is
 * sent without waiting for the previous request to time out.
 */
const ASK_EVERY_MS = 100;
const REQUEST_TIMEOUT_MS = 2_000;
/**
 * The timeout for all attempts together. It is longer than any delay that was measured. A limit is needed, because the
 * API may never respond if a node exits in the meantime.
 */
const TIMEOUT_MS = 20_000;

/**
 * Sends requests to the account's JetStream API until it answers. After a restart with data, a new meta leader may
 * ignore requests for about a second although every node reports itself as healthy (measured with 2.15.1). An
 * application that connects then would get a timeout. Returns `false` if there was no answer in time, or if `over`
 * aborts because the lab stops.
 */
export async function untilApiAnswers(account: AccountSession, over: AbortSignal): Promise<boolean> {
  const deadline = performance.now() + TIMEOUT_MS;
  const firstAnswer = Promise.withResolvers<true>();
  while (!over.aborted && performance.now() < deadline) {
    askAccountInfo(account).then(
      () => firstAnswer.resolve(true),
      () => undefined,
    );
    if (await Promise.race([firstAnswer.promise, delay(ASK_EVERY_MS, false)])) return true;
  }
  return false;
}

/**
 * Makes the servers of one cluster exchange their statistics. Until the meta leader has every node's statistics, it
 * refuses to create a stream, with the error "peer offline". With 2.10, that happens after about one start in eight.
 * The problem was not seen with 2.15, so the exchange is skipped for 2.15 and later, which saves up to a second.
 *
 * @param version the oldest version among the nodes
 */
export async function announcePeers({ layout, logins }: Cluster, version: string): Promise<void> {
  const { nodes, sites, block } = layout;
  const [first] = nodes;
  if (first === undefined || nodes.length === 1 || sites.length > 1 || compareVersions(version, '2.15.0') >= 0) return;
  // Ignore a failed exchange, because the servers also send their statistics every 10 s.
  await exchangeStats(portsIn(block, first).directClient, logins.system, nodes.length).catch(() => false);
}

async function askAccountInfo(account: AccountSession): Promise<void> {
  const manager = await account.manager(apiSubjects.accountInfo, REQUEST_TIMEOUT_MS);
  await manager.getAccountInfo();
}
