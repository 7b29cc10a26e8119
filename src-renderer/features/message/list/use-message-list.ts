import { useCallback, useEffect, useEffectEvent, useMemo, useRef, useState } from 'react';
import { JetlabError, type ErrorData } from '#basics/errors/errors.ts';
import { toErrorData } from '#basics/errors/to-error-data.ts';
import type { MessageRow, ReadFrom, StreamFacts } from '#features/message/model/message.ts';
import { useHost } from '#renderer/host/index.ts';
import { forget, rowAt } from './known-messages.ts';
import { heightOf, linesBack, linesFrom, marksOf, type Source } from './list-items.ts';
import { countAbove, nothingLoaded, stillValid, withPage } from './loaded-messages.ts';
import { planRead } from './plan-read.ts';
import {
  around,
  atEnd,
  atStart,
  clamped,
  placeItems,
  revealed,
  scrolled,
  type Anchor,
  type Order,
} from './view-window.ts';

const PAGE = 200;
const FOLLOW_MS = 250;
const FOLLOW_PAGE = 500;
const RETRY_MS = 2_000;

export interface MessageList {
  source: Source;
  anchor: Anchor;
  order: Order;
  /** The server that served the last read. */
  readFrom: ReadFrom | null;
  error: ErrorData | null;
  isFollowing: boolean;
  /** How many messages lie above the view in newest-first order; `null` if they are not loaded and cannot be counted. */
  newer: number | null;
  setHeight: (height: number) => void;
  scrollBy: (px: number) => void;
  /** Scrolls so that a sequence is in the upper third of the view. */
  jump: (seq: number) => void;
  toFirst: () => void;
  toLast: () => void;
  reveal: (seq: number) => void;
  setOrder: (order: Order) => void;
  follow: (isOn: boolean) => void;
  forget: (seq: number) => void;
  rowOf: (seq: number) => MessageRow | undefined;
  /** Returns the sequence of the next loaded message up or down the screen, or `seq` if there is none. */
  neighbour: (seq: number | null, step: number) => number | null;
  retry: () => void;
}

/**
 * Manages the message list of a stream: its scroll position and the loaded messages. The stream's bounds and the
 * consumers' positions come from `facts`, which the host updates each second. When lines in view are not loaded yet,
 * the hook requests them with `message.page`.
 */
export function useMessageList(options: {
  facts: StreamFacts;
  filter: string | null;
  columns: readonly string[];
  withPreview: boolean;
  /** The sequence to start at; `null` starts at the newest message. */
  startAt: number | null;
}): MessageList {
  const { facts, filter, columns, withPreview } = options;
  const host = useHost();
  const columnKey = JSON.stringify(columns);
  // Loaded pages are valid only for one filter and one set of columns, so they are discarded when either changes. The
  // scroll position stays.
  const scope = JSON.stringify([filter, columnKey, withPreview]);
  const [loaded, setLoaded] = useState(() => nothingLoaded(scope, facts));
  const present = stillValid(loaded, scope, facts);
  if (present !== loaded) setLoaded(present);
  const { known, fresh, removed } = present;
  const [order, setOrderState] = useState<Order>('newest');
  const [anchor, setAnchor] = useState<Anchor>(() => ({
    seq: options.startAt ?? facts.last_seq,
    key: null,
    hidden: 0,
  }));
  const [height, setHeight] = useState(600);
  const [isFollowing, setFollowing] = useState(false);
  const [readFrom, setReadFrom] = useState<ReadFrom | null>(null);
  const [error, setError] = useState<ErrorData | null>(null);
  const [attempt, setAttempt] = useState(0);
  const inFlight = useRef(new Set<string>());

  const lastKnown = known.at(-1)?.to ?? 0;
  const last = Math.max(facts.last_seq, lastKnown);
  const first = facts.messages === 0 && lastKnown <= facts.last_seq ? last + 1 : Math.max(1, facts.first_seq);
  const marks = useMemo(() => marksOf(facts.positions), [facts.positions]);
  const source = useMemo<Source>(
    () => ({ known, marks, first, last, isFiltered: filter !== null }),
    [known, marks, first, last, filter],
  );
  const standing = useMemo(() => within(source, order, anchor, height), [source, order, anchor, height]);

  const read = useCallback(
    async (seq: number, towards: 'newer' | 'older', limit = PAGE) => {
      const key = `${seq} ${towards} ${scope} ${removed}`;
      if (inFlight.current.has(key)) return null;
      inFlight.current.add(key);
      try {
        const wanted = JSON.parse(columnKey) as string[];
        const page = await host.call('message.page', {
          stream: facts.stream,
          seq,
          towards,
          filter,
          limit,
          columns: wanted,
          withPreview,
        });
        setLoaded((old) => withPage(old, { scope, removed }, page, seq));
        setReadFrom(page.readFrom);
        setError(null);
        return page;
      } catch (thrown) {
        setError(thrown instanceof JetlabError ? thrown.toData() : toErrorData(thrown, 'message.page'));
        return null;
      } finally {
        inFlight.current.delete(key);
      }
    },
    [host, facts.stream, filter, columnKey, withPreview, scope, removed],
  );

  // Loads the missing messages in view. Retries a little later after a failure, because an election may be running.
  useEffect(() => {
    if (facts.messages === 0 && last < first) return undefined;
    const plan = planRead({ ...source, known: fresh }, order, standing, height, PAGE);
    if (plan === null) return undefined;
    const timer = setTimeout(() => void read(plan.seq, plan.towards), error === null ? 0 : RETRY_MS);
    return () => clearTimeout(timer);
  }, [source, fresh, order, standing, height, read, error, attempt, facts.messages, first, last]);

  // Reads the newest messages. If the view is far behind, this skips the messages in between, which are read when the
  // user scrolls there.
  const readNewest = useEffectEvent(() => read(last + 1, 'newer', FOLLOW_PAGE));
  useEffect(() => {
    if (!isFollowing) return undefined;
    let isOver = false;
    let timer: ReturnType<typeof setTimeout>;
    const tick = async () => {
      const page = await readNewest();
      if (isOver) return;
      if (page !== null && page.rows.length > 0) setAnchor(END);
      timer = setTimeout(() => void tick(), page?.rows.length === FOLLOW_PAGE ? 0 : FOLLOW_MS);
    };
    void tick();
    return () => {
      isOver = true;
      clearTimeout(timer);
    };
  }, [isFollowing]);

  // Stops following new messages, and freezes the view at its current position.
  const hold = () => {
    if (isFollowing) setAnchor(standing);
    setFollowing(false);
  };
  const move = (to: Anchor) => {
    hold();
    setAnchor(to);
  };
  const isAtNewest = standing.seq >= last && standing.hidden === 0;
  return {
    source,
    order,
    anchor: standing,
    readFrom,
    error,
    isFollowing,
    newer: isAtNewest || order === 'oldest' ? 0 : countAbove(present, facts, filter !== null, standing.seq),
    setHeight,
    scrollBy(px) {
      setFollowing(false);
      // Use an updater function, so that several wheel events before the next render add up.
      setAnchor((old) => scrolled(source, order, within(source, order, old, height), px, height));
    },
    jump: (seq) => move(around(source, order, seq, height)),
    toFirst: () => move(order === 'newest' ? atEnd(source, order, height) : atStart(source, order)),
    toLast: () => move(order === 'newest' ? atStart(source, order) : atEnd(source, order, height)),
    reveal(seq) {
      hold();
      const to = revealed(source, order, standing, seq, height);
      if (to !== null) setAnchor(to);
    },
    setOrder(next) {
      hold();
      setOrderState(next);
      setAnchor(around(source, next, standing.seq, height));
    },
    follow(isOn) {
      if (!isOn) return hold();
      setAnchor(END);
      setFollowing(true);
    },
    forget: (seq) => setLoaded((old) => ({ ...old, known: forget(old.known, seq), fresh: forget(old.fresh, seq) })),
    rowOf: (seq) => rowAt(known, seq),
    neighbour(seq, step) {
      const lines =
        seq === null
          ? placeItems(source, order, standing, height).map(({ item }) => item)
          : (order === 'newest') === step > 0
            ? linesBack(source, seq - 1)
            : linesFrom(source, seq + 1);
      let left = Math.abs(step);
      let found = seq;
      let examined = 0;
      for (const item of lines) {
        if (++examined > 2_000) break;
        if (item.kind === 'mark' || item.kind === 'gap') continue;
        if (item.kind === 'unknown' && filter !== null) continue;
        found = item.from;
        left -= 1;
        if (left <= 0 || seq === null) break;
      }
      return found;
    },
    retry: () => {
      setError(null);
      setAttempt((count) => count + 1);
    },
  };
}

/** A scroll position beyond the last sequence. It means "at the newest message", in either sort order. */
const END: Anchor = { seq: Number.MAX_SAFE_INTEGER, key: null, hidden: 0 };

/** Clamps a scroll position to the stream's current sequences. */
function within(source: Source, order: Order, anchor: Anchor, height: number): Anchor {
  if (anchor.seq > source.last) return order === 'newest' ? atStart(source, order) : atEnd(source, order, height);
  if (anchor.seq < source.first) return order === 'newest' ? atEnd(source, order, height) : atStart(source, order);
  if (anchor.hidden === 0) return clamped(source, order, anchor, height);
  // The top line may have been replaced by a shorter one, so make sure that it is not hidden completely.
  const [top] = placeItems(source, order, { ...anchor, hidden: 0 }, 1).filter((placed) => placed.top >= 0);
  const isHidden = top !== undefined && heightOf(top.item) <= anchor.hidden;
  return clamped(source, order, isHidden ? { ...anchor, hidden: 0 } : anchor, height);
}
