import { isSettled, type Sent } from './ledger.ts';

/**
 * Copies the response to a batch's commit (ADR-50) to each publish of that batch, because it applies to all of them.
 * The response does not give their sequences, which are looked up in the stream later. Other publishes are returned
 * unchanged.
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
    // A fast batch can be stored up to the point of an error, so a failed commit leaves this publish's outcome open.
    if (!batch.isAtomic && !isSettled(commit)) return open;
    const { answer, answeredAt, stream, reason } = commit;
    return { ...open, answer, answeredAt, stream, reason };
  });
}
