import type { ConsumerPosition, MessageRow } from '#features/message/model/message.ts';
import { rangeAt, rowIndex, type Known, type KnownRange } from './known-messages.ts';

/** One line of the list. */
export type ListItem =
  | { kind: 'message'; from: number; to: number; row: MessageRow }
  /**
   * A range of deleted sequences. Gaps are not shown while a subject filter is set, because a missing sequence may then
   * just be a message that does not match.
   */
  | { kind: 'gap'; from: number; to: number }
  /** One sequence that is not loaded yet. */
  | { kind: 'unknown'; from: number; to: number }
  | { kind: 'mark'; from: number; to: number; mark: Mark };

/** A marker line in the message list for a consumer's position, which is after sequence `seq`. */
export interface Mark {
  seq: number;
  consumer: string;
  at: 'delivered' | 'acked' | 'both';
  ackPending: number;
}

/** The data for the lines of the list. */
export interface Source {
  known: Known;
  marks: readonly Mark[];
  first: number;
  last: number;
  isFiltered: boolean;
}

export const MESSAGE_PX = 25;
export const MARK_PX = 22;

export function heightOf(item: ListItem): number {
  return item.kind === 'message' || item.kind === 'unknown' ? MESSAGE_PX : MARK_PX;
}

export function keyOf(item: ListItem): string {
  return item.kind === 'mark' ? `mark ${item.mark.consumer} ${item.mark.at}` : `${item.kind} ${item.from}`;
}

/**
 * Returns the marker lines for the consumers' ack floors and last deliveries, by sequence. A consumer that has acked
 * everything delivered gets one line instead of two.
 */
export function marksOf(positions: readonly ConsumerPosition[]): Mark[] {
  return positions
    .flatMap(({ consumer, delivered, ackFloor, ackPending }): Mark[] => {
      if (delivered === ackFloor) return [{ seq: delivered, consumer, at: 'both', ackPending }];
      return [
        { seq: ackFloor, consumer, at: 'acked', ackPending },
        { seq: delivered, consumer, at: 'delivered', ackPending },
      ];
    })
    .filter((mark) => mark.seq > 0)
    .toSorted((a, b) => a.seq - b.seq || a.consumer.localeCompare(b.consumer));
}

/**
 * Yields the list's lines from a sequence to the end of the stream. Each message is followed by the markers of the
 * consumers at that sequence.
 */
export function* linesFrom(source: Source, seq: number): Generator<ListItem> {
  let at = Math.max(seq, source.first);
  while (at <= source.last) {
    const line = lineAt(source, at);
    if (line.kind !== 'gap' || !source.isFiltered) yield line;
    for (const mark of marksAt(source, line.from, line.to)) yield { kind: 'mark', from: mark.seq, to: mark.seq, mark };
    at = line.to + 1;
  }
}

/** Like `linesFrom`, but backwards: from a sequence to the start of the stream. */
export function* linesBack(source: Source, seq: number): Generator<ListItem> {
  let at = Math.min(seq, source.last);
  while (at >= source.first && at > 0) {
    const line = lineAt(source, at);
    for (const mark of marksAt(source, line.from, line.to).toReversed()) {
      yield { kind: 'mark', from: mark.seq, to: mark.seq, mark };
    }
    if (line.kind !== 'gap' || !source.isFiltered) yield line;
    at = line.from - 1;
  }
}

/**
 * Returns the list's line for a sequence. A line for deleted messages stops at the end of the stream, at the end of the
 * loaded range, or at the next consumer marker.
 */
function lineAt(source: Source, seq: number): ListItem {
  const range = rangeAt(source.known, seq);
  if (range === undefined) return { kind: 'unknown', from: seq, to: seq };
  const index = rowIndex(range.rows, seq);
  const row = range.rows[index];
  if (row?.seq === seq) return { kind: 'message', from: seq, to: seq, row };
  return gapAround(source, range, index, seq);
}

function gapAround(source: Source, range: KnownRange, index: number, seq: number): ListItem {
  let from = Math.max(range.from, source.first, (range.rows[index - 1]?.seq ?? 0) + 1);
  let to = Math.min(range.to, source.last, (range.rows[index]?.seq ?? Infinity) - 1);
  for (const mark of marksAt(source, from, to - 1)) {
    if (mark.seq < seq) from = mark.seq + 1;
    else {
      to = mark.seq;
      break;
    }
  }
  return { kind: 'gap', from, to };
}

function marksAt({ marks }: Source, from: number, to: number): Mark[] {
  if (marks.length === 0 || to < from) return [];
  return marks.filter((mark) => from <= mark.seq && mark.seq <= to);
}
