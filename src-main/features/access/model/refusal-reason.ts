import type { RefusedLogin } from './callout.ts';

/** What the servers report about one refused login. */
export interface RefusalFacts {
  /**
   * The reason from the auth error event in the callout service's account. Empty if the service did not answer in time;
   * `null` if there was no such event.
   */
  calloutReason: string | null;
  /** Whether a callout service is subscribed to the servers' auth requests; `null` if unknown. */
  isServed: boolean | null;
  /** Whether the client was already logged in to an account of the lab when the server rejected it. */
  wasLoggedIn: boolean;
  isOperator: boolean;
  /** Whether the server is an edge. */
  isEdge: boolean;
  /** Masks the client's secrets in a text, such as the error text of the callout service. */
  mask(text: string): string;
}

const DENIED = /^Auth callout service returned an error: (.*)$/is;

/** Explains a refused login. The client itself gets only "Authorization Violation". */
export function reasonOfRefusal(facts: RefusalFacts): Pick<RefusedLogin, 'cause' | 'reason'> {
  const { calloutReason: text, isServed } = facts;
  if (text === null) return { cause: 'not-asked', reason: notAsked(facts) };
  if (text === 'Authentication Failure')
    return { cause: 'not-asked', reason: 'The password is wrong. The servers do not ask the service about this user.' };
  if (text === '') {
    return isServed === false
      ? { cause: 'no-service', reason: `No service answered: none is connected${facts.isEdge ? ' to this edge' : ''}.` }
      : { cause: 'no-answer', reason: `No service answered in time${isServed ? '. One is connected now' : ''}.` };
  }
  const denied = DENIED.exec(text)?.[1];
  if (denied !== undefined)
    return { cause: 'denied', reason: sentence(`The service refused it: ${facts.mask(denied)}`) };
  return {
    cause: 'bad-answer',
    reason: sentence(`The server did not accept the answer of the service: ${facts.mask(text)}`),
  };
}

/**
 * Returns the refusal's reason in a form that is safe to store and export. The service's error text is left out if
 * Jetlab could not mask the secrets in it.
 */
export function storedReason({ cause, reason, mayHaveSecret }: RefusedLogin): string {
  if (!mayHaveSecret) return reason;
  const what = cause === 'denied' ? 'The service refused it' : 'The server did not accept the answer of the service';
  return `${what}. The text is not stored, because it could quote a password. The Logins screen and "jetlab access callout" show it.`;
}

function notAsked({ wasLoggedIn, isOperator }: RefusalFacts): string {
  if (wasLoggedIn)
    return 'The server closed the connection when it reloaded its configuration. The client has to log in again.';
  return isOperator
    ? 'The service was not asked: the client sent no credentials file that the servers accept.'
    : 'The service was not asked: the client sent no complete login.';
}

function sentence(text: string): string {
  return /[.!?]$/.test(text) ? text : `${text}.`;
}
