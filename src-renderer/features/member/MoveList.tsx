import type { MemberOperation, ReplicaMove } from '#broker/cluster/member/model/member-change.ts';
import { count, counted } from '#renderer/ui/figures.ts';
import { Icon } from '#renderer/ui/Icon.tsx';
import { Meter } from '#renderer/ui/Meter.tsx';
import { SafeText } from '#renderer/ui/SafeText.tsx';
import { length } from '#renderer/ui/times.ts';
import styles from './ChangeInspector.module.css';
import { copiedShare, isEmptied } from './operation-view.ts';

const MAX_ROWS = 100;

/**
 * Lists the replicas that a change of cluster members moves. Each row shows the old and the new node, how many messages
 * have been copied, and the steps that the server has reported.
 */
export function MoveList({ operation }: { operation: MemberOperation }) {
  const { moves } = operation;
  return (
    <ul className={styles.list} aria-label="Replicas" tabIndex={0}>
      {moves.slice(0, MAX_ROWS).map((move) => (
        <MoveRow key={move.id} move={move} operation={operation} />
      ))}
      {moves.length > MAX_ROWS && <li className={styles.row}>And {count(moves.length - MAX_ROWS)} more</li>}
    </ul>
  );
}

function MoveRow({ move, operation }: { move: ReplicaMove; operation: MemberOperation }) {
  const { label, from, to, state, status, statuses, copied } = move;
  const share = copiedShare(move);
  const figure = copied && `${count(copied.messages)} of ${count(copied.of)} messages`;
  const isOver = state === 'done' || operation.state !== 'running';
  return (
    <li>
      <p className={styles.row}>
        <span className={styles.name}>
          <SafeText text={label} />
        </span>
        <span className={styles.nodes}>
          {from}
          <Icon name="arrow" size={12} label="to" />
          {to ?? (isOver ? 'no node' : '?')}
          {isEmptied(move, operation) ? (
            <span className="text-down">empty</span>
          ) : (
            state === 'done' && to !== null && <Icon name="check" size={12} label="moved" className="text-ok" />
          )}
        </span>
      </p>
      {!isOver && state === 'moving' && share !== null && figure && (
        <div className={styles.copied}>
          <Meter label={`${label} on ${to}`} share={share} text={figure} />
          {figure}
        </div>
      )}
      {statuses.length > 0 && (
        <details className={styles.statuses}>
          <summary>
            {!isOver && status ? (
              <SafeText text={status.description} />
            ) : (
              `${counted(statuses.length, 'step')} of the server`
            )}
          </summary>
          <ol>
            {statuses.map(({ at, type, description }, index) => (
              <li key={index}>
                <span className="mono text-3">{length(at - operation.startedAt)}</span>
                <span>
                  <b>{type}</b> <SafeText text={description} />
                </span>
              </li>
            ))}
          </ol>
        </details>
      )}
    </li>
  );
}
