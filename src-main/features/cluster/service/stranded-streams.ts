import type { NodeName } from '#broker/cluster/lab/model/node.ts';
import type { StreamDetail } from '#broker/cluster/monitor/index.ts';
import type { RaftGroup } from '#broker/cluster/raft/model/raft.ts';
import { streamNames } from '#features/stream/service/stream-names.ts';
import { findStreams } from '#features/target/service/find-streams.ts';
import { detailsOf } from '#features/target/service/remote-poller.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';

/**
 * Finds the streams whose last replica was on a removed node. No monitor port reports such a stream, but the meta
 * leader still has it. To avoid needless JetStream API requests, the meta leader is asked only at the start, after a
 * stream has vanished from the nodes' reports, and while a stream is stranded.
 */
export class StrandedStreams {
  readonly #account: AccountSession;
  readonly #onChange: () => void;
  #streams: StreamDetail[] = [];
  #reported = new Map<string, RaftGroup>();
  /** The streams that vanished from the reports when their last node was removed. */
  #onRemovedNodes = new Set<string>();
  #isDue = true;
  #reading: Promise<void> | null = null;

  constructor(account: AccountSession, onChange: () => void) {
    this.#account = account;
    this.#onChange = onChange;
  }

  /** The stranded streams. They have no message counts, because no server holds them. */
  get streams(): StreamDetail[] {
    return this.#streams.filter(({ name }) => !this.#reported.has(name));
  }

  /**
   * Updates the stranded streams from the Raft groups of the latest poll. Asks the meta leader for its streams if a
   * stream may be stranded. Never rejects.
   */
  async update(groups: readonly RaftGroup[], nodes: readonly NodeName[]): Promise<void> {
    const before = this.#reported;
    this.#reported = new Map(
      groups.filter(({ kind }) => kind === 'stream').map((group) => [group.stream ?? '', group]),
    );
    for (const [name, { members }] of before) {
      if (this.#reported.has(name)) continue;
      this.#isDue = true;
      if (members.every(({ node }) => !nodes.includes(node))) this.#onRemovedNodes.add(name);
    }
    const meta = groups.find(({ kind, leader }) => kind === 'meta' && leader !== null);
    if (this.#isDue && meta && this.#reading === null) {
      this.#isDue = false;
      this.#reading = this.#read(meta, nodes)
        .catch(() => void (this.#isDue = true))
        .finally(() => (this.#reading = null));
    }
    await this.#reading;
  }

  /**
   * Asks the meta leader for the streams that no node reports. Requests only the names first, because a STREAM.LIST
   * response is large, and takes 4 s if a stream does not answer.
   */
  async #read(meta: RaftGroup, nodes: readonly NodeName[]): Promise<void> {
    const unreported = (await streamNames(this.#account)).filter((name) => !this.#reported.has(name));
    this.#isDue ||= unreported.length > 0;
    this.#onRemovedNodes = new Set(unreported.filter((name) => this.#onRemovedNodes.has(name)));
    const known = this.#streams.filter(({ name }) => unreported.includes(name));
    const unknown = unreported.filter((name) => known.every((stream) => stream.name !== name));
    const found =
      unknown.length === 0 ? [] : (await this.#list(meta, nodes)).filter(({ name }) => unknown.includes(name));
    if (found.length === 0 && known.length === this.#streams.length) return;
    this.#streams = [...known, ...found];
    this.#onChange();
  }

  async #list(meta: RaftGroup, nodes: readonly NodeName[]): Promise<StreamDetail[]> {
    const { infos, missing } = await findStreams(this.#account);
    // For some minutes after a kill, the meta leader still expects an answer from the removed node, and so lists that
    // node's streams only by name.
    const silent = missing
      .filter((name) => this.#onRemovedNodes.has(name))
      .map((name) => ({ config: { name }, cluster: {} }));
    return [...detailsOf(infos).filter((stream) => hasNoNodeLeft(stream, meta, nodes)), ...detailsOf(silent)];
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
  // The meta leader omits the name of a server that has not contacted it since the leader started. So a missing name
  // proves that the server was removed only while all of the lab's nodes are running.
  const running = meta.members.filter(({ role }) => role === 'leader' || role === 'follower');
  return running.length === nodes.length;
}
