import { shapeOf } from '../../program/model/ledger.ts';
import type { Message } from './messages.ts';
import type { PublishPattern } from './verdict.ts';

/**
 * Jetlab counts a subject among those that a program alternates between only if the program has switched to it from
 * another subject at least this many times. This excludes subjects that are used only at startup, which a later fault
 * cannot hit.
 */
const MIN_TURNS = 3;
/**
 * Jetlab counts a subject among those that a program alternates between only if it carries at least this share of the
 * program's messages. On a rarer subject, a fault would wait too long for a message to hit.
 */
const MIN_SHARE = 1 / 8;

/**
 * Finds the subject patterns that a program alternates between, as when it publishes an email and a text message for
 * each order. Each pattern needs its own test: the program uses different code for each, but a fault on "the next
 * publish" would always hit the first pattern.
 */
export function alternatingOf(messages: readonly Message[]): PublishPattern[] {
  const single = messages.filter(({ first }) => first.batch === null);
  return [...Map.groupBy(single, ({ first }) => first.program)].flatMap(([program, own]) => {
    const outlets = own.map(({ stream, first }) => ({
      program,
      stream,
      subject: shapeOf(first.subject),
      asksForAck: first.reply !== null,
    }));
    const turns = outlets.filter(({ subject }, i) => subject !== outlets[i - 1]?.subject);
    const all = Map.groupBy(outlets, ({ subject }) => subject);
    return [...Map.groupBy(turns, ({ subject }) => subject)].flatMap(([subject, same]) =>
      same.length >= MIN_TURNS && (all.get(subject)?.length ?? 0) >= MIN_SHARE * own.length ? same.slice(0, 1) : [],
    );
  });
}
