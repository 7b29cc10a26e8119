import { formatUptime } from '#basics/text/elapsed.ts';
import type { TimelineEvent } from '#features/event/model/event.ts';
import { stopsAll } from '../model/cause-tables.ts';
import type { Recorder } from './recorder.ts';

/** How far a gap's start can be from the recorded end of a standstill, which a poll finds up to a second late. */
const ADJACENT_MS = 1_500;

type Words = Pick<TimelineEvent, 'title' | 'text'>;

/**
 * Adds to the title and text of a gap in acks that it began at the end of a standstill or sleep, if it did. The
 * length of such a gap is only the part that Jetlab has seen.
 */
export function withStandstill(recorder: Recorder, startedAt: number, { title, text }: Words): Words {
  const before = recorder.findRecent(
    (event) => stopsAll(event) && Math.abs(startedAt - (event.endedAt ?? 0)) <= ADJACENT_MS,
  );
  if (!before?.endedAt) return { title, text };
  const length = formatUptime(before.endedAt - before.at);
  return {
    title: `${title} after a standstill of ${length}`,
    text: `${text} Just before, Jetlab stood still for ${length}.`,
  };
}
