import type { ReactNode } from 'react';
import { formatCount } from '#basics/text/count.ts';

/** A consumer's position in its stream, in sequences. */
export interface Mark {
  name: string;
  floor: number;
  delivered: number;
  /** Whether the consumer uses acks. Without acks, only its last delivery is known. */
  acks: boolean;
  /** Shown instead of `name`, for example a link to the consumer. */
  link?: ReactNode;
}

/** A consumer's ack floor and last delivery as fractions from 0 (the stream's start) to 1 (its last sequence). */
export interface Position {
  name: string;
  floor: number;
  delivered: number;
  text: string;
  link: ReactNode;
}

/** Converts each consumer's sequences to fractions of its stream's range, which runs from `first` to `last`. */
export function positionsOf(first: number, last: number, marks: readonly Mark[]): Position[] {
  const span = last - first + 1;
  const share = (sequence: number) =>
    last === 0 ? 0 : span <= 0 ? 1 : Math.min(1, Math.max(0, (sequence - first + 1) / span));
  return marks.map((mark) => ({
    name: mark.name,
    floor: mark.acks ? share(mark.floor) : 0,
    delivered: share(mark.delivered),
    link: mark.link,
    text: mark.acks
      ? `${mark.name}: acked to ${formatCount(mark.floor)}, delivered to ${formatCount(mark.delivered)} of ${formatCount(last)}`
      : `${mark.name}: delivered to ${formatCount(mark.delivered)} of ${formatCount(last)}`,
  }));
}
