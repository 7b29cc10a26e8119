import type { LogLevel, LogLine } from '#broker/cluster/lab/model/node.ts';

/** The minimum level of the shown lines. */
export type LevelFilter = 'all' | 'warnings' | 'errors';

const RANK: Record<LogLevel, number> = { TRC: 0, DBG: 0, INF: 1, WRN: 2, ERR: 3, FTL: 4 };
const MIN_LEVEL: Record<LevelFilter, number> = { all: 0, warnings: 2, errors: 3 };

export interface LogFilter {
  levels: LevelFilter;
  search: string;
  /** Whether lines without a match are hidden. If not, all lines are shown and the matches are highlighted. */
  onlyMatches: boolean;
  /** Whether to show the lines that Jetlab itself causes. See `isNoise`. */
  showNoise: boolean;
}

export interface FilteredLog {
  lines: LogLine[];
  /** The indexes in `lines` of the lines that match the search. */
  matches: number[];
  /** The number of lines that are hidden because Jetlab itself caused them. */
  hiddenNoise: number;
}

/**
 * Whether a log line is a harmless one that Jetlab itself causes. There are two kinds.
 * Route errors for port 1: every node advertises that unused port for routes, which forces the other nodes to connect
 * through Jetlab's proxies. They still try port 1 once, and log an error.
 * Failed health checks: a node that is not current logs a warning for each of Jetlab's /healthz requests.
 */
export function isNoise(line: LogLine): boolean {
  if (line.text.startsWith('Healthcheck failed')) return true;
  return /route/i.test(line.text) && /\b127\.0\.0\.1:1\b/.test(line.text);
}

export function filterLog(lines: readonly LogLine[], filter: LogFilter): FilteredLog {
  const min = MIN_LEVEL[filter.levels];
  const wanted = filter.search.toLowerCase();
  const kept: LogLine[] = [];
  const matches: number[] = [];
  let hiddenNoise = 0;
  for (const line of lines) {
    if (RANK[line.level] < min) continue;
    if (!filter.showNoise && isNoise(line)) {
      hiddenNoise += 1;
      continue;
    }
    const isMatch = wanted !== '' && line.text.toLowerCase().includes(wanted);
    if (filter.onlyMatches && wanted !== '' && !isMatch) continue;
    if (isMatch) matches.push(kept.length);
    kept.push(line);
  }
  return { lines: kept, matches, hiddenNoise };
}

/** A part of a line; `isMatch` if it matches the search. */
export interface TextPart {
  text: string;
  isMatch: boolean;
}

/** Splits the text into the parts that match the search and the parts between them, ignoring case. */
export function markMatches(text: string, search: string): TextPart[] {
  if (search === '') return [{ text, isMatch: false }];
  const lower = text.toLowerCase();
  const wanted = search.toLowerCase();
  const parts: TextPart[] = [];
  let from = 0;
  for (let at = lower.indexOf(wanted); at >= 0; at = lower.indexOf(wanted, from)) {
    if (at > from) parts.push({ text: text.slice(from, at), isMatch: false });
    parts.push({ text: text.slice(at, at + search.length), isMatch: true });
    from = at + search.length;
  }
  if (from < text.length || parts.length === 0) parts.push({ text: text.slice(from), isMatch: false });
  return parts;
}

/** Merges the log lines of several nodes by time. The lines of each node keep the order in which they were written. */
export function mergeLog(lines: readonly LogLine[]): LogLine[] {
  return lines.toSorted((a, b) => (a.node === b.node ? a.seq - b.seq : a.at - b.at));
}

/** Lines as text, for the clipboard and for a file. Times in UTC, as the servers write them. */
export function logAsText(lines: readonly LogLine[]): string {
  return lines.map((l) => `${new Date(l.at).toISOString()} ${l.node} [${l.level}] ${l.text}`).join('\n');
}

/** Returns a file name such as "jetlab-n1-n2-2026-11-21T14-32-07.log". */
export function logFileName(nodes: readonly string[], now: number): string {
  return `jetlab-${nodes.join('-')}-${new Date(now).toISOString().slice(0, 19).replaceAll(':', '-')}.log`;
}
