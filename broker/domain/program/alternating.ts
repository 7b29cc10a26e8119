import { isKeyWrite, shapeOf } from './ledger.ts';
import type { Message } from './messages.ts';
import type { Outlet } from './verdict.ts';

/** How often a program must turn to a subject. One that it uses only at its start does not come again for a fault. */
const MIN_TURNS = 3;
/** The least share of a program's messages. A fault would wait too long for a rarer subject. */
const MIN_SHARE = 1 / 8;

/**
 * Finds the kinds of subject that a program keeps publishing on in turn, such as the mail and the text message for each
 * order. Each has its own code, and a fault that hits the next publish always hits the first of them.
 */
export function alternatingOf(messages: readonly Message[]): Outlet[] {
  const acked = messages.filter(({ first }) => first.reply !== null && first.batch === null && !isKeyWrite(first));
  return [...Map.groupBy(acked, ({ first }) => first.program)].flatMap(([program, own]) => {
    const outlets = own.map(({ stream, first }) => ({ program, stream, subject: shapeOf(first.subject) }));
    const turns = outlets.filter(({ subject }, i) => subject !== outlets[i - 1]?.subject);
    const all = Map.groupBy(outlets, ({ subject }) => subject);
    return [...Map.groupBy(turns, ({ subject }) => subject)].flatMap(([subject, same]) =>
      same.length >= MIN_TURNS && (all.get(subject)?.length ?? 0) >= MIN_SHARE * own.length ? same.slice(0, 1) : [],
    );
  });
}
