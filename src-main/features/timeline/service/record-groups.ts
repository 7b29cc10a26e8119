import { formatCountOf } from '#basics/text/count.ts';
import { formatLength } from '#basics/text/elapsed.ts';
import type { NodeName } from '#broker/cluster/lab/model/node.ts';
import type { Advisory } from '#broker/cluster/raft/model/advisory.ts';
import type { RaftGroup } from '#broker/cluster/raft/model/raft.ts';
import { explainElection } from '#features/election/model/explain.ts';
import type { Election } from '#features/election/model/observed.ts';
import type { TimelineEvent } from '#features/event/model/event.ts';
import { electionText, withWhy } from './format-election.ts';
import type { Recorder } from './recorder.ts';

/** How long to wait for the advisory of an election that only the monitor ports have shown. */
const ADVISORY_TIMEOUT_MS = 1_500;
/**
 * The time tolerance for matching an observed election to its timeline event. The advisory arrives later than the new
 * leader's first Raft message, because it is sent only when that leader has applied its log.
 */
const ADVISORY_WITHIN_MS = 5_000;
/** If many groups lose their quorum at once, only this many get their own event. The others are only counted. */
const MAX_REPORTED = 40;

interface Known {
  leader: NodeName | null;
  term: number | null;
  /** A leader that the monitor ports have shown, but no advisory has announced yet. */
  unannounced: { leader: NodeName; since: number } | null;
  /** The time of an election that was recorded from the monitor ports. Its advisory can still arrive. */
  polledAt: number | null;
  /** When the leader's node went down; `null` while it runs. */
  leaderDownAt: number | null;
  /** The id of the election event whose term is still unknown. */
  withoutTerm: number | null;
  quorum: { at: 'unknown' | 'held' } | { at: 'lost'; since: number; eventId: number | null };
}

/**
 * Records elections and lost quorums from the servers' advisories. If an advisory is missing, uses the state of the
 * groups.
 */
export class GroupRecorder {
  readonly #recorder: Recorder;
  readonly #known = new Map<string, Known>();
  readonly #labels = new Map<string, string>();
  #recordsQuorum = false;

  constructor(recorder: Recorder) {
    this.#recorder = recorder;
  }

  labelOf(group: string): string {
    return this.#labels.get(group) ?? group.split('/').slice(1).join(' / ');
  }

  nodeDown(node: NodeName, at: number): void {
    for (const known of this.#known.values()) {
      if ((known.leader ?? known.unannounced?.leader) === node) known.leaderDownAt ??= at;
    }
  }

  /** Turns the recording of lost quorums on or off. While the lab starts or stops, a missing quorum is normal. */
  setRecordsQuorum(isOn: boolean): void {
    this.#recordsQuorum = isOn;
    if (isOn) return;
    for (const known of this.#known.values()) known.quorum = { at: 'unknown' };
  }

  /** Forgets the state of the groups. Call it when the lab starts again. */
  forget(): void {
    this.#known.clear();
  }

  elected(advisory: Advisory, before: RaftGroup | null): void {
    const { group, leader, at } = advisory;
    if (group === null || leader === null) return;
    const known = this.#knownOf(group);
    const { polledAt } = known;
    known.polledAt = null;
    if (leader === known.leader && polledAt !== null && at - polledAt < ADVISORY_WITHIN_MS) return;
    // The monitor ports can show the former leader, which no advisory may have announced, or already the new one.
    const shown = before?.leader ?? known.unannounced?.leader;
    const from = shown === undefined || (shown === leader && known.unannounced !== null) ? known.leader : shown;
    if (before !== null) this.#labels.set(group, before.label);
    const event = this.#addElection({ group, from, to: leader, at, previousTerm: known.term, seen: 'advisory' });
    known.withoutTerm = event.id;
    known.leader = leader;
    known.term = null;
    known.unannounced = null;
  }

  /**
   * Adds the explanation of a surprising election, derived from observed Raft messages, to two events: the
   * `leader.elected` event, and the `publish.gap` during which the election happened.
   */
  explain(election: Election): void {
    const { won, group, messages } = election;
    const why = explainElection(election);
    if (won === null || why === null) return;
    const elected = this.#recorder.findRecent(
      (event) =>
        event.kind === 'leader.elected' &&
        event.group === group &&
        event.node === won.leader &&
        Math.abs(event.at - won.at) < ADVISORY_WITHIN_MS,
    );
    if (elected) this.#withText({ ...elected, facts: { ...elected.facts, why } });
    const lost = messages.find((message) => message.kind === 'answer' && message.answer === 'refused');
    const gap = this.#recorder.findRecent(
      (event) =>
        event.kind === 'publish.gap' &&
        event.group === group &&
        event.at <= won.at &&
        (event.endedAt ?? Infinity) >= (lost?.at ?? won.at),
    );
    if (gap) this.#recorder.change(gap.id, { text: `${gap.text} ${why}`, facts: { ...gap.facts, why } });
  }

  groups(groups: readonly RaftGroup[], now: number): void {
    const lost: RaftGroup[] = [];
    for (const group of groups) {
      this.#labels.set(group.id, group.label);
      const known = this.#knownOf(group.id);
      this.#learnLeader(group, known, now);
      if (this.#recordsQuorum && this.#learnQuorum(group, known, now)) lost.push(group);
    }
    this.#recordLost(lost, now);
    const ids = new Set(groups.map((group) => group.id));
    for (const id of this.#known.keys()) if (!ids.has(id)) this.#known.delete(id);
  }

  #learnLeader(group: RaftGroup, known: Known, now: number): void {
    // The node of an R1 asset leads it again as soon as it is back, without an election.
    if (group.leader !== null && group.leader === known.leader) known.leaderDownAt = null;
    // Skip R1 assets, which have no Raft group and no elections. Their only server leads them.
    if (group.leader === null || group.term === null) return;
    if (group.leader === known.leader) {
      known.unannounced = null;
      if (known.withoutTerm !== null) this.#learnTerm(known.withoutTerm, group.term);
      known.withoutTerm = null;
      known.term = group.term;
      return;
    }
    if (known.unannounced?.leader !== group.leader) known.unannounced = { leader: group.leader, since: now };
    if (now - known.unannounced.since < ADVISORY_TIMEOUT_MS) return;
    const { since } = known.unannounced;
    const event = this.#addElection({
      group: group.id,
      from: known.leader,
      to: group.leader,
      at: since,
      previousTerm: known.term,
      seen: 'monitor',
    });
    this.#learnTerm(event.id, group.term);
    Object.assign(known, {
      leader: group.leader,
      term: group.term,
      unannounced: null,
      withoutTerm: null,
      polledAt: since,
    });
  }

  #addElection(e: {
    group: string;
    from: NodeName | null;
    to: NodeName;
    at: number;
    previousTerm: number | null;
    seen: 'advisory' | 'monitor';
  }): TimelineEvent {
    const label = this.labelOf(e.group) || 'Meta';
    const known = this.#knownOf(e.group);
    const { leaderDownAt } = known;
    known.leaderDownAt = null;
    const withoutLeaderMs = leaderDownAt === null || leaderDownAt > e.at ? null : e.at - leaderDownAt;
    const event = this.#recorder.add({
      lane: 'elections',
      kind: 'leader.elected',
      at: e.at,
      title: `${label} → ${e.to}`,
      text: electionText({ group: label, to: e.to, term: null, at: e.at }, null),
      node: e.to,
      group: e.group,
      facts: {
        group: label,
        leader: e.to,
        from: e.from,
        to: e.to,
        term: null,
        previousTerm: e.previousTerm,
        electedAt: new Date(e.at).toISOString(),
        withoutLeaderMs,
        toldBy: e.seen === 'advisory' ? 'advisory of the server' : 'monitor port of the leader',
      },
    });
    return this.#withText(event);
  }

  #learnTerm(id: number, term: number): void {
    const event = this.#recorder.get(id);
    if (event === null || event.facts['term'] === term) return;
    this.#withText({ ...event, facts: { ...event.facts, term } });
  }

  #withText(event: TimelineEvent): TimelineEvent {
    const { term, to, group } = event.facts;
    const cause = event.causeId === null ? null : this.#recorder.get(event.causeId);
    const election = {
      group: String(group),
      to: String(to),
      term: typeof term === 'number' ? term : null,
      at: event.at,
    };
    const text = withWhy(electionText(election, cause), event.facts);
    const stored = this.#recorder.get(event.id);
    if (stored?.text === text && stored.facts === event.facts) return event;
    return this.#recorder.change(event.id, { text, facts: event.facts }) ?? event;
  }

  /** Updates the known quorum of a group, and returns whether the group has just lost it. */
  #learnQuorum(group: RaftGroup, known: Known, now: number): boolean {
    const before = known.quorum;
    if (group.quorum.held) {
      known.quorum = { at: 'held' };
      if (before.at === 'lost' && before.eventId !== null) this.#recordRegained(group, now - before.since, now);
      return false;
    }
    if (before.at !== 'held') return false;
    known.quorum = { at: 'lost', since: now, eventId: null };
    return true;
  }

  #recordLost(lost: readonly RaftGroup[], now: number): void {
    const [most, rest] = [lost.slice(0, MAX_REPORTED), lost.slice(MAX_REPORTED)];
    for (const group of most) {
      const { online, needed } = group.quorum;
      const need = `it needs ${formatCountOf(needed, 'running server')} and has ${online}`;
      const event = this.#recorder.add({
        lane: 'elections',
        kind: 'quorum.lost',
        at: now,
        title: `${group.label} no quorum`,
        text: `${group.label} lost its quorum: ${need}. It accepts no writes.`,
        severity: 'down',
        group: group.id,
        facts: {
          group: group.label,
          online,
          needed,
          replicas: group.replicas,
          members: group.members.map((member) => member.node).join(' '),
        },
      });
      this.#knownOf(group.id).quorum = { at: 'lost', since: now, eventId: event.id };
    }
    if (rest.length === 0) return;
    this.#recorder.add({
      lane: 'elections',
      kind: 'quorum.lost',
      at: now,
      title: `${rest.length} more no quorum`,
      text: `${rest.length} more groups lost their quorum at the same moment.`,
      severity: 'down',
      facts: { groups: rest.length },
    });
  }

  #recordRegained(group: RaftGroup, lostForMs: number, now: number): void {
    this.#recorder.add({
      lane: 'elections',
      kind: 'quorum.regained',
      at: now,
      title: `${group.label} quorum`,
      text: `${group.label} has its quorum again after ${formatLength(lostForMs)}.`,
      group: group.id,
      facts: { group: group.label, lostForMs, online: group.quorum.online, needed: group.quorum.needed },
    });
  }

  #knownOf(group: string): Known {
    const known = this.#known.get(group);
    if (known !== undefined) return known;
    const fresh: Known = {
      leader: null,
      term: null,
      unannounced: null,
      polledAt: null,
      leaderDownAt: null,
      withoutTerm: null,
      quorum: { at: 'unknown' },
    };
    this.#known.set(group, fresh);
    return fresh;
  }
}
