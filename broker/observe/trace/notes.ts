import { formatFew } from '#basics/text/count.ts';
import { formatClock } from '#basics/text/elapsed.ts';
import type { Span } from './model/trace.ts';
import type { Snapshot } from './snapshot.ts';

/** What a message causes follows within this time, as far as a hole in the log matters. */
const AFTER_MS = 1_000;

/** Says where the log has holes at the time of a trace, or no longer reaches. */
export function notesOf(spans: readonly Span[], { log, skipped, now }: Snapshot): string[] {
  const from = spans[0]?.at ?? now;
  const to = spans.reduce((last, { endedAt }) => Math.max(last, endedAt ?? now), from) + AFTER_MS;
  const notes: string[] = [];
  if (from < log.since) notes.push(`The log began at ${formatClock(log.since)}, after this message.`);
  else if (spans[0]?.call === null)
    notes.push(
      'The first message did not pass a link, or the log has dropped it. What Jetlab sends itself passes no link.',
    );

  const full = [...log.programs].filter(({ messages }) => messages.droppedUntil >= from);
  if (full.length > 0) {
    const until = Math.max(...full.map(({ messages }) => messages.droppedUntil));
    notes.push(
      `The log is full, and has dropped calls of ${formatFew(full.map(({ name }) => name))} up to ${formatClock(until)}.`,
    );
  }
  const fast = skipped.filter(({ at, endedAt, rare }) => at <= to && (endedAt ?? at) >= from && rare === null);
  if (fast.length > 0)
    notes.push(
      `Messages of ${formatFew([...new Set(fast.map(({ client }) => client.label))])} came too fast to be recorded at this time.`,
    );
  if (log.unreadable.some((time) => time.from <= to && time.to >= from))
    notes.push('A connection that Jetlab cannot read was open at this time, such as one with TLS or MQTT.');
  return notes;
}
