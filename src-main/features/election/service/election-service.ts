import { raftNameOf } from '#broker/cluster/raft/model/raft-view.ts';
import type { RaftGroup } from '#broker/cluster/raft/model/raft.ts';
import type { LabRun } from '#features/cluster/service/lab-run.ts';
import type { LabService } from '#features/cluster/service/lab-service.ts';
import { Cell } from '#platform/rpc/cell.ts';
import { serve, type Served, type ValueSource } from '#platform/rpc/serve.ts';
import { election as electionPart } from '../contract.ts';
import { observe, NOTHING_OBSERVED, type Observation } from '../model/observe.ts';
import type { Election, GroupFacts, GroupObservation, ObservedMessage } from '../model/observed.ts';
import { RaftSniffer, type WantedGroup } from './raft-sniffer.ts';

/**
 * The maximum number of groups whose last election is recorded. Groups that a window subscribes to do not count towards
 * it.
 */
const MAX_RECORDED = 13;
/** The maximum number of a group's recent Raft messages that are sent to a window. */
const MAX_SHOWN = 40;
/**
 * How long to wait before reporting a won election, because the votes that the winner did not need arrive a little
 * later.
 */
const WHOLE_AFTER_MS = 1_000;

/**
 * Observes the elections of the lab's Raft groups. A `RaftSniffer` listens to the groups that a window watches or that
 * are recorded, and `observe` turns their messages into the values of the election topics. A second after an election
 * is won, it is also reported to the timeline.
 *
 * While nothing is watched or recorded, the sniffer has no connection.
 */
export class ElectionService {
  readonly served: Served<typeof electionPart>;
  readonly #lab: LabService;
  readonly #onElection: (election: Election) => void;
  readonly #cells = new Map<string, Cell<GroupObservation | null>>();
  readonly #last = new Cell<Election[]>([]);
  readonly #observations = new Map<string, Observation>();
  readonly #timers = new Set<NodeJS.Timeout>();
  /**
   * Maps each group's id to its Raft name on the servers, such as `S-R3F-…`. The entries are kept even while no server
   * responds.
   */
  readonly #names = new Map<string, string>();
  /** The reverse of `#names`, for the groups that the sniffer listens to. */
  #ids = new Map<string, string>();
  #open: { sniffer: RaftSniffer; servers: LabRun['servers'] } | null = null;

  /** @param onElection called for each election that a node has won */
  constructor(lab: LabService, onElection: (election: Election) => void) {
    this.#lab = lab;
    this.#onElection = onElection;
    lab.watch.onAssets(() => this.#listen());
    this.served = serve(electionPart, {
      'election.heard': ({ group }) => this.#observationOf(group),
      'election.last': () => this.#last,
    });
  }

  /** Whether any window is showing the Raft messages of some group. */
  get isWatched(): boolean {
    return this.#cells.size > 0;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#close();
  }

  #observationOf(group: string): ValueSource<GroupObservation | null> {
    return {
      subscribe: (deliver) => {
        let cell = this.#cells.get(group);
        if (cell === undefined) {
          cell = new Cell<GroupObservation | null>(this.#viewOf(group), {
            onWatched: (isWatched) => {
              if (!isWatched) this.#cells.delete(group);
              this.#listen();
            },
          });
          this.#cells.set(group, cell);
        }
        return cell.subscribe(deliver);
      },
    };
  }

  /** Updates the set of groups that the sniffer listens to. */
  #listen(): void {
    const run = this.#lab.runOrNull;
    // Close the sniffer if the list of servers was replaced, which happens when the lab restarts or a node joins or
    // leaves.
    if (this.#open && this.#open.servers !== run?.servers) void this.#close();
    const groups = run === null ? [] : this.#wantedGroups();
    if (run === null || groups.length === 0) return void this.#close();
    this.#open ??= { servers: run.servers, sniffer: this.#openSniffer(run) };
    this.#ids = new Map(groups.map(({ id, raft }) => [raft, id]));
    this.#open.sniffer.listenTo(groups);
    for (const [group, cell] of this.#cells) if (cell.value === null) cell.set(this.#viewOf(group));
  }

  #openSniffer(run: LabRun): RaftSniffer {
    return new RaftSniffer({
      servers: run.servers,
      login: run.logins.system,
      subscriptionsOf: (node) =>
        run.monitorOf(node)?.subscriptionsOf(run.cluster.systemAccountId) ??
        Promise.reject(new Error(`${node} does not answer`)),
      onMessage: (raft, message) => this.#observe(raft, message),
      onLateInbox: (raft, candidate) => {
        const group = this.#ids.get(raft) ?? '';
        const observation = this.#observations.get(group);
        if (!observation?.election) return;
        const missed = [...new Set([...observation.election.missed, candidate])];
        this.#observations.set(group, { ...observation, election: { ...observation.election, missed } });
      },
    });
  }

  #wantedGroups(): (WantedGroup & { id: string })[] {
    const { status, watch } = this.#lab;
    for (const id of this.#observations.keys()) if (status.group(id) === null) this.#observations.delete(id);
    const withRaft = status.groups.value.filter((group) => group.term !== null || this.#observations.has(group.id));
    const recorded = this.#last.isHeard
      ? withRaft.toSorted((a, b) => rankOf(a) - rankOf(b)).slice(0, MAX_RECORDED)
      : [];
    const wanted = new Set([...recorded, ...withRaft.filter(({ id }) => this.#cells.has(id))]);
    const answers = watch.answers.flatMap(({ jsz }) => jsz ?? []);
    return [...wanted].flatMap((group) => {
      const reported = answers.map((jsz) => raftNameOf(jsz, group.id)).find((name) => name !== null);
      if (reported) this.#names.set(group.id, reported);
      const raft = this.#names.get(group.id);
      if (raft === undefined) return [];
      const members = group.members.map(({ node }) => node);
      const follower = group.members.find(({ node, role }) => role !== 'offline' && node !== group.leader);
      const isElecting = this.#observations.get(group.id)?.election?.won === null;
      const isClose = this.#cells.has(group.id) || isElecting;
      const appendsAt = isClose ? members : follower ? [follower.node] : [];
      return [{ id: group.id, raft, members, appendsAt, isElecting }];
    });
  }

  #observe(raft: string, message: ObservedMessage): void {
    const group = this.#ids.get(raft);
    if (group === undefined) return;
    const before = this.#observations.get(group) ?? NOTHING_OBSERVED;
    const after = observe(before, message, () => ({ group, ...this.#factsOf(group) }));
    this.#observations.set(group, after);
    const isVote = message.kind === 'vote' || message.kind === 'request';
    this.#cells.get(group)?.set(this.#viewOf(group), isVote ? 'now' : 'measure');
    if (after.election === before.election) return;
    this.#last.set([...this.#observations.values()].flatMap(({ election }) => election ?? []));
    if (after.election?.won && !before.election?.won) this.#publishSoon(group);
  }

  #publishSoon(group: string): void {
    const timer = setTimeout(() => {
      this.#timers.delete(timer);
      const election = this.#observations.get(group)?.election;
      if (election?.won) this.#onElection(election);
    }, WHOLE_AFTER_MS);
    this.#timers.add(timer);
  }

  #factsOf(group: string): GroupFacts {
    const { status, watch } = this.#lab;
    const { members = [], quorum } = status.group(group) ?? {};
    const nodes = members.map(({ node }) => node);
    return {
      members: nodes,
      needed: quorum?.needed ?? 0,
      down: nodes.flatMap((node) => {
        const state = status.state(node);
        const isPaused = state.at === 'paused';
        return isPaused || state.at === 'stopped' || state.at === 'crashed'
          ? [{ node, at: state.since, isPaused }]
          : [];
      }),
      logs: (watch.raftLogOf(group)?.peers ?? []).flatMap(({ node, word }) =>
        word.at === 'told' ? [{ node, ...word.peer.last }] : [],
      ),
    };
  }

  #viewOf(group: string): GroupObservation | null {
    const raft = [...this.#ids].find(([, id]) => id === group)?.[0];
    if (raft === undefined || this.#open === null) return null;
    const { recent, election } = this.#observations.get(group) ?? NOTHING_OBSERVED;
    return { recent: recent.slice(-MAX_SHOWN), election, isSampled: this.#open.sniffer.isSampled(raft) };
  }

  async #close(): Promise<void> {
    const open = this.#open;
    if (open === null) return;
    this.#open = null;
    this.#ids.clear();
    this.#observations.clear();
    this.#names.clear();
    for (const timer of this.#timers) clearTimeout(timer);
    this.#timers.clear();
    this.#last.set([]);
    for (const cell of this.#cells.values()) cell.set(null);
    await open.sniffer.close();
  }
}

/** Returns a sort key that puts the groups of consumers last. */
function rankOf({ kind }: RaftGroup): number {
  return kind === 'consumer' ? 1 : 0;
}
