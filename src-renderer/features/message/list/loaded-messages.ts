import type { MessagePage, StreamFacts } from '#features/message/model/message.ts';
import { removedOf } from '../use-missing.ts';
import { learn, NOTHING, rangeAt, rowIndex, type Known } from './known-messages.ts';

/** The messages that a list has read, and the state of the stream for which they are true. */
export interface Loaded {
  /** The filter and the columns. */
  scope: string;
  removed: number;
  lastSeq: number;
  /** What the list shows. An outdated row stays until its page is read again, so that the list does not flicker. */
  known: Known;
  /** What was read since a message last left the stream. */
  fresh: Known;
}

export function nothingLoaded(scope: string, facts: StreamFacts): Loaded {
  return { scope, removed: removedOf(facts), lastSeq: facts.last_seq, known: NOTHING, fresh: NOTHING };
}

/** Drops what the stream's present state outdates. After a restore, a sequence can name another message. */
export function stillValid(loaded: Loaded, scope: string, facts: StreamFacts): Loaded {
  const [removed, lastSeq] = [removedOf(facts), facts.last_seq];
  if (scope !== loaded.scope || lastSeq < loaded.lastSeq) return nothingLoaded(scope, facts);
  if (removed !== loaded.removed) return { ...loaded, removed, lastSeq, fresh: NOTHING };
  return lastSeq === loaded.lastSeq ? loaded : { ...loaded, lastSeq };
}

/** @param asked the state in which the page was asked for */
export function withPage(
  loaded: Loaded,
  asked: Pick<Loaded, 'scope' | 'removed'>,
  page: MessagePage,
  near: number,
): Loaded {
  if (asked.scope !== loaded.scope) return loaded;
  const isFresh = asked.removed === loaded.removed;
  // A late page must not replace a newer one.
  if (!isFresh && loaded.fresh.length > 0) return loaded;
  return {
    ...loaded,
    known: learn(loaded.known, page, near),
    fresh: isFresh ? learn(loaded.fresh, page, near) : NOTHING,
  };
}

/** How many messages of the list are newer than this sequence; `null` if that is unknown. */
export function countAbove({ fresh }: Loaded, facts: StreamFacts, isFiltered: boolean, seq: number): number | null {
  if (seq >= facts.last_seq) return 0;
  const range = rangeAt(fresh, seq + 1);
  if (range !== undefined && range.to >= facts.last_seq) return range.rows.length - rowIndex(range.rows, seq + 1);
  return isFiltered || facts.deleted > 0 ? null : facts.last_seq - seq;
}
