import { isJetlabError } from '#basics/errors/errors.ts';
import { natsError } from '#basics/errors/nats-errors.ts';
import { apiSubjects } from '#basics/nats/api-subjects.ts';
import { waitUntil } from '#basics/node/wait/index.ts';
import type { LabSite } from '#broker/cluster/lab/model/lab-shape.ts';
import { quorumOf } from '#broker/cluster/lab/model/topology.ts';
import type { LabRun } from '#features/cluster/service/lab-run.ts';
import { streamNames } from '#features/stream/service/stream-names.ts';
import { AccountSession } from '#platform/nats/account-session.ts';

const CONNECT_MS = 5_000;
const POLL_MS = 50;
const ASK_MS = 5_000;

/**
 * Connections to the servers of one region only, so that requests work while the regions are cut off from each other.
 */
export class RegionSession implements AsyncDisposable {
  readonly account: AccountSession;

  private constructor(run: LabRun, region: LabSite) {
    const servers = run.servers.filter(({ node }) => region.nodes.includes(node));
    this.account = new AccountSession({ servers, login: run.logins.account });
  }

  /** @throws JetlabError `no-server` if no server of the region answers */
  static async open(run: LabRun, region: LabSite): Promise<RegionSession> {
    const session = new RegionSession(run, region);
    await waitUntil(() => session.account.connected().length > 0, { timeoutMs: CONNECT_MS, everyMs: POLL_MS });
    return session;
  }

  /**
   * Whether the region has a meta leader, so that streams can be changed there.
   *
   * @throws JetlabError `no-server`
   */
  isLed(): Promise<boolean> {
    return streamNames(this.account).then(
      () => true,
      (error: unknown) => {
        if (isJetlabError(error, 'no-server')) throw error;
        return false;
      },
    );
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.account.close();
  }
}

/**
 * Asks the servers of a region to elect a meta leader without the other region's servers. Returns whether any server
 * accepts.
 *
 * Waits for every response, because a refusal is not final: a server that accepts can become the leader at once, and
 * the others then refuse because they know a leader.
 *
 * @throws JetlabError `no-server`
 */
export async function rescue({ system }: LabRun, { name, nodes }: LabSite): Promise<boolean> {
  const live = nodes.flatMap((node) => system.liveOn(node) ?? []);
  const [connection] = live;
  if (connection === undefined) throw natsError('no-server', { request: `the rescue of ${name}` });
  const body = JSON.stringify({ quorum_needed: quorumOf(nodes.length) });
  const options = { strategy: 'count', maxMessages: live.length, maxWait: ASK_MS } as const;
  let isAccepted = false;
  try {
    for await (const message of await connection.requestMany(apiSubjects.metaRescue, body, options)) {
      isAccepted ||= message.data.length > 0 && message.json<{ error?: unknown }>().error === undefined;
    }
  } catch {
    // The connection closed. The next attempt uses another one.
  }
  return isAccepted;
}
