import type { ElementId } from '#features/design/model/system/system.ts';
import type { Line } from '#features/design/model/wiring/offer.ts';
import type { BalanceRow, Through } from '#features/play/model/balance.ts';

/** Whether this many waiting messages should be marked as a backlog. A few are always in transit. */
export function isBacklog(waiting: number | null): boolean {
  return waiting !== null && waiting > 20;
}

/**
 * Returns the canvas lines at which the messages of a row of the balance table end. Those are the lines into the row's
 * readers, or into its stream if it has no reader.
 */
export function linesOfRow(row: BalanceRow): Line[] {
  const { through } = row;
  const subjects = row.planned.map((subject): ElementId => `subject ${subject}`);
  const readers = row.readers.map((name): ElementId => `service ${name}`);
  const between = (starts: ElementId[], ends: ElementId[]): Line[] =>
    starts.flatMap((from) => ends.map((to) => ({ from, to })));
  if (through.kind === 'core') return between(subjects, readers);
  if (readers.length === 0) return between(subjects, [`stream ${through.stream}`]);
  const start: ElementId =
    through.kind === 'bucket' ? `stream ${through.stream}` : `consumer ${through.stream}/${through.consumer}`;
  return between([start], readers);
}

/**
 * Whether a row of the balance table involves one of these design elements as its subject, stream, consumer or reader.
 */
export function isRowOf(row: BalanceRow, elements: ReadonlySet<ElementId>): boolean {
  const { planned, through } = row;
  return (
    planned.some((subject) => elements.has(`subject ${subject}`)) ||
    (through.kind !== 'core' && elements.has(`stream ${through.stream}`)) ||
    linesOfRow(row).some(({ from, to }) => elements.has(from) || elements.has(to))
  );
}

/**
 * Returns the label for how the messages of a balance row travel: "core NATS", "queue" plus the name of the queue
 * group, or the name of the stream or bucket.
 */
export function throughText(through: Through): string {
  if (through.kind === 'core') return through.queue === null ? 'core NATS' : `queue ${through.queue}`;
  return through.kind === 'bucket' ? through.stream.replace(/^(?:KV|OBJ)_/, '') : through.stream;
}
