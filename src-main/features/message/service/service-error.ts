import type { MsgHdrs } from '@nats-io/nats-core';

/**
 * Returns the description of a service's error (ADR-32); `null` if the reply is not an error. A handler that throws an
 * error without a message sends only a code, which is then used as the description.
 */
export function serviceErrorOf(headers: MsgHdrs | undefined): string | null {
  const code = headers?.get('Nats-Service-Error-Code');
  return headers?.get('Nats-Service-Error') || (code ? `error ${code}` : null);
}
