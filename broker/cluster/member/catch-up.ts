import { isDeepStrictEqual } from 'node:util';
import type { JetlabError } from '#basics/errors/errors.ts';
import { formatCountOf, formatFew } from '#basics/text/count.ts';
import type { ChangeRun } from './change-run.ts';
import { formatDeletion, REFILL } from './model/format.ts';
import type { ReplicaMove } from './model/member-change.ts';
import { nodeOfChange } from './model/plan-input.ts';
import { advance } from './model/progress.ts';
import type { Survey } from './model/survey.ts';

/** A change of the cluster's members fails if moving its replicas makes no progress for this long. */
const STALL_MS = 60_000;
/**
 * How long to wait for a Raft group if the plan cannot predict whether it will recover, such as a group without a
 * majority. The servers need about 8 s to create a lost stream again.
 */
const UNSURE_MS = 20_000;
const MAX_NAMED = 5;

/**
 * Tracks the replica moves of a member change until they are done, and returns a summary sentence.
 *
 * @throws JetlabError `member-change-failed` if a move stalls, if a node that it needs is down, or if a group is left
 *   without a leader although all its remaining members run
 */
export async function catchUp(run: ChangeRun): Promise<string> {
  const planned = new Map(run.plan.groups.map((group) => [group.id, group]));
  const open = (): ReplicaMove[] => run.operation.moves.filter(({ state }) => state !== 'done');
  let before: Survey | null = null;
  let progress = { fingerprint: '', at: performance.now() };
  const last = await run.watch((now) => {
    const surveys = { now, before: before ?? now, at: Date.now() };
    before = now;
    const moves = run.operation.moves.map((move) => {
      const group = planned.get(move.id);
      return group ? advance(move, group, surveys) : move;
    });
    if (!isDeepStrictEqual(moves, run.operation.moves)) run.update({ moves });
    const promised = open().filter(({ id }) => planned.get(id)?.outcome === 'moves');
    requireNodes(run, promised);
    const fingerprint = progressFingerprint(open());
    if (fingerprint !== progress.fingerprint) progress = { fingerprint, at: performance.now() };
    const idleMs = performance.now() - progress.at;
    const [stalled] = promised;
    if (stalled === undefined) return open().length === 0 || idleMs > UNSURE_MS;
    if (idleMs < STALL_MS) return false;
    throw stallError(run, stalled, now);
  }, Infinity);
  requireLeaders(run, open(), last);
  requireFilled(run, last);
  const { length: all } = run.operation.moves;
  if (all === 0) return 'No replica is moving.';
  const unsettled = open().map(({ label }) => label);
  const settled = `${all - unsettled.length} of ${formatCountOf(all, 'group')} ${all === 1 ? 'has' : 'have'} settled.`;
  return unsettled.length === 0 ? settled : `${settled} Jetlab stopped waiting for ${formatFew(unsettled, MAX_NAMED)}.`;
}

/** Builds the error for a move that has made no progress for `STALL_MS`. */
function stallError(run: ChangeRun, move: ReplicaMove, { groups }: Survey): JetlabError {
  const group = groups.get(move.id);
  const stalled = `${move.label} has made no progress for ${STALL_MS / 1_000} s`;
  if (group?.leader === null) {
    const wayOut =
      'Start its members that are down, and clear the faults. If it still has no leader, see “When it goes wrong” in docs/members.md.';
    return run.failure(`${stalled} (it is on ${group.members.join(', ')}, without a leader)`, wayOut);
  }
  const status = move.status?.description ?? `it is on ${group?.members.join(', ') ?? 'no running node'}`;
  const wayOut =
    move.state === 'waiting'
      ? 'The servers have not begun this move, perhaps because no node has room. Look at `jetlab logs`, then do it again.'
      : 'See `jetlab groups` and the faults that are set. The servers go on by themselves when they can.';
  return run.failure(`${stalled} (${status})`, wayOut);
}

/**
 * Throws if a group has no leader although all its remaining members are connected, so that starting a node cannot
 * help.
 */
function requireLeaders(run: ChangeRun, moves: readonly ReplicaMove[], { groups, connected }: Survey): void {
  const { nodes } = run.lab.cluster.layout;
  const [first, ...others] = moves.filter(({ id }) => {
    const group = groups.get(id);
    return group?.leader === null && group.members.every((node) => connected.includes(node) || !nodes.includes(node));
  });
  if (first === undefined) return;
  const more = others.length > 0 ? `, like ${formatCountOf(others.length, 'other group')}` : '';
  throw run.failure(
    `${first.label} has no leader${more}, although all its remaining members run`,
    `The change is otherwise complete. A replica that has not caught up is never elected. If \`jetlab groups\` still shows no leader, ${formatDeletion(first)}.`,
  );
}

/** Throws if a stream that has a leader did not get the replica that the plan promised on the new node. */
function requireFilled(run: ChangeRun, { groups }: Survey): void {
  const skipped = run.plan.groups.filter(({ id, kind, outcome, members }) => {
    const group = groups.get(id);
    const isUnchanged = group?.members.length === members.length && group.desired === null;
    return kind === 'stream' && outcome === 'fills' && isUnchanged && group.leader !== null;
  });
  if (skipped.length === 0) return;
  const names = formatFew(
    skipped.map(({ label }) => label),
    MAX_NAMED,
  );
  throw run.failure(`${run.plan.newNode} has joined, but the servers gave it no replica of ${names}`, REFILL);
}

/** Throws if a node that a replica is copied from or to has no process. */
function requireNodes(run: ChangeRun, moves: readonly ReplicaMove[]): void {
  const states = run.lab.cluster.states();
  const source = run.plan.isGone ? null : nodeOfChange(run.plan.change);
  for (const { label, to, id } of moves) {
    const isOnlyCopy = run.plan.groups.find((group) => group.id === id)?.members.length === 1;
    const down = [to, isOnlyCopy ? source : null].find((node) => node !== null && states[node]?.at === 'stopped');
    // Skip the new node. `ChangeRun.watch` reports its failure with different advice, because it cannot be replaced
    // while the old node is still a member.
    if (!down || down === run.plan.newNode) continue;
    throw run.failure(
      `the move of ${label} needs ${down}, which is down`,
      `The servers go on after \`jetlab start ${down}\`. If it is gone for good, use \`jetlab node replace ${down}\`.`,
    );
  }
}

/**
 * Returns a fingerprint that changes whenever a move makes progress. It ignores the message count of a replica that has
 * caught up, which keeps growing under load.
 */
function progressFingerprint(moves: readonly ReplicaMove[]): string {
  const copiedOf = ({ copied }: ReplicaMove) => (copied && copied.messages < copied.of * 0.99 ? copied.messages : '');
  return moves.map((move) => [move.id, move.state, move.status?.description, copiedOf(move)].join(' ')).join('\n');
}
