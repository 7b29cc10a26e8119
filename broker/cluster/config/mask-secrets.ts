/** The text that is shown in place of a secret, whatever the secret's length. */
const MASK = '•••';

const PASSWORD_FIELD =
  /(\b(?:password|pass|token|http_base_path)["']?\s*[:=]\s*)("(?:[^"\\]|\\.)*"|'[^']*'|[^\s,}\]"']+)/gi;
const URL_PASSWORD = /(\b[a-z][a-z0-9+.-]*:\/\/[^\s/:@"']*:)([^\s/@"']+)(@)/gi;
/** Matches NKey seeds and JWTs, which are both secrets for logging in. */
const KEYS = /\bS[ACNOUX][A-Z2-7]{56}\b|\beyJ[\w-]+\.[\w-]+\.[\w-]+/g;

/**
 * Returns the text with these secrets masked: passwords in fields (`password: "…"`), passwords in URLs
 * (`nats-route://user:…@`), NKey seeds, JWTs, and the path of the servers' own monitor.
 */
export function maskSecrets(text: string): string {
  return text.replace(PASSWORD_FIELD, `$1"${MASK}"`).replace(URL_PASSWORD, `$1${MASK}$3`).replace(KEYS, MASK);
}
