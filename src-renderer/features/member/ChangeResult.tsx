import { formatLoadVerdict, formatMembers, isImpaired } from '#broker/cluster/member/model/format.ts';
import type { MemberOperation } from '#broker/cluster/member/model/member-change.ts';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { count } from '#renderer/ui/figures.ts';
import { Section } from '#renderer/ui/Inspector.tsx';
import { Note } from '#renderer/ui/Note.tsx';
import { ReplicaPlates } from '#renderer/ui/ReplicaPlates.tsx';
import { SafeText } from '#renderer/ui/SafeText.tsx';
import { clock } from '#renderer/ui/times.ts';
import styles from './ChangeInspector.module.css';
import { verdictOf } from './operation-view.ts';

const MAX_ROWS = 100;

/**
 * Shows the result of a change of cluster members: its outcome, what happened to the load generator's messages, and the
 * members that the servers report for each Raft group.
 */
export function ChangeResult({ operation }: { operation: MemberOperation }) {
  const { result, load, error, endedAt } = operation;
  const { kind, text } = verdictOf(operation);
  const groups = result?.groups.toSorted((a, b) => Number(isImpaired(b)) - Number(isImpaired(a))) ?? [];
  return (
    <>
      <Section>
        <div className="stack gap-8">
          {endedAt !== null && <p className="text-3 fs-11">As it was at {clock(endedAt)}, when the change ended</p>}
          {error && <ErrorNote error={error} />}
          <Note kind={kind} title={text} />
          {load && <p className="text-2">{formatLoadVerdict(load)}</p>}
        </div>
      </Section>
      {result && (
        <Section title="Members" end="as the servers reported them">
          <ul className={styles.list} aria-label="Members" tabIndex={0}>
            <li className={styles.row}>
              Meta
              <ReplicaPlates nodes={result.meta.members} leader={result.meta.leader} down={result.meta.absent} />
            </li>
            {groups.slice(0, MAX_ROWS).map((group) => (
              <li key={group.id}>
                <p className={styles.row}>
                  <span className={styles.name}>
                    <SafeText text={group.label} />
                  </span>
                  <ReplicaPlates nodes={group.members} leader={group.leader} down={group.absent} />
                </p>
                {isImpaired(group) && (
                  <p className={`${styles.remark} ${group.isLost ? 'text-down' : 'text-late'}`}>
                    {formatMembers(group)}
                  </p>
                )}
              </li>
            ))}
            {groups.length > MAX_ROWS && <li className={styles.row}>And {count(groups.length - MAX_ROWS)} more</li>}
          </ul>
        </Section>
      )}
    </>
  );
}
