import { halfWildcard } from '#basics/subject/subject.ts';
import type { Cli } from '#cli/cli.ts';

/** Warns about subjects such as `orders>` and `orders*`, which the servers accept but treat as literal. */
export function remarkHalfWildcards(cli: Cli, subjects: readonly string[]): void {
  for (const subject of subjects) {
    const half = halfWildcard(subject);
    if (half !== null)
      cli.out.remark(
        `${half} is not a wildcard, because * and > must be a whole token. ${subject} matches only the subject with this name.`,
      );
  }
}
