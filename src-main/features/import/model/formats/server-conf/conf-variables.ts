import type { Fields } from '../../imported-design.ts';
import { assumed, leftOut, type Remark } from '../../remarks/remark.ts';
import type { ImportSource } from '../../source/source.ts';

/** Keys whose values are subjects, or lists of them. */
const OF_SUBJECTS =
  /^(?:publish|subscribe|pub|sub|import|export|allow|deny|stream|service|subject|permissions?|default_permissions|to|destination|dest)$/;

const DENIES_ALL =
  'No allowed subject is left here, so the design denies > instead. Remove that deny when you add the subjects.';

/**
 * Removes each subject that is an undefined variable from a parsed server configuration, in place. Returns remarks
 * about each place, and about what the permissions then mean.
 */
export function removeOpenSubjects(
  value: unknown,
  variables: ReadonlySet<string>,
  lineOf: ImportSource['lineOf'],
): Remark[] {
  if (typeof value !== 'object' || value === null) return [];
  const holder = value as Fields;
  return Object.entries(value).flatMap(([key, inner]) => {
    const all = [inner].flat();
    const open = OF_SUBJECTS.test(key) ? all.filter((item) => variables.has(item)) : [];
    if (open.length === 0) return removeOpenSubjects(inner, variables, lineOf);
    const line = lineOf(holder, key);
    const effect = keepOnly(
      holder,
      key,
      all.filter((item) => !open.includes(item)),
    );
    const text = `The file uses ${open.join(', ')} for subjects and does not say what it is. Jetlab left it out. Import the whole folder if another file has it.`;
    return [leftOut(text, line), ...(effect === null ? [] : [assumed(effect, line)])];
  });
}

/** Sets a field to its known subjects. Returns what that changes beyond the missing subjects; `null` if nothing. */
function keepOnly(holder: Fields, key: string, known: unknown[]): string | null {
  if (known.length > 0 || !/^(?:allow|pub|sub(?!ject))/.test(key)) {
    // An earlier `allow` may have set `deny` already.
    if (holder[key] !== '>') holder[key] = known;
    return /deny|permission/.test(key)
      ? `With subjects of ${key} left out, the design can allow more than the file.`
      : null;
  }
  // An empty allow list would allow everything.
  if (key === 'allow') {
    delete holder[key];
    holder['deny'] = '>';
  } else holder[key] = { deny: '>' };
  return DENIES_ALL;
}
