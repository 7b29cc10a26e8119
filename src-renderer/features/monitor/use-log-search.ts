import { useDeferredValue, useMemo, useState } from 'react';
import type { LogLine } from '#broker/cluster/lab/model/node.ts';
import { filterLog, type FilteredLog, type LogFilter } from './log-view.ts';

interface LogSearch extends FilteredLog {
  filter: LogFilter;
  setFilter: (filter: LogFilter) => void;
  /** The 0-based index of the current match among all matches. `line` is its index in `lines`. */
  match: number | null;
  line: number | null;
  step: (by: 1 | -1) => void;
}

const NONE: LogFilter = { levels: 'all', search: '', onlyMatches: false, showNoise: false };

/** Filters and searches log lines, and tracks the current match. `onStep` is called before each jump to a match. */
export function useLogSearch(lines: readonly LogLine[], onStep: () => void): LogSearch {
  const [filter, set] = useState<LogFilter>(NONE);
  const [match, setMatch] = useState<number | null>(null);
  const wanted = useDeferredValue(filter);
  const found = useMemo(() => filterLog(lines, wanted), [lines, wanted]);
  const count = found.matches.length;
  const at = match === null || count === 0 ? null : Math.min(match, count - 1);
  return {
    ...found,
    filter,
    setFilter(next) {
      if (next.search !== filter.search) setMatch(null);
      set(next);
    },
    match: at,
    line: at === null ? null : (found.matches[at] ?? null),
    step(by) {
      if (count === 0) return;
      onStep();
      // The first jump goes to the newest match, because the user is looking at the end of the log.
      setMatch(at === null ? count - 1 : (at + by + count) % count);
    },
  };
}
