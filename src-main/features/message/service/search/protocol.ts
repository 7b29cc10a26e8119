import type { Login } from '#broker/login/index.ts';
import type { ErrorData } from '#domain/errors.ts';
import type { Server } from '#platform/nats/dial.ts';
import type { Pace } from '#platform/nats/pinned-connection.ts';
import type { MessageRow, SearchQuery } from '../../model/message.ts';

/** How a search thread connects. */
export type SearchAccess = Pick<SearchTask, 'servers' | 'login' | 'pace'>;

/** The start data of a search thread. */
export interface SearchTask {
  /** The servers, best first, and how to log in. */
  servers: readonly Server[];
  login: Login;
  pace: Pace;
  stream: string;
  query: SearchQuery;
  from: number;
  /** Last sequence of the search. It ignores newer messages. */
  to: number;
  /** The fraction of sequences that have a stored message. The search uses it to choose the size of its ranges. */
  density: number;
  /** The maximum number of matches to return as rows. Further matches are only counted. */
  maxRows: number;
  allowDirect: boolean;
}

/** The report of a search thread, a few times per second. */
export type SearchEvent =
  | { at: 'progress'; scanned: number; found: number; unjudged: number; nextSeq: number; rows: MessageRow[] }
  | { at: 'done' }
  | { at: 'failed'; error: ErrorData };
