/** Shorter values are not masked: they are no real secrets, and masking them would hide common words. */
const SHORTEST_SECRET = 4;
const MASK = '•••';
/** Ends a long value of which a message shows only the beginning. */
const CUT = '…';

/**
 * Returns a copy of an outcome with the secrets masked, also where they have JSON escapes, and where a long value is
 * cut in the middle of one.
 */
export function masked<Outcome>(outcome: Outcome, secrets: readonly string[]): Outcome {
  const forms = secrets
    .filter((value) => value.length >= SHORTEST_SECRET)
    .flatMap((value) => [value, JSON.stringify(value).slice(1, -1)]);
  if (forms.length === 0) return outcome;
  const hide = (value: unknown): unknown => (typeof value === 'string' ? forms.reduce(withoutSecret, value) : value);
  return JSON.parse(JSON.stringify(outcome), (_, value) => hide(value)) as Outcome;
}

function withoutSecret(text: string, secret: string): string {
  const parts = text.replaceAll(secret, MASK).split(CUT);
  return parts.map((part, i) => (i < parts.length - 1 ? withoutBeginning(part, secret) : part)).join(CUT);
}

/** Masks the end of a text if that is the beginning of the secret. */
function withoutBeginning(text: string, secret: string): string {
  for (let length = Math.min(secret.length, text.length); length >= SHORTEST_SECRET; length -= 1) {
    if (text.endsWith(secret.slice(0, length))) return `${text.slice(0, -length)}${MASK}`;
  }
  return text;
}
