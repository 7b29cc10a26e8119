import { formatCountOf } from '#basics/text/count.ts';
import type { Debugged } from '#broker/observe/program/model/debug.ts';

/** What the debug mode does for a program now, in a sentence or two. */
export function describeDebugged({ mode, silentSince, keptAlive, obstacle }: Debugged): string {
  const keeps = `Jetlab keeps ${formatCountOf(keptAlive, 'delivery', 'deliveries')} alive.`;
  if (obstacle !== null) return `The mode has no effect now. ${obstacle}`;
  if (silentSince !== null) return `It does not answer. ${keeps}`;
  if (keptAlive > 0) return keeps;
  return `Jetlab keeps its deliveries alive ${mode === 'while-silent' ? 'while it does not answer' : 'until it answers them'}.`;
}
