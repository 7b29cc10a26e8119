import { remark, type Remark } from '../remarks/remark.ts';

/** Reports what the path of a file says against merging it with the earlier files of its folder. */
export function doubtsOfPath(path: string, earlier: readonly string[]): Remark[] {
  return [...assumedLayers(path, earlier), ...assumedEnvironments(path, earlier), ...assumedInUse(path)];
}

/** Matches a file of Compose, Helm or Spring, and captures what it shares with the files that can override it. */
const LAYERED = /^((?:.*\/)?)(?:docker-)?(compose|values|application)(?:[.-][\w.-]+)?\.ya?ml$/;

/** Says so if a file can replace the settings of one of the earlier files, or be an alternative to it. */
function assumedLayers(path: string, earlier: readonly string[]): Remark[] {
  const familyOf = (one: string): string | undefined => LAYERED.exec(one)?.slice(1).join('');
  const other = earlier.find((one) => familyOf(path) !== undefined && familyOf(one) === familyOf(path));
  return other === undefined ? [] : [{ ...remark('layered-files', null, { file: other }), part: path }];
}

/** Matches the name of a backup copy, a sample or a file that is switched off. */
const UNUSED_COPY = /(?:~|[._-](?:bak|backup|orig|old|disabled|off|example|sample|dist)(?:\.\w+)?)$/i;
const UNUSED_FOLDER = /(?:^|\/)_?(?:old|legacy|archived?|deprecated|disabled|obsolete|unused|examples?)\//i;

/** Says so if the name of a file suggests that it is not in use. */
function assumedInUse(path: string): Remark[] {
  return UNUSED_COPY.test(path) || UNUSED_FOLDER.test(path) ? [{ ...remark('unused-file', null), part: path }] : [];
}

/** Matches the usual name of an environment. */
export const ENVIRONMENT = /(?<![a-z])(?:dev(?:elopment)?|test|qa|uat|stag(?:e|ing)|prod(?:uction)?|local)(?![a-z])/i;

/** Reports a file whose path names another environment than that of an earlier file. */
function assumedEnvironments(path: string, earlier: readonly string[]): Remark[] {
  // The first letters make `prod` and `Production` equal.
  const environmentOf = (one: string) => ENVIRONMENT.exec(one)?.[0].slice(0, 3).toLowerCase();
  const own = environmentOf(path);
  const other = own && earlier.find((one) => (environmentOf(one) ?? own) !== own);
  return other ? [{ ...remark('other-environment', null, { file: other }), part: path }] : [];
}
