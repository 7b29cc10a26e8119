import type { ErrorData } from '#basics/errors/errors.ts';
import type { Login } from '#broker/cluster/login/index.ts';
import type { Server } from '#platform/nats/dial.ts';
import type { Pace } from '#platform/nats/pinned-connection.ts';
import type { MessageRow, SearchQuery } from '../../model/message.ts';

/** What a search thread needs in order to open its own connections. */
export type SearchAccess = Pick<SearchTask, 'servers' | 'login' | 'pace'>;

/** The input that a search thread gets when it starts. */
export interface SearchTask {
  /** The servers to connect to, in order of preference. */
  servers: readonly Server[];
  login: Login;
  pace: Pace;
  stream: string;
  query: SearchQuery;
  from: number;
  /** Where the search began, and how many messages it has checked before `from`. They differ if it is continued. */
  begun: { from: number; scanned: number };
  /** The last sequence to search. Newer messages are ignored. */
  to: number;
  /**
   * The fraction of sequences that have a stored message, and are not deleted. The search uses it to decide how many
   * sequences to read at a time.
   */
  density: number;
  /** The maximum number of matches to return as rows. Further matches are only counted. */
  maxRows: number;
  allowDirect: boolean;
}

/** A message from a search thread to the host: its progress a few times per second, and finally its outcome. */
export type SearchEvent =
  | { at: 'progress'; scanned: number; found: number; unjudged: number; nextSeq: number; rows: MessageRow[] }
  | { at: 'done' }
  | { at: 'failed'; error: ErrorData };
