import { tokensOf } from '#basics/subject/tokens.ts';
import type { RuleResult, ViolationTarget } from './violation.ts';

/** Characters that are not allowed in names of streams and consumers. */
export const NAME_REFUSED = /[ \t\r\n\f.*>/\\]/;

/** Reports tokens that look like wildcards or placeholders but are literals. */
export function partialWildcards(subjects: readonly string[], target: ViolationTarget, whose: string): RuleResult[] {
  return subjects.flatMap((subject) => {
    const token = tokensOf(subject).find(
      (token) => token.is !== 'any' && token.is !== 'tail' && /[*>{}]/.test(token.text),
    );
    if (token === undefined) return [];
    return [
      {
        rule: 'partial-wildcard',
        target,
        text: `${whose}: the server reads ${token.text} in ${subject} as a literal.`,
      } satisfies RuleResult,
    ];
  });
}
