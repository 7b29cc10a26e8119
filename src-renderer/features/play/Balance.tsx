import { listed } from '#features/design/model/system/cards.ts';
import type { Canvas } from '#features/design/model/wiring/offer.ts';
import type { BalanceRow, Loss } from '#features/play/model/balance.ts';
import { cureOf } from '#features/play/model/cure.ts';
import type { PlayStatus } from '#features/play/model/status.ts';
import { describeRequests } from '#features/play/model/time-words.ts';
import type { PlayTimes } from '#features/play/model/times.ts';
import { verdictOf, verdictSoFar } from '#features/play/model/verdict.ts';
import { perform } from '#renderer/features/canvas/drawing/canvas-state.ts';
import type { Selection } from '#renderer/features/canvas/drawing/scene.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { cx } from '#renderer/ui/cx.ts';
import { count, counted } from '#renderer/ui/figures.ts';
import { Icon } from '#renderer/ui/Icon.tsx';
import { IconButton } from '#renderer/ui/IconButton.tsx';
import styles from './Balance.module.css';
import { closeBalance, usePlay } from './play-state.ts';
import { isBacklog, isRowOf, throughText } from './row-lines.ts';

/**
 * The maximum number of rows to draw. Rows that belong to the selection or have losses come first, and are drawn even
 * beyond this limit.
 */
const MAX_ROWS = 100;
const FIGURES = ['sent', 'stored', 'handled', 'waiting', 'lost', 'twice'] as const;

/**
 * The table that shows what happened to the messages on each line of a played design. For lost messages it names the
 * cause, and the edit of the design that would prevent the loss.
 */
export function Balance({ canvas, selection }: { canvas: Canvas; selection: Selection }) {
  const status = usePlay((state) => state.status);
  if (status === null) return null;
  const { balance, state } = status;
  const losing = balance.filter((row) => row.losses.length > 0);
  const elements = new Set(selection.items.flatMap((item) => item.holds));
  const selected = new Set(elements.size === 0 ? [] : balance.filter((row) => isRowOf(row, elements)));
  const first = new Set([...selected, ...losing]);
  const rows = [...new Set([...first, ...balance])]
    .slice(0, Math.max(first.size, MAX_ROWS))
    // While the design plays, put the rows of removed lines last, so that they do not push the active rows out of
    // sight.
    .toSorted((a, b) => (state === 'ended' ? 0 : Number(a.isRemoved) - Number(b.isRemoved)));
  return (
    <section className={styles.balance} aria-label="Balance" tabIndex={0}>
      <Verdict status={status} />
      {warningsOf(status).map((text) => (
        <p key={text} className={styles.warning} role="status">
          <Icon name="warn" size={14} /> {text}
        </p>
      ))}
      <table>
        <thead>
          <tr>
            <th className={styles.title}>
              <strong>{state === 'ended' ? 'Final balance' : 'Balance'}</strong>{' '}
              <span className="ellipsis">sent = handled + waiting + lost</span>
            </th>
            <th className={styles.name}>Through</th>
            <th className={styles.name}>Reader</th>
            {FIGURES.map((figure) => (
              <th key={figure} className={styles.figure}>
                {figure}
              </th>
            ))}
          </tr>
        </thead>
        {rows.map((row) => (
          <tbody key={row.key} className={cx(selected.has(row) && styles.selected)}>
            <Row row={row} />
            <TimeRow row={row} times={status.times} />
            {row.losses.map((loss) => (
              <LossRow key={loss.cause} canvas={canvas} loss={loss} />
            ))}
          </tbody>
        ))}
      </table>
      {balance.length === 0 && <p className={styles.more}>No line leads to a stream or a reader yet.</p>}
      {balance.length > rows.length && (
        <p className={styles.more}>{counted(balance.length - rows.length, 'more line')} without a counted loss.</p>
      )}
    </section>
  );
}

function Row({ row }: { row: BalanceRow }) {
  const { subjects, isCritical, isRemoved, through, readers } = row;
  const isMarked: Record<string, boolean> = { waiting: isBacklog(row.waiting), lost: Boolean(row.lost) };
  return (
    <tr className={cx(isRemoved && styles.removed)}>
      <th scope="row" title={subjects.join('\n')}>
        {isCritical && <Icon name="critical" size={12} label="loss-critical" />}{' '}
        {subjects.length > 0 ? listed(subjects, 2) : through.kind === 'bucket' ? 'Puts' : 'Other subjects'}
        {isRemoved && ' (line removed)'}
      </th>
      <td>{throughText(through)}</td>
      <td>{readers.join(', ') || '–'}</td>
      {FIGURES.map((figure) => (
        <td key={figure} className={cx(styles.figure, isMarked[figure] && styles[figure])}>
          {row[figure] === null ? '–' : count(row[figure])}
        </td>
      ))}
    </tr>
  );
}

/** The one line that says how the design does. */
function Verdict({ status }: { status: PlayStatus }) {
  const { verdict, text } = status.state === 'ended' ? verdictOf(status) : verdictSoFar(status);
  const isBad = verdict === 'lost' || verdict === 'slow';
  const isLate = verdict === 'inconclusive' || status.times.stages.some(({ growthPerSecond }) => growthPerSecond > 0);
  return (
    <p
      className={styles.verdict}
      data-tone={isBad ? 'down' : isLate ? 'late' : undefined}
      role="group"
      aria-label="Verdict"
      title={text}
    >
      <Icon name={isBad ? 'error' : isLate ? 'warn' : verdict === 'held' ? 'check' : 'play'} size={14} />
      <span className="ellipsis">{text}</span>
      {status.state === 'ended' && (
        <span className="end">
          <IconButton icon="close" size="sm" label="Close the balance" onPress={closeBalance} />
        </span>
      )}
    </p>
  );
}

/** What the callers of a request have got. */
function TimeRow({ row, times }: { row: BalanceRow; times: PlayTimes }) {
  const requests = times.requests.find(({ subject }) => row.through.kind === 'core' && row.planned.includes(subject));
  if (requests === undefined) return null;
  return (
    <tr className={requests.timedOut > 0 ? styles.loss : styles.removed}>
      <td colSpan={3 + FIGURES.length}>{describeRequests(requests)}</td>
    </tr>
  );
}

function LossRow({ canvas, loss }: { canvas: Canvas; loss: Loss }) {
  const outcome = cureOf(canvas, loss);
  return (
    <tr className={styles.loss}>
      <td colSpan={3 + FIGURES.length}>
        <span className="line">
          <span>
            <strong>{count(loss.count)} lost.</strong> {loss.text}
          </span>
          {outcome && 'offers' in outcome && (
            <Button size="sm" icon="fix" onPress={() => perform(outcome)}>
              {outcome.offers[0].label}
            </Button>
          )}
        </span>
      </td>
    </tr>
  );
}

function warningsOf({ failure, refusedEdit, scaledDown, unchecked }: PlayStatus): string[] {
  return [
    ...(failure ? [`It ended by itself. ${failure.message}`] : []),
    ...(refusedEdit ? [`An edit is not fully in effect. ${refusedEdit.message}`] : []),
    ...(scaledDown ? [scaledDown.text] : []),
    // The verdict has them too, but no space for them.
    ...unchecked,
  ];
}
