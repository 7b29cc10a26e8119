import { createHash, timingSafeEqual } from 'node:crypto';
import type { ConnectInfo } from '../connect-info.ts';
import { NETWORK_USER } from '../model/listeners.ts';

/**
 * The only origin that the servers' own WebSocket ports allow. No web page can have this origin, so a page cannot
 * bypass the links. A link checks the origin that the client sent, and then replaces it with `CHECKED_ORIGIN`.
 */
export const CHECKED_ORIGIN = 'http://jetlab.invalid';

/** Who may connect through the client links. */
export interface Admission {
  /** The origins of the pages that may connect by WebSocket. */
  origins: readonly string[];
  /**
   * The logins that a link accepts from a client on the network. `null` means that the link checks no logins, because
   * the servers themselves refuse unknown clients.
   */
  logins: readonly { user: string; password: string }[] | null;
}

/** The decision to refuse a connection. `answer` is the error to send to the client, in the client's protocol. */
export interface Refused {
  reason: string;
  answer: Buffer;
}

/**
 * Decides from a client's first bytes whether they may reach the server. It is called with all bytes held back so far,
 * and returns `null` if it needs more bytes to decide.
 */
export type Handshake = (bytes: Buffer) =>
  | null
  | Refused
  /** The client is admitted, and all its bytes pass. */
  | { client: ConnectInfo }
  /**
   * The handshake has a further step. `pass` goes to the server in place of the first `length` bytes, and the handshake
   * `next` gets the bytes after those.
   */
  | { length: number; pass: Buffer; next: Handshake };

/**
 * Checks the login of a client from the network. The link compares the password itself, because the servers would be
 * too lenient: a lab without authentication lets everybody in, and a user's default password is the user's name.
 *
 * @returns why the client is refused; `null` if it is admitted
 */
export function checkLogin(logins: Admission['logins'], user: string | null, password: string | null): string | null {
  if (logins === null) return null;
  const advice = `From the network, log in as ${NETWORK_USER}, or as a user who has a password of its own.`;
  if (user === null || password === null) return `It gave no user and password. ${advice}`;
  const login = logins.find((known) => known.user === user);
  if (login === undefined) return `Its user may not log in from the network. ${advice}`;
  return timingSafeEqual(digest(login.password), digest(password)) ? null : `The password of ${user} is wrong.`;
}

function digest(text: string): Buffer {
  return createHash('sha256').update(text).digest();
}
