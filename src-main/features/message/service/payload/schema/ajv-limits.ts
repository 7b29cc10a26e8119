import type { ErrorObject } from 'ajv';

const UNEVALUATED = /"(unevaluated(?:Properties|Items))":/;
/** Matches the keywords with which it depends on the payload which fields count as evaluated. */
const BRANCHES = /"(oneOf|anyOf|if|dependentSchemas|contains)":/;
const DYNAMIC = /"(\$(?:dynamic|recursive)Ref)":/;

/**
 * Says why Ajv can accept a payload that the specification refuses; `null` if no such case is known.
 *
 * @param json the schema with its files, as JSON
 */
export function limitOfAjv(json: string): string | null {
  const [unevaluated, branch, dynamic] = [UNEVALUATED, BRANCHES, DYNAMIC].map((pattern) => pattern.exec(json)?.[1]);
  const what = unevaluated && branch ? `${unevaluated} together with ${branch}` : dynamic;
  return what === undefined ? null : `Jetlab cannot fully check ${what}`;
}

/** Whether an error can be wrong, because Ajv forgets evaluated fields in a branch. Only a declared field is one. */
export function mayBeWrong({ keyword, params }: ErrorObject, json: string): boolean {
  if (!keyword.startsWith('unevaluated') || !BRANCHES.test(json)) return false;
  const declarations = [params['unevaluatedProperty'] ?? keyword, 'patternProperties'];
  return declarations.some((name) => json.includes(`${JSON.stringify(name)}:`));
}
