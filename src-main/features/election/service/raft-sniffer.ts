import { setTimeout as delay } from 'node:timers/promises';
import type { NodeName } from '#broker/cluster/lab/model/node.ts';
import { peerIdOf } from '#broker/cluster/lab/peer-id.ts';
import type { Login } from '#broker/cluster/login/index.ts';
import { EARLY_VOTES } from '#broker/cluster/raft/model/election/early-votes.ts';
import { readRaftMessage } from '#broker/cluster/raft/model/election/raft-message.ts';
import type { Server } from '#platform/nats/dial.ts';
import { raftInboxesOf, type ListedSubscription, type RaftInboxes } from '../model/inboxes.ts';
import { locateMessage } from '../model/locate-message.ts';
import type { ObservedMessage } from '../model/observed.ts';
import { RaftSubscription, type Received } from './raft-subscription.ts';

/** A Raft group to listen to. */
export interface WantedGroup {
  /** The servers' name for the group: `_meta_`, `S-R3F-…`. */
  raft: string;
  members: readonly NodeName[];
  /**
   * The nodes at which to observe append entries: every member while a window watches the group, otherwise only one
   * member.
   */
  appendsAt: readonly NodeName[];
  /** Whether a node has requested votes, and no node has won yet. */
  isElecting: boolean;
}

/** The maximum number of append entries, and of responses to them, that Jetlab samples per second and server. */
const MAX_APPENDS = 4;
const MAX_ANSWERS = 8;
/**
 * The maximum number of responses to append entries that Jetlab samples per second during an election. It is high so
 * that Jetlab does not miss one rare response: a node that returns from a network cut refuses the first append entry
 * that it receives.
 */
const MAX_WHILE_ELECTING = 2_000;
/** The shortest and the longest pause between attempts to look up the inboxes of a member that has just started. */
const LEARN_AGAIN_MS = { first: 100, most: 5_000 };

/**
 * Listens to the Raft messages of single groups, on a connection of its own to each server:
 *
 *     at every member   requests for votes, votes
 *     at the leader     answers to its append entries
 *     at some members   append entries
 *
 * Votes and answers go to inboxes with random names. `/subsz` of each server lists them, so they are known before an
 * election.
 */
export class RaftSniffer {
  readonly #subscriptions: readonly RaftSubscription[];
  readonly #options: RaftSnifferOptions;
  readonly #names: ReadonlyMap<string, NodeName>;
  readonly #inboxes = new Map<NodeName, Map<string, RaftInboxes>>();
  /** A token for the running inbox lookup of each server. A newer lookup replaces it. */
  readonly #learning = new Map<NodeName, object>();
  /** The group and the owner of each inbox. */
  #owners = new Map<string, { raft: string; node: NodeName }>();
  #groups: readonly WantedGroup[] = [];
  /** Groups with a request for votes since the last call of `listenTo`. */
  readonly #electing = new Set<string>();
  #isClosed = false;

  constructor(options: RaftSnifferOptions) {
    this.#options = options;
    this.#names = new Map(options.servers.map(({ node }) => [peerIdOf(node), node]));
    this.#subscriptions = options.servers.map(
      (server) =>
        new RaftSubscription({
          server,
          login: options.login,
          // Look up the inboxes again, because a restarted process has new ones.
          onUp: () => void this.#learn(server.node),
          onMessage: (received) => this.#observe(received),
        }),
    );
  }

  listenTo(groups: readonly WantedGroup[]): void {
    this.#groups = groups;
    this.#electing.clear();
    this.#subscribe();
    for (const { node, isUp } of this.#subscriptions) {
      if (isUp && !this.#learning.has(node) && this.#lacks(node)) void this.#learn(node);
    }
  }

  /** Whether the group has too many append entries, so that Jetlab only samples them. */
  isSampled(raft: string): boolean {
    return this.#subscriptions.some((subscription) => subscription.isSpent(appendSubject(raft)));
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    await Promise.all(this.#subscriptions.map((subscription) => subscription.close()));
  }

  #lacks(node: NodeName): boolean {
    return this.#groups.some(({ raft, members }) => members.includes(node) && !this.#inboxes.get(node)?.has(raft));
  }

  /**
   * Polls a server until it has reported the inboxes of all wanted groups. A new call for the same server cancels the
   * previous one.
   */
  async #learn(node: NodeName): Promise<void> {
    const turn = {};
    this.#learning.set(node, turn);
    for (let waitMs = LEARN_AGAIN_MS.first; ; waitMs = Math.min(LEARN_AGAIN_MS.most, 2 * waitMs)) {
      const reported = await this.#options.subscriptionsOf(node).catch(() => null);
      if (this.#isClosed || this.#learning.get(node) !== turn) return;
      if (reported !== null) {
        this.#inboxes.set(node, raftInboxesOf(reported));
        this.#subscribe();
      }
      const isUp = this.#subscriptions.some((subscription) => subscription.node === node && subscription.isUp);
      if (!isUp || !this.#lacks(node)) break;
      await delay(waitMs, undefined, { ref: false });
      if (this.#isClosed || this.#learning.get(node) !== turn) return;
    }
    this.#learning.delete(node);
  }

  #subscribe(): void {
    const owners = new Map<string, { raft: string; node: NodeName }>();
    for (const { raft, members } of this.#groups) {
      for (const node of members) {
        const inboxes = this.#inboxes.get(node)?.get(raft);
        if (!inboxes) continue;
        owners.set(inboxes.votes, { raft, node });
        if (inboxes.answers) owners.set(inboxes.answers, { raft, node });
      }
    }
    this.#owners = owners;
    for (const subscription of this.#subscriptions) {
      const wanted = new Map<string, number | null>();
      for (const { raft, members, appendsAt, isElecting } of this.#groups) {
        if (!members.includes(subscription.node)) continue;
        wanted.set(`$NRG.V.${raft}`, null);
        for (const node of members) {
          const inboxes = this.#inboxes.get(node)?.get(raft);
          if (inboxes) wanted.set(inboxes.votes, null);
          if (!inboxes?.answers) continue;
          // Outside an election, subscribe to a member's inbox for responses only on that member's own server. A
          // subscription on another server would make the cluster send the responses over routes that they otherwise do
          // not use.
          if (node === subscription.node) wanted.set(inboxes.answers, MAX_ANSWERS);
          else if (isElecting) wanted.set(inboxes.answers, MAX_WHILE_ELECTING);
        }
        if (appendsAt.includes(subscription.node) || this.#electing.has(raft))
          wanted.set(appendSubject(raft), MAX_APPENDS);
      }
      subscription.listenTo(wanted);
    }
  }

  #observe({ on, at, subject, reply, data }: Received): void {
    // Ignore the vote requests that Jetlab itself sent in the name of a member.
    if (reply === EARLY_VOTES) return;
    const owner = this.#owners.get(subject);
    const raft = owner?.raft ?? subject.split('.').slice(2).join('.');
    const message = readRaftMessage(subject, data);
    if (message === null) return;
    const reception = { on, at, to: owner?.node ?? null, hasReply: reply !== null };
    const observed = locateMessage(message, { ...reception, nameOf: (peer) => this.#names.get(peer) ?? null });
    if (observed === null) return;
    if (observed.kind === 'answer' && observed.answer === 'stored' && observed.to !== on) return;
    const isLate = observed.kind === 'request' && reply !== null && !this.#owners.has(reply);
    if (isLate) this.#learnInbox(raft, observed.from, reply);
    if (observed.kind === 'request') {
      // An election has begun, so add its extra subscriptions immediately: the winner's first message follows a moment
      // after the vote request.
      if (!this.#electing.has(raft)) {
        this.#electing.add(raft);
        this.#subscribe();
      }
      for (const subscription of this.#subscriptions) subscription.resubscribe(appendSubject(raft));
    }
    this.#options.onMessage(raft, observed);
    if (isLate) this.#options.onLateInbox(raft, observed.from);
  }

  /**
   * Records a candidate's vote inbox, learned from the reply subject of its vote request, and subscribes to it. The
   * first votes may already have been sent by then.
   */
  #learnInbox(raft: string, node: NodeName, votes: string): void {
    const known = this.#inboxes.get(node) ?? new Map<string, RaftInboxes>();
    // The inbox for append entry responses may not be known yet; it stays empty then.
    known.set(raft, { answers: known.get(raft)?.answers ?? '', votes });
    this.#inboxes.set(node, known);
    this.#subscribe();
    void this.#learn(node);
  }
}

export interface RaftSnifferOptions {
  servers: readonly Server[];
  /** The login of the system account. */
  login: Login;
  /** Lists all subscriptions of the system account on a server. */
  subscriptionsOf(node: NodeName): Promise<readonly ListedSubscription[]>;
  /** Called once for each server that receives a message. */
  onMessage(raft: string, message: ObservedMessage): void;
  /**
   * Called after a vote request if Jetlab did not know the candidate's vote inbox in advance, and so may have missed
   * votes.
   */
  onLateInbox(raft: string, candidate: NodeName): void;
}

function appendSubject(raft: string): string {
  return `$NRG.AE.${raft}`;
}
