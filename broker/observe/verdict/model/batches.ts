import { isSettled, type Sent } from '../../program/model/ledger.ts';

/**
 * Gives each publish of a batch (ADR-50) the server's response to the batch's commit, because that response applies to
 * the whole batch. It does not include the sequence of each publish, so those are looked up in the stream later.
 * Publishes outside a batch are returned unchanged.
 */
export function resolveBatches(sent: readonly Sent[]): Sent[] {
  const commits = new Map<string, Sent>();
  for (const attempt of sent)
    if (attempt.batch && attempt.batch.role !== 'member') commits.set(attempt.batch.id, attempt);
  return sent.flatMap((attempt): Sent | Sent[] => {
    const { batch } = attempt;
    if (batch === null || (batch.role === 'commit' && batch.isAtomic)) return attempt;
    if (batch.role === 'end') return [];
    if (attempt.answer === 'refused') return attempt;
    const commit = commits.get(batch.id);
    const open = { ...attempt, reply: attempt.reply ?? batch.id, answer: null, answeredAt: null, sequence: null };
    // The outcome stays unknown if the batch has no commit. It also stays unknown if a fault dropped this publish,
    // because a fast batch that allows gaps is committed without the dropped publish.
    if (commit === undefined || attempt.trip === 'program.lose-publish') return open;
    // A fast batch that fails can still be stored in part, so after a failed commit the outcome of this publish is
    // unknown.
    if (!batch.isAtomic && !isSettled(commit)) return open;
    const { answer, answeredAt, stream, reason } = commit;
    return { ...open, answer, answeredAt, stream, reason };
  });
}
