import { notChecked } from '#basics/check/check-result.ts';
import type { Verdict } from './finding.ts';

/**
 * Returns a "not checked" result that names a request that the login is not permitted to send; empty if none was
 * denied.
 */
export function deniedCheck(code: string, text: string, subject: string | undefined): Verdict['checks'] {
  return subject === undefined ? [] : [{ code, ...notChecked(text, `this login may not publish to ${subject}`) }];
}
