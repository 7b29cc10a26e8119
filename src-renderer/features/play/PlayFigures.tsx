import { lineKey, rateText, type Item, type Link } from '#features/design/model/system/drawing.ts';
import { figuresOfPlay } from '#features/play/model/flow-figures.ts';
import { flowOn, type MessageTrace, type PlayStatus } from '#features/play/model/status.ts';
import { FlowOverlay } from '#renderer/features/canvas/drawing/FlowOverlay.tsx';
import type { Scene } from '#renderer/features/canvas/drawing/scene.ts';
import { cx } from '#renderer/ui/cx.ts';
import { count } from '#renderer/ui/figures.ts';
import { Icon } from '#renderer/ui/Icon.tsx';
import { BoxFigures } from './BoxFigures.tsx';
import styles from './Figures.module.css';
import { usePlay } from './play-state.ts';
import { linesOfRow } from './row-lines.ts';

/** The maximum number of lines that are labelled with their rate. More labels would cover each other. */
const MAX_LABELLED = 40;
/** The speed of the dots on the lines, in pixels per second. They advance in one step for each status update. */
const DOT_SPEED = 24;
const TRACE_STEP_MS = 350;

/** Everything that is measured while the design plays, drawn over the canvas. */
export function PlayFigures({ scene }: { scene: Scene }) {
  const status = usePlay((state) => state.status);
  const trace = usePlay((state) => state.trace);
  if (status === null) return null;
  const { links } = scene.drawing;
  const flows = links.map((link) => ({ link, rate: flowOnLink(status, link) }));
  const lost = lostByLink(status, links);
  const offset = -Math.round(((status.measuredAt - status.startedAt) * DOT_SPEED) / 1_000);
  return (
    <>
      <svg className={styles.flows} aria-hidden="true">
        <g className={styles.dots} strokeDashoffset={offset}>
          {flows.map(
            ({ link, rate }) =>
              !scene.drawing.isFlow && rate !== null && rate > 0 && <Dots key={link.key} link={link} rate={rate} />,
          )}
        </g>
        {[...lost.keys()].map((link) => (
          <path key={link.key} d={link.path} className={styles.losing} />
        ))}
        {trace && <TracePath key={JSON.stringify(trace.start)} trace={trace} links={links} />}
      </svg>
      {scene.drawing.isFlow && <FlowOverlay drawing={scene.drawing} figures={figuresOfPlay(status, lost)} />}
      {!scene.drawing.isFlow && (
        <div className={styles.figures}>
          {scene.items.map((item) =>
            /^(?:subject|domain) /.test(item.key) ? (
              <SubjectRate key={item.key} scene={scene} item={item} status={status} />
            ) : (
              <BoxFigures key={item.key} scene={scene} item={item} status={status} />
            ),
          )}
          {flows.map(({ link, rate }) => {
            const gone = lost.get(link);
            const style = { left: link.middle.x, top: link.middle.y };
            if (gone !== undefined) {
              return (
                <span key={link.key} className={cx(styles.onLine, styles.lost)} style={style}>
                  <Icon name="error" size={12} /> {count(gone)} lost
                </span>
              );
            }
            const isLabelled =
              rate !== null && links.length <= MAX_LABELLED && (endsAtReader(link) || link.routes.length === 0);
            return (
              isLabelled && (
                <span key={link.key} className={styles.onLine} style={style}>
                  {rateText(rate)}
                </span>
              )
            );
          })}
        </div>
      )}
    </>
  );
}

/** Draws the dots that show messages flowing on a line. The higher the rate, the closer the dots. */
function Dots({ link, rate }: { link: Link; rate: number }) {
  const distance = rate >= 100 ? 16 : rate >= 10 ? 32 : 64;
  return <path d={link.path} className={cx(link.isCritical && styles.critical)} strokeDasharray={`0 ${distance}`} />;
}

function TracePath({ trace, links }: { trace: MessageTrace; links: readonly Link[] }) {
  return trace.steps.flatMap(({ from, to, outcome }, at) =>
    links
      .filter((link) => link.lines.some((line) => line.from === from && line.to === to))
      .map((link) => (
        <path
          key={`${at} ${link.key}`}
          d={link.path}
          className={styles.traced}
          data-outcome={outcome}
          style={{ animationDelay: `${at * TRACE_STEP_MS}ms` }}
        />
      )),
  );
}

/**
 * Draws the measured rate on a subject's row or on a domain's card. Subjects that are not drawn as full rows have no
 * space for it.
 */
function SubjectRate({ scene, item, status }: { scene: Scene; item: Item; status: PlayStatus }) {
  const card = scene.cardOf(item);
  const isCard = card?.key === item.key;
  if (!card || (!isCard && card.parts[0]?.form !== 'row')) return null;
  const elements = scene.canvas.system.subjects
    .filter(({ name, domain }) => item.holds.includes(isCard ? `domain ${domain}` : `subject ${name}`))
    .map(({ name }) => `subject ${name}` as const);
  const rates = status.services.flatMap(({ name }) =>
    elements.flatMap((to) => flowOn(status, { from: `service ${name}`, to }) ?? []),
  );
  const top = item.y + (item.detail !== '' && !isCard ? 12 : scene.headOf(item).height / 2);
  return (
    <span className={styles.rate} style={{ left: item.x + item.width - 8, top }}>
      {rateText(sumOf(rates))}
    </span>
  );
}

function flowOnLink(status: PlayStatus, { lines }: Link): number | null {
  return sumOf(lines.flatMap((line) => flowOn(status, line) ?? []));
}

function sumOf(rates: readonly number[]): number | null {
  return rates.length === 0 ? null : rates.reduce((sum, rate) => sum + rate);
}

function endsAtReader({ to }: Link): boolean {
  return to.startsWith('reader');
}

/**
 * Returns the number of lost messages to show on each connecting line (`Link`) of the canvas. A row of the balance
 * table can span several links, but its losses are shown on only one. The first choice is an unshared link into a core
 * NATS lane, and the second is the link into a reader.
 */
function lostByLink({ balance }: PlayStatus, links: readonly Link[]): Map<Link, number> {
  const lost = new Map<Link, number>();
  for (const row of balance) {
    if (!row.lost || row.isRemoved) continue;
    const keys = new Set(linesOfRow(row).map(lineKey));
    const own = links.filter((link) => link.lines.some((line) => keys.has(lineKey(line))));
    const ownLane = own.find(({ to, lines }) => to.startsWith('lane') && lines.length === 1);
    const link = ownLane ?? own.find(endsAtReader) ?? own[0];
    if (link) lost.set(link, (lost.get(link) ?? 0) + row.lost);
  }
  return lost;
}
