import type { Fields } from '../../imported-design.ts';
import { remark, type Remark } from '../../remarks/remark.ts';
import type { ImportSource } from '../../source/source.ts';

/** Keys whose values are subjects, or lists of them. */
const OF_SUBJECTS =
  /^(?:publish|subscribe|pub|sub|import|export|allow|deny|stream|service|subject|permissions?|default_permissions|to|destination|dest)$/;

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
    const known = all.filter((item) => !open.includes(item));
    return [remark('conf-open-subjects', line, { variables: open }), ...keepOnly(holder, key, known, line)];
  });
}

/** Sets a field to its known subjects. Reports what that changes beyond the missing subjects. */
function keepOnly(holder: Fields, key: string, known: unknown[], line: number | null): Remark[] {
  if (known.length > 0 || !/^(?:allow|pub|sub(?!ject))/.test(key)) {
    // An earlier `allow` may have set `deny` already.
    if (holder[key] !== '>') holder[key] = known;
    return /deny|permission/.test(key) ? [remark('conf-allows-more', line, { key })] : [];
  }
  // An empty allow list would allow everything.
  if (key === 'allow') {
    delete holder[key];
    holder['deny'] = '>';
  } else holder[key] = { deny: '>' };
  return [remark('conf-denies-all', line)];
}
