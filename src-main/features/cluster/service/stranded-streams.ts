import type { StreamDetail } from '#broker/monitor/index.ts';
import type { NodeName } from '#domain/lab/node.ts';
import type { RaftGroup } from '#domain/lab/raft.ts';
import { streamNames } from '#features/stream/service/stream-names.ts';
import { findStreams } from '#features/target/service/find-streams.ts';
import { detailsOf } from '#features/target/service/remote-poller.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';

/**
 * Finds the streams whose last replica was on a removed node. No monitor port reports such a stream, but the meta
 * leader still has it. To keep the JetStream API quiet, the meta leader is asked only at the start, after a stream has
 * vanished from the nodes' reports, and while a stream is stranded.
 */
export class StrandedStreams {
  readonly #account: AccountSession;
  readonly #onChange: () => void;
  #streams: StreamDetail[] = [];
  #reported = new Set<string>();
  #isDue = true;
  #reading: Promise<void> | null = null;

  constructor(account: AccountSession, onChange: () => void) {
    this.#account = account;
    this.#onChange = onChange;
  }

  /** The stranded streams, each with its configuration and without figures. */
  get streams(): StreamDetail[] {
    return this.#streams.filter(({ name }) => !this.#reported.has(name));
  }

  /** Takes the groups of the latest poll, and asks the meta leader if that is due. Never rejects. */
  async update(groups: readonly RaftGroup[], nodes: readonly NodeName[]): Promise<void> {
    const before = this.#reported;
    this.#reported = new Set(groups.flatMap(({ stream }) => stream ?? []));
    this.#isDue ||= [...before].some((name) => !this.#reported.has(name));
    const meta = groups.find(({ kind, leader }) => kind === 'meta' && leader !== null);
    if (this.#isDue && meta) this.#reading ??= this.#read(meta, nodes).finally(() => (this.#reading = null));
    await this.#reading;
  }

  async #read(meta: RaftGroup, nodes: readonly NodeName[]): Promise<void> {
    this.#isDue = false;
    const found = await this.#listIfUnreported().catch(() => null);
    // Ask again until every stream that the meta leader has is in the nodes' reports.
    this.#isDue ||= found?.hasUnreported ?? true;
    if (found === null) return;
    const before = this.#streams;
    this.#streams = found.listed.filter((stream) => before.includes(stream) || hasNoNodeLeft(stream, meta, nodes));
    if (before.length + this.#streams.length > 0) this.#onChange();
  }

  /** Reads the names first, because STREAM.LIST is large, and waits 4 s for a stream in an election. */
  async #listIfUnreported(): Promise<{ hasUnreported: boolean; listed: StreamDetail[] }> {
    const unreported = (await streamNames(this.#account)).filter((name) => !this.#reported.has(name));
    const known = this.#streams.filter(({ name }) => unreported.includes(name));
    const listed = known.length === unreported.length ? known : detailsOf((await findStreams(this.#account)).infos);
    return { hasUnreported: unreported.length > 0, listed: listed.filter(({ name }) => unreported.includes(name)) };
  }
}

/** Whether an entry of STREAM.LIST proves that none of `nodes` has a replica of the stream. */
function hasNoNodeLeft(
  { cluster }: Pick<StreamDetail, 'cluster'>,
  meta: RaftGroup,
  nodes: readonly NodeName[],
): boolean {
  if (cluster === null || cluster.leader !== null) return false;
  if (cluster.replicas.some(({ name }) => nodes.includes(name))) return false;
  // A meta leader does not name a server that it has not heard from since its own start. That can be a removed node,
  // but also one that is only down.
  const running = meta.members.filter(({ role }) => role === 'leader' || role === 'follower');
  return running.length === nodes.length;
}
