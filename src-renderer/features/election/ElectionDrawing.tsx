import type { CSSProperties } from 'react';
import type { SceneNode } from '#features/election/model/scene.ts';
import type { ElectionStep } from '#features/election/model/steps.ts';
import { cx } from '#renderer/ui/cx.ts';
import { count } from '#renderer/ui/figures.ts';
import styles from './ElectionDrawing.module.css';
import { BOX, placeRing, RING, segmentBetween, type Point } from './ring.ts';

interface ElectionDrawingProps {
  step: ElectionStep;
  scene: readonly SceneNode[];
  travelMs: number;
}

const ROLES = { leader: 'Leader', candidate: 'Candidate', follower: 'Follower', down: 'Down' };

/** Draws one step of an election: the members' states after that step, and the Raft message that was sent in it. */
export function ElectionDrawing({ step, scene, travelMs }: ElectionDrawingProps) {
  const positions = placeRing(scene.map(({ node }) => node));
  const sender = positions.get(step.node);
  const pairs = scene.flatMap((a, i) => scene.slice(i + 1).map((b) => [a.node, b.node] as const));
  return (
    <svg viewBox={`0 0 ${RING.width} ${RING.height}`} role="img" aria-label={step.sentence} className={styles.drawing}>
      {pairs.map(([a, b]) => {
        const [from, to] = [positions.get(a), positions.get(b)];
        return from && to && <path key={`${a}${b}`} className={styles.link} d={line(from, to)} />;
      })}
      {scene.map((node) => {
        const position = positions.get(node.node);
        return position && <Member key={node.node} node={node} at={position} />;
      })}
      {step.to.map(({ node }) => {
        const target = positions.get(node);
        if (!sender || !target) return null;
        const segment = segmentBetween(sender, target);
        return <Message key={`${step.at}${step.kind}${node}`} step={step} {...segment} travelMs={travelMs} />;
      })}
      {step.to.length === 0 && sender && (
        <text
          className={cx(styles.label, styles.alone)}
          x={RING.width / 2}
          y={RING.height / 2 + 24}
          textAnchor="middle"
        >
          {step.label}
        </text>
      )}
    </svg>
  );
}

function Member({ node, at }: { node: SceneNode; at: Point }) {
  const { role, term, votedFor, votes, log } = node;
  const left = at.x - BOX.width / 2;
  const top = at.y - BOX.height / 2;
  const vote = votedFor === null ? '' : votedFor === node.node ? ', votes for itself' : `, votes for ${votedFor}`;
  return (
    <g className={cx(styles.member, styles[role])}>
      <rect x={left} y={top} {...BOX} rx="6" />
      <text className={styles.name} x={left + 12} y={top + 29}>
        {node.node}
      </text>
      <text className={styles.role} x={left + BOX.width - 12} y={top + 28} textAnchor="end">
        {ROLES[role]}
        {votes !== null && `, ${votes} ${votes === 1 ? 'vote' : 'votes'}`}
      </text>
      <text x={left + 12} y={top + 54}>
        {term === null ? 'Term not heard' : `Term ${term}${vote}`}
      </text>
      <text x={left + 12} y={top + 74}>
        {log === null ? '' : log.index === 0 ? 'Log empty' : `Log to entry ${count(log.index)}`}
      </text>
    </g>
  );
}

interface MessageProps {
  step: ElectionStep;
  from: Point;
  to: Point;
  travelMs: number;
}

function Message({ step, from, to, travelMs }: MessageProps) {
  const isNo = step.kind === 'refused' || step.kind === 'refusal';
  const voteClass = isNo ? styles.no : step.kind === 'granted' ? styles.yes : styles.plain;
  const length = Math.hypot(to.x - from.x, to.y - from.y) || 1;
  const [ux, uy] = [(to.x - from.x) / length, (to.y - from.y) / length];
  const head = [1, -1].map((side) => `${to.x - 12 * ux + side * 6 * uy} ${to.y - 12 * uy - side * 6 * ux}`);
  // The dot stops before the head of the arrow.
  const segment = {
    '--dx': `${to.x - from.x - 24 * ux}px`,
    '--dy': `${to.y - from.y - 24 * uy}px`,
    animationDuration: `${travelMs}ms`,
  } as CSSProperties;
  return (
    <g className={cx(styles.message, voteClass)}>
      <path d={line(from, to)} />
      <path d={`M${head[0]}L${to.x} ${to.y}L${head[1]}`} className={styles.head} />
      <g className={styles.dot} style={segment}>
        <circle cx={from.x} cy={from.y} r="9" />
        {step.kind === 'granted' && <path d={`M${from.x - 4} ${from.y}l3 3.5l5-7`} />}
        {isNo && <path d={`M${from.x - 3.5} ${from.y - 3.5}l7 7m0-7l-7 7`} />}
      </g>
      <text className={styles.label} {...besideOf(from, to)}>
        {step.label}
      </text>
    </g>
  );
}

/**
 * Returns the position of a line's label. It is above a nearly horizontal line. For a steep line, it is on the side
 * that faces away from the centre of the drawing.
 */
function besideOf(from: Point, to: Point) {
  const [x, y] = [(from.x + to.x) / 2, (from.y + to.y) / 2];
  if (Math.abs(to.y - from.y) < 60) return { x, y: y - 16, textAnchor: 'middle' as const };
  const isLeft = x < RING.width / 2;
  return { x: isLeft ? x - 18 : x + 18, y: y - 4, textAnchor: isLeft ? ('end' as const) : ('start' as const) };
}

function line(from: Point, to: Point): string {
  return `M${from.x} ${from.y}L${to.x} ${to.y}`;
}
