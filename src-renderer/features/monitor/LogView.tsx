import { useDeferredValue, useMemo, useRef, useState, type ReactNode } from 'react';
import type { LogLine } from '#broker/cluster/lab/model/node.ts';
import { useFeedItems, type FeedItems } from '#renderer/host/index.ts';
import { useMoment } from '#renderer/state/moment.ts';
import { announce } from '#renderer/ui/announcer.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { copyText } from '#renderer/ui/copy-text.ts';
import { cx } from '#renderer/ui/cx.ts';
import { count, counted } from '#renderer/ui/figures.ts';
import { saveFile } from '#renderer/ui/save-file.ts';
import { toast } from '#renderer/ui/toasts.ts';
import { useFollow } from '#renderer/ui/use-follow.ts';
import { logAsText, logFileName, mergeLog } from './log-view.ts';
import { LogBar } from './LogBar.tsx';
import { LogList } from './LogList.tsx';
import styles from './LogView.module.css';
import { useLogSearch } from './use-log-search.ts';

/** The maximum number of lines in a view: enough for three nodes, for each of which the host keeps 5,000. */
const MAX_LINES = 15_000;

/**
 * Returns the log of one node, or the logs of several nodes merged by time. The result is deferred: when many lines
 * arrive, it lags behind so that the UI stays responsive.
 */
function useLog(nodes: readonly string[]): FeedItems<LogLine> {
  const { items, dropped } = useFeedItems('node.log', { nodes: [...nodes] }, MAX_LINES);
  const lines = useMemo(() => (nodes.length > 1 ? mergeLog(items) : items), [nodes.length, items]);
  const deferred = useDeferredValue(lines);
  return { items: deferred, dropped };
}

interface LogViewProps {
  /** The nodes whose logs are shown. Several logs are merged by time. */
  nodes: readonly string[];
  /** Whether to use the compact layout for the inspector, with a smaller toolbar and no export. */
  isNarrow?: boolean;
  /** Controls before the search, such as the choice of nodes. */
  children?: ReactNode;
}

/**
 * Shows the log of one or several nodes, live or up to a past moment. The user can search, filter by level, follow,
 * copy and export it.
 */
export function LogView({ nodes, isNarrow = false, children }: LogViewProps) {
  const scroll = useRef<HTMLDivElement>(null);
  const { isFollowing, follow, hold } = useFollow(scroll);
  const isPast = useMoment((state) => state.moment.at === 'past');
  const log = useLog(nodes);
  const held = useHeld(log.items, isFollowing);
  const search = useLogSearch(held.lines, hold);
  const copy = async () => {
    const done = await copyText(logAsText(search.lines));
    if (done) announce(`Copied ${counted(search.lines.length, 'line')}`);
    else toast({ tone: 'late', title: 'The clipboard is not available', text: 'Export the lines to a file instead.' });
  };
  return (
    <div className="fill-column">
      <div className={cx(styles.bar, isNarrow && styles.narrow)}>
        {children}
        <LogBar
          filter={search.filter}
          onFilter={search.setFilter}
          matches={search.matches.length}
          current={search.match}
          onStep={search.step}
          isNarrow={isNarrow}
        />
        {!isNarrow && (
          <span className="line end">
            <Button icon="copy" onPress={() => void copy()} isDisabled={search.lines.length === 0}>
              Copy
            </Button>
            <Button
              icon="download"
              isDisabled={search.lines.length === 0}
              onPress={() => void saveFile(logFileName(nodes, Date.now()), `${logAsText(search.lines)}\n`)}
            >
              Export
            </Button>
          </span>
        )}
      </div>
      <LogList
        ref={scroll}
        label={`Log of ${nodes.join(', ')}`}
        lines={search.lines}
        search={search.filter.search}
        current={search.line}
        isFollowing={isFollowing}
        withNode={nodes.length > 1}
      />
      <footer className={styles.foot}>
        <span>
          {search.lines.length === log.items.length
            ? counted(log.items.length, 'line')
            : `${count(search.lines.length)} of ${counted(log.items.length, 'line')}`}
        </span>
        {log.dropped > 0 && <span>{counted(log.dropped, 'older line')} not kept</span>}
        {(search.hiddenNoise > 0 || search.filter.showNoise) && (
          <button
            type="button"
            className={styles.link}
            title="Jetlab causes these lines with health checks. Nodes also advertise port 1, which refuses connections on purpose."
            onClick={() => search.setFilter({ ...search.filter, showNoise: !search.filter.showNoise })}
          >
            {search.filter.showNoise
              ? 'Hide lines caused by Jetlab'
              : `Show ${count(search.hiddenNoise)} caused by Jetlab`}
          </button>
        )}
        <span className="line end">
          {isPast ? (
            <span>Up to the moment shown</span>
          ) : isFollowing ? (
            <span className="text-ok fw-medium">Following</span>
          ) : (
            <Button size="sm" icon="chevron-down" onPress={follow}>
              {held.newer > 0 ? `Follow, ${counted(held.newer, 'new line')}` : 'Follow'}
            </Button>
          )}
        </span>
      </footer>
    </div>
  );
}

/**
 * Returns the log lines to show. While `isFollowing` is false, they stay frozen, and `newer` counts the lines that have
 * arrived since.
 */
function useHeld<T>(items: readonly T[], isFollowing: boolean): { lines: readonly T[]; newer: number } {
  const [held, setHeld] = useState<readonly T[] | null>(null);
  if (isFollowing && held !== null) setHeld(null);
  if (!isFollowing && held === null) setHeld(items);
  const lines = isFollowing ? items : (held ?? items);
  const last = lines.at(-1);
  const newer = useMemo(() => {
    if (last === undefined || lines === items) return 0;
    return items.length - 1 - items.lastIndexOf(last);
  }, [items, lines, last]);
  return { lines, newer };
}
