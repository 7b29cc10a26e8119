import { Emitter } from '#basics/emitter.ts';

/**
 * This module queues announcements for screen readers. It makes at most one per second, and combines the sentences that
 * are waiting. The `LiveAnnouncer` component shows `current()` in the page's single live region.
 */
const SPACING_MS = 1_000;
const MAX_IN_ONE = 4;

let spoken = '';
let waiting: string[] = [];
let timer: ReturnType<typeof setTimeout> | undefined;
let lastAt = Number.NEGATIVE_INFINITY;
const listeners = new Emitter();

/**
 * Queues a sentence for screen readers. If the last announcement was less than a second ago, the sentence waits and is
 * combined with others that arrive meanwhile.
 */
export function announce(sentence: string): void {
  if (waiting.at(-1) !== sentence) waiting.push(sentence);
  timer ??= setTimeout(speak, Math.max(0, lastAt + SPACING_MS - Date.now()));
}

/** The current text of the live region. */
export function current(): string {
  return spoken;
}

export function subscribe(listener: () => void): () => void {
  return listeners.on(listener);
}

/** Joins the newest `MAX_IN_ONE` sentences into one announcement. Older ones are only counted: "3 more changes." */
export function summed(sentences: readonly string[]): string {
  const shown = sentences.slice(-MAX_IN_ONE);
  const left = sentences.length - shown.length;
  return (left > 0 ? [`${left} more changes.`, ...shown] : shown).join(' ');
}

function speak(): void {
  timer = undefined;
  lastAt = Date.now();
  spoken = summed(waiting);
  waiting = [];
  listeners.emit();
}
