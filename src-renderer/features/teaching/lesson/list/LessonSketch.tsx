import type { LessonSummary } from '#features/teaching/model/lesson/lesson.ts';
import { cx } from '#renderer/ui/cx.ts';
import { SafeText } from '#renderer/ui/SafeText.tsx';
import styles from './LessonSketch.module.css';

/** The longest text that fits next to a node. */
const LONGEST = 22;

const POSITIONS = [
  { name: 'n1', x: 134, y: 15 },
  { name: 'n2', x: 46, y: 103 },
  { name: 'n3', x: 222, y: 103 },
];

/**
 * Draws the nodes that a lesson uses, and names the faults that the lesson injects. The drawing is only an
 * illustration: which node will be the leader is not known before the lesson starts.
 */
export function LessonSketch({ lesson }: { lesson: LessonSummary }) {
  const nodes = lesson.nodes === 1 ? POSITIONS.slice(0, 1) : POSITIONS;
  const { cluster } = lesson.changes;
  const becomes = cluster ?? 'no faults';
  return (
    <figure
      className={styles.picture}
      aria-label={`${lesson.nodes === 1 ? 'One node' : 'Three nodes, each linked to the others'}: ${becomes}`}
    >
      <svg width="316" height="150" viewBox="0 0 316 150" aria-hidden="true">
        {nodes.length > 1 && <path className={styles.links} d="M158 38 78 112M158 38 238 112M96 118H220" />}
        {nodes.map(({ name, x, y }, index) => (
          <g key={name} transform={`translate(${x} ${nodes.length === 1 ? 60 : y})`}>
            <rect className={cx(index === 0 ? styles.leader : styles.follower)} width="48" height="30" rx="4" />
            <text className={cx(index === 0 ? styles.leaderName : styles.name)} x="24" y="20" textAnchor="middle">
              {name}
            </text>
          </g>
        ))}
      </svg>
      {cluster !== null && (
        <span className={cx(styles.fault, nodes.length === 1 && styles.middle)} title={cluster}>
          <span className="ellipsis">{cluster.length > LONGEST ? 'broken by you' : <SafeText text={cluster} />}</span>
        </span>
      )}
    </figure>
  );
}
