import { useEffect, useRef, useState, type CSSProperties } from 'react';
import { openRequest, votesFor } from '#features/election/model/votes.ts';
import { useTopic } from '#renderer/host/index.ts';
import { cx } from '#renderer/ui/cx.ts';
import styles from './ElectionLayer.module.css';
import { travelsOf, type Travel } from './travels.ts';

interface Point {
  x: number;
  y: number;
}

interface ElectionLayerProps {
  /** The id of the Raft group to observe; `null` observes none. */
  group: string | null;
  lines: readonly { id: string; from: Point; to: Point }[];
  links: readonly { id: string; from: string; to: string }[];
  cards: readonly (Point & { node: string; width: number; height: number })[];
  width: number;
  height: number;
  /**
   * Whether the node cards are so close that only the link labels fit between them. A candidate's vote count is then
   * shown on the candidate's card.
   */
  isTight: boolean;
}

/** The distance from the top of a node's card to its row of role chips. */
const ROLES_AT = 58;
/** Further up, the edge of the view would cut the candidate's label. */
const MIN_TOP = 22;

/** Only messages of at most this age are animated, so that the first render does not replay old ones. */
const FRESH_MS = 1_500;

/**
 * Animates the observed Raft messages of a group on the links of the topology view: heartbeats, vote requests, votes.
 */
export function ElectionLayer({ group, lines, links, cards, width, height, isTight }: ElectionLayerProps) {
  const observed = useTopic(group === null ? null : 'election.heard', { group: group ?? '' });
  const [travels, setTravels] = useState<Travel[]>([]);
  const seen = useRef(new Set<string>());
  const recent = observed?.recent;
  useEffect(() => {
    if (!recent) return;
    const fresh = travelsOf(recent, Date.now() - FRESH_MS).filter(({ key }) => !seen.current.has(key));
    // Remember only the keys of recent messages, because older ones cannot occur again.
    seen.current = new Set(travelsOf(recent, 0).map(({ key }) => key));
    if (fresh.length > 0) setTravels((before) => [...before, ...fresh]);
  }, [recent]);
  const end = (key: string) => setTravels((before) => before.filter((travel) => travel.key !== key));
  const middle = (node: string): Point | null => {
    const card = cards.find((card) => card.node === node);
    return card ? { x: card.x + card.width / 2, y: card.y + card.height / 2 } : null;
  };
  const election = observed?.election;
  const request = openRequest(election);
  const candidate = cards.find(({ node }) => node === request?.from);
  return (
    <>
      <div className={styles.layer} style={{ width, height }} aria-hidden="true">
        {travels.map((travel) => {
          const segment = segmentOf(travel, lines, links, middle);
          return segment && <Dot key={travel.key} travel={travel} segment={segment} onEnd={() => end(travel.key)} />;
        })}
      </div>
      {election && request && candidate && (
        <span
          className={cx(styles.candidate, isTight && styles.onCard)}
          style={{
            left: candidate.x + candidate.width / 2,
            top: isTight ? candidate.y + ROLES_AT : Math.max(candidate.y, MIN_TOP),
          }}
        >
          Asks for votes in term {request.term}: has {votesFor(request.from, request.term, election)}, needs{' '}
          {election.needed}
        </span>
      )}
    </>
  );
}

/**
 * The dot of a message in transit. It has its own layer, so that the compositor moves it without repainting the whole
 * topology view.
 */
function Dot({ travel, segment, onEnd }: { travel: Travel; segment: [Point, Point]; onEnd: () => void }) {
  const [from, to] = segment;
  const style = {
    '--x1': `${from.x}px`,
    '--y1': `${from.y}px`,
    '--x2': `${to.x}px`,
    '--y2': `${to.y}px`,
    animationDelay: `${travel.delayMs}ms`,
  } as CSSProperties;
  return (
    <svg
      viewBox="-12 -12 24 24"
      className={`${styles.dot} ${styles[travel.variant]}`}
      style={style}
      onAnimationEnd={onEnd}
    >
      {travel.variant === 'beat' ? <circle r="3.5" /> : <circle r="9" />}
      {travel.variant === 'ask' && <path d="M-2.5 -2a2.5 2.5 0 1 1 3.6 2.2q-1.1 .6 -1.1 1.8M0 4.6v.1" />}
      {travel.variant === 'yes' && <path d="M-4 0l3 3.2l5 -6.4" />}
      {travel.variant === 'no' && <path d="M-3.5 -3.5l7 7m0 -7l-7 7" />}
    </svg>
  );
}

/**
 * Returns the ends of the drawn link on which a message travels, the sender's end first; `null` if that link is not
 * drawn.
 */
function segmentOf(
  { from, to }: Travel,
  lines: ElectionLayerProps['lines'],
  links: ElectionLayerProps['links'],
  middle: (node: string) => Point | null,
): [Point, Point] | null {
  const link = links.find((link) => (link.from === from && link.to === to) || (link.from === to && link.to === from));
  const line = lines.find(({ id }) => id === link?.id);
  const sender = middle(from);
  if (!line || !sender) return null;
  const isForward = distance(line.from, sender) <= distance(line.to, sender);
  return isForward ? [line.from, line.to] : [line.to, line.from];
}

function distance(a: Point, b: Point): number {
  return Math.hypot(a.x - b.x, a.y - b.y);
}
