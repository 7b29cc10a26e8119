import type { Design } from '../document.ts';

/**
 * The default limits of the lint rules. `max_payload` is the server's default. `distinct` limits the number of
 * different subjects in a stream to what the JetStream API lists in one response.
 */
export const USUAL_LIMITS = { max_payload: 1_048_576, min_tokens: 2, max_tokens: 8, distinct: 100_000 };

export type LimitName = keyof typeof USUAL_LIMITS;

/**
 * Returns the limits for the lint rules: those that the design sets, and defaults for the rest.
 *
 * @param labPayload the lab's `max_payload`. It replaces the default `max_payload` if it is higher
 */
export function limitsOf({ limits }: Pick<Design, 'limits'>, labPayload = 0): typeof USUAL_LIMITS {
  return {
    max_payload: limits?.max_payload ?? Math.max(USUAL_LIMITS.max_payload, labPayload),
    min_tokens: limits?.min_tokens ?? USUAL_LIMITS.min_tokens,
    max_tokens: limits?.max_tokens ?? USUAL_LIMITS.max_tokens,
    distinct: limits?.distinct ?? USUAL_LIMITS.distinct,
  };
}
