import { createHmac, randomBytes } from 'node:crypto';
import { isSameToken } from './token.ts';

/**
 * How long a one-time pass in a URL is valid. It covers the time that a browser may need to start and show the page.
 */
const PASS_MS = 120_000;

/**
 * Returns the URL to pass to the command that opens a browser. Every user of the machine can see that command in the
 * process list, so the URL must not contain the token. It has a one-time pass instead, which one page can exchange for
 * the token within `PASS_MS`.
 */
export function passUrl(host: { port: number; token: string }, now = Date.now()): string {
  const claim = `${(now + PASS_MS).toString(36)}.${randomBytes(16).toString('base64url')}`;
  return `http://127.0.0.1:${host.port}/#pass=${claim}.${sign(host.token, claim)}`;
}

/**
 * Checks the one-time passes of `passUrl`, and accepts each only once. A pass is signed with the token, so any program
 * that has the token can create one without telling this process.
 */
export class Passes {
  readonly #token: string;
  /** Maps each pass that has been used to its expiry time. */
  readonly #used = new Map<string, number>();

  constructor(token: string) {
    this.#token = token;
  }

  redeem(pass: string, now = Date.now()): boolean {
    const end = pass.lastIndexOf('.');
    const claim = pass.slice(0, Math.max(0, end));
    if (!isSameToken(pass.slice(end + 1), sign(this.#token, claim))) return false;
    const until = Number.parseInt(claim, 36);
    if (!(now < until) || this.#used.has(claim)) return false;
    for (const [old, at] of this.#used) if (at <= now) this.#used.delete(old);
    this.#used.set(claim, until);
    return true;
  }
}

function sign(token: string, claim: string): string {
  return createHmac('sha256', token).update(`pass ${claim}`).digest('base64url');
}
