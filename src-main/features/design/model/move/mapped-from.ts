import { subjectsCollide } from '#basics/subject/subject.ts';
import { applyTransform, parseTransform, type Transform } from '#basics/subject/transform/transform.ts';
import type { Design } from '../document.ts';
import { toPattern } from '../tokens.ts';

/**
 * Returns a function that finds the subjects that mappings turn into a given one. It knows only the mappings that take
 * no planned subject and keep their source in `after`, because no other sample passes through them.
 */
export function mappedFrom(before: Design, after: Design): (tokens: readonly string[]) => string[] {
  const transforms = before.mappings
    .filter(({ subject }) => after.mappings.some((other) => other.subject === subject))
    .filter(({ subject }) => !before.subjects.some((planned) => subjectsCollide(toPattern(planned.subject), subject)))
    .flatMap(({ subject, to }) => to.flatMap((dest) => parseTransform(subject, dest.subject).transform ?? []));
  return (tokens) =>
    transforms.flatMap((transform) => {
      const source = inverse(transform, tokens);
      return applyTransform(transform, source) === tokens.join('.') ? source : [];
    });
}

/** Fills the wildcards of a transform's source with the tokens that its destination would have copied from them. */
function inverse({ source, functions, wildcards }: Transform, tokens: readonly string[]): string {
  const valueAt = (at: number): string =>
    tokens[functions.findIndex((one) => one.fn === 'wildcard' && wildcards[one.wildcard - 1] === at)] ?? 'x';
  const tail = tokens.slice(functions.length - 1).join('.');
  return source
    .split('.')
    .map((token, at) => (token === '*' ? valueAt(at) : token === '>' ? tail : token))
    .join('.');
}
