import type { ErrorData } from '#basics/errors/errors.ts';
import type { Login } from '#broker/cluster/login/index.ts';
import type { Server } from '#platform/nats/dial.ts';
import type { Pace } from '#platform/nats/pinned-connection.ts';
import type { SearchHit, SearchQuery } from '../../model/message.ts';
import type { Range } from '../range/require-whole.ts';

/** What a search thread needs in order to open its own connections. */
export interface SearchAccess {
  /** The servers to connect to, in order of preference. */
  servers: readonly Server[];
  login: Login;
  pace: Pace;
}

/** What is left to search of one stream. Messages after `to` came after the start, and are ignored. */
export interface SearchRange extends Range {
  allowDirect: boolean;
  /** Where the search began, and how many messages it has checked before `from`. */
  begun: { from: number; scanned: number };
}

/** The input that a search thread gets when it starts. */
export interface SearchTask extends SearchAccess {
  query: SearchQuery;
  ranges: readonly SearchRange[];
  /** A search of all streams also looks at subjects, and goes on after a stream has failed. */
  isEverywhere: boolean;
  /** The maximum number of matches to return as rows. Further matches are only counted. */
  maxRows: number;
}

/** What was checked of the first range since the last report. */
export interface Progress {
  scanned: number;
  found: number;
  unjudged: number;
  nextSeq: number;
  rows: SearchHit[];
}

/** A message from a search thread to the host. `next` and `skipped` end the first range. */
export type SearchEvent =
  | ({ at: 'progress' } & Progress)
  | { at: 'next'; isCounted: boolean }
  | { at: 'skipped'; error: ErrorData }
  | { at: 'ended' }
  | { at: 'failed'; error: ErrorData };
