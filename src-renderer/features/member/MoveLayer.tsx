import type { MemberOperation } from '#broker/cluster/member/model/member-change.ts';
import type { RaftGroup } from '#broker/cluster/raft/model/raft.ts';
import { Icon } from '#renderer/ui/Icon.tsx';
import { SafeText } from '#renderer/ui/SafeText.tsx';
import styles from './MoveLayer.module.css';
import { journeysOf, tagsOf } from './operation-view.ts';

/**
 * The distance in px from the left edge of a node's card to the centre of the card's label, such as "Leaving". At this
 * offset the label lies between the node's state and its uptime.
 */
const TAG_X = 160;

interface Point {
  x: number;
  y: number;
}

type Card = Point & { node: string; width: number; height: number };

interface MoveLayerProps {
  operation: MemberOperation;
  groups: readonly RaftGroup[];
  links: readonly { id: string; from: string; to: string }[];
  geometry: {
    width: number;
    height: number;
    cards: readonly Card[];
    links: readonly { id: string; from: Point; to: Point }[];
  };
}

/**
 * Draws a running change of cluster members over the cluster diagram. Each affected node gets a label. Each moving
 * replica is drawn on the link from its old to its new node, and advances as the servers report progress. The drawing
 * is hidden from screen readers, because the inspector has the same information as text.
 */
export function MoveLayer({ operation, groups, links, geometry }: MoveLayerProps) {
  const { cards, width, height } = geometry;
  const nodes = cards.map(({ node }) => node);
  const journeys = journeysOf(operation, groups, nodes).flatMap((journey) => {
    const ends = [journey.from, journey.to];
    const link = links.find(({ from, to }) => ends.includes(from) && ends.includes(to));
    const line = geometry.links.find(({ id }) => id === link?.id);
    const [source, target] = ends.map((name) => cards.find(({ node }) => node === name));
    if (!line || !source || !target) return [];
    const [start, end] = visiblePart(line, source, target);
    return { ...journey, id: ends.join(' '), start, end, at: between(start, end, 0.25 + 0.5 * journey.share) };
  });
  return (
    <div className={styles.layer} aria-hidden="true">
      <svg className={styles.lines} width={width} height={height}>
        <marker id="move-head" viewBox="0 0 8 8" refX="7" refY="4" markerWidth="4" markerHeight="4" orient="auto">
          <path d="M0 0 8 4 0 8z" className={styles.head} />
        </marker>
        {journeys.map(({ id, start, end }) => (
          <line key={id} x1={start.x} y1={start.y} x2={end.x} y2={end.y} markerEnd="url(#move-head)" />
        ))}
      </svg>
      {tagsOf(operation).map(({ node, word }) => {
        const card = cards.find((item) => item.node === node);
        return (
          card && (
            <span key={node} className={styles.tag} style={{ left: card.x + TAG_X, top: card.y }}>
              {word}
            </span>
          )
        );
      })}
      {journeys.map(({ id, at, label }) => (
        <span key={id} className={styles.replica} data-moving="" style={{ translate: `${at.x}px ${at.y}px` }}>
          <Icon name="streams" size={14} />
          <SafeText text={label} />
        </span>
      ))}
    </div>
  );
}

/**
 * Returns the start and end of the visible part of a line between two node cards, which is the part that neither card
 * covers.
 */
function visiblePart({ from, to }: { from: Point; to: Point }, source: Card, target: Card): [Point, Point] {
  const [start, end] = distanceTo(source, from) <= distanceTo(source, to) ? [from, to] : [to, from];
  const points = Array.from({ length: 101 }, (_, i) => between(start, end, i / 100));
  return [
    points.findLast((point) => distanceTo(source, point) === 0) ?? start,
    points.find((point) => distanceTo(target, point) === 0) ?? end,
  ];
}

function between(a: Point, b: Point, share: number): Point {
  return { x: a.x + share * (b.x - a.x), y: a.y + share * (b.y - a.y) };
}

/** Returns the distance from a point to the edge of a node's card; 0 if the point is inside the card. */
function distanceTo({ x, y, width, height }: Card, point: Point): number {
  return Math.hypot(Math.max(x - point.x, 0, point.x - x - width), Math.max(y - point.y, 0, point.y - y - height));
}
