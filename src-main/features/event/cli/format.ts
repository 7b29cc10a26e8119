import { formatClockMs, formatLength } from '#basics/text/elapsed.ts';
import type { Style } from '#cli/format/style.ts';
import type { TimelineEvent } from '../model/event.ts';

/** An event on one line: time, lane and text. For a span that has ended, also its length. */
export function eventLine(event: TimelineEvent, style: Style): string {
  const paint = { info: (text: string) => text, late: style.late, down: style.bad }[event.severity];
  // Show no length if it is 0. That happens to a span whose host was killed before it recorded any later time.
  const lengthMs = (event.endedAt ?? event.at) - event.at;
  const length = lengthMs === 0 ? '' : style.faint(`  ${formatLength(lengthMs)}`);
  const cause = event.causeId === null ? '' : style.faint(`  caused by #${event.causeId}`);
  const id = style.faint(`#${event.id}`.padStart(6));
  return `${formatClockMs(event.at)}  ${id}  ${event.lane.padEnd(10)}  ${paint(event.title)}  ${event.text}${length}${cause}`;
}
