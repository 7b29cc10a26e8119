import { reason, type Reason } from '../../remarks/remark.ts';
import { isInExpression } from './in-expression.ts';

/** Matches identifiers of constants, types and functions that contain a word such as subject, topic or channel. */
export const ABOUT =
  /(?:[Ss]ubj(?:ect)?|[Tt]opic|[Cc]hannel|[Rr]outing_?[Kk]ey)s?(?![a-z])|SUBJ|TOPIC|CHANNEL|ROUTING_?KEY/;
export const USES = /\b(?:publish|subscribe|request)\w*\(|@(?:Message|Event)Pattern\(/i;
/**
 * Matches an identifier in which "subject" has another meaning, as for a mail or a certificate, or that names a
 * setting.
 */
const OTHER_MEANING =
  /mail|jwt|cert|tls|slack|schema|claim|config|setting|propert(?:y|ies)|header|regex|ignore|exclude|\b(?:type|class|description|handler)\W?:|(?<![a-z])env(?![a-z])/i;
/** Matches an identifier for an error, an environment variable or a field of a log, such as `ErrNoSubject`. */
const OTHER_ROLE = /\b(?:Err|[Ee]nv)(?=[A-Z])|(?<=[a-z])(?:Env|EnvVar|Tag|Flag|Label|Field)\b/;
/** Matches an identifier for a name that is often defined among subjects but is not one, such as a stream name. */
const OTHER_ASSET = /stream|queue|durable|consumer|group|bucket|exchange|version/i;
/** Matches the text before the first argument of a publish, subscribe or request call. A leading `ctx` is skipped. */
const FIRST_ARGUMENT =
  /(?:(?:publish|subscribe)\w*|request(?:msg|async|many|with\w+)*|Pattern)\(\s*(?:ctx,\s*)?[f$]?$/i;
/** Matches code that assigns or passes a value to an identifier that contains `subj`, `topic` or `routing_key`. */
const ASSIGNED = /(?:subj|topic|routing_?key)[^,()=]*(?:[=:](?!=)[^;]*|\(\s*[f$]?)$/i;
/** Matches an identifier for a property of a topic, such as `TOPIC_PARTITIONS`. */
const PROPERTY = /partition|replica|retention|compress|format|timeout|separator|delimiter|(?:type|count|arn|id)\b/i;
/** Matches an identifier for a name prefix, such as `subjectPrefix` or `BASE_TOPIC`, but not `database`. */
const PREFIX = /[Pp]refix|PREFIX|(?:Base|(?<![a-z])base)(?![a-z\d])|(?<![A-Z])BASE(?![A-Z\d])/;
/** Matches a concatenation operator before a string, including the operators of PHP, Lua and Elixir. */
const JOINS_BEFORE = /(?:(?<!\+)\+=?|\s(?:\.{1,2}=?|<>)|\$\w+\.)\s*[f$]?$/;
/** Matches an operator or a method call after a string that extends or changes the string. */
const JOINS_AFTER = /^\s*(?:\+(?!\+)|\.{1,2}\s|\.\$|<>|\.(?:concat|replace\w*|to_?(?:upper|lower)\w*|upper|lower)\()/i;
/** Matches an identifier whose value begins a longer name: `ORDERS + ".paid"`, or `${ORDERS}.paid`. */
const CONTINUED = /\b(\w+)\s*\+\s*["'`\w]|["'`]\$?\{(?:\w+\.)*(\w+)\}\./g;
/** Matches what follows the key of a map. */
const AFTER_KEY = /^\]?\s*(?::|=>?|->|to\s)\s*\S/;
/** Matches a string without blanks or escapes. */
export const TEXT = /(["'`])((?:\$?\{[^{}"'`]*\}|(?!\1)[^\\\s])*)\1/g;

/** A string of a program that looks like a subject, with the code around it. */
export interface Candidate {
  /** The string, with wildcards where the program fills in a value. */
  name: string;
  /** Its line without the strings. */
  words: string;
  /** The same, up to this string. */
  head: string;
  /** The rest of its line. */
  tail: string;
  /** The code between the previous string of its line and this one. */
  label: string;
  /** The code next to it. That can be in another line, because an expression can go on. */
  before: string;
  after: string;
  /** Whether it is inside a declaration whose name refers to subjects. */
  isInside: boolean;
  /** Whether that holds, or its own line refers to subjects. */
  isAbout: boolean;
}

/** The identifiers of a program that have a string as their value. */
export interface Constants {
  all: ReadonlySet<string | undefined>;
  /** Those whose value begins a longer name. */
  continued: ReadonlySet<string | undefined>;
  /** Those that the top level sets more than once. */
  reassigned: ReadonlySet<string>;
}

/** Finds the constants of a program that has no block comments. */
export function constantsOf(code: string): Constants {
  const assignments = Map.groupBy(code.match(/^\w+(?= = )/gm) ?? [], String);
  return {
    all: new Set(Array.from(code.matchAll(/\b(\w+)(?:: ?\w+)? *:?= *f?["'`]/g), ([, name]) => name)),
    continued: new Set(Array.from(code.matchAll(CONTINUED), ([, added, filled]) => added ?? filled)),
    reassigned: new Set([...assignments].flatMap(([name, all]) => (all.length > 1 ? name : []))),
  };
}

/**
 * Why a string is not taken as a subject; `null` if it is taken.
 *
 * @param text the string as it is written
 */
export function whyLeftOut({ name, words, label, before, after }: Candidate, text: string): Reason | null {
  if (JOINS_BEFORE.test(before) || (JOINS_AFTER.test(after) && !/[./]$/.test(text))) return reason('part-of-name');
  if (PREFIX.test(constantIn(before))) return reason('start-of-names');
  if ([PREFIX, /suffix/i].some((part) => part.test(words.replace(/(?:\/\/|\s#).*/, ''))))
    return reason('beside-prefix');
  if (OTHER_MEANING.test(label) && /^[A-Z][^./]*$/.test(name)) return reason('title-or-setting');
  return null;
}

/** Whether a line refers to subjects, but does not say that this string is one. */
export function isGuessed({ name, head, label, isInside, isAbout }: Candidate): boolean {
  if (!isAbout || FIRST_ARGUMENT.test(label)) return false;
  return !(isInside || ASSIGNED.test(head)) || (!name.includes('.') && PROPERTY.test(label));
}

/** What Jetlab assumes when it takes a string as a subject. */
export function doubtsOf(candidate: Candidate, { all, continued, reassigned }: Constants): Reason[] {
  const { name, words, head, tail, label, before, after, isAbout } = candidate;
  const [constant, other] = [constantIn(before), otherMeaning(candidate)];
  const filledIn = [...name.matchAll(/\$?\{(?:\w+\.)*(\w+)\}/g)].filter(
    ([, variable = '']) => all.has(variable) || /^[A-Z][A-Z\d_]+$|[Pp]refix|[Bb]ase/.test(variable),
  );
  return [
    !isAbout &&
      !FIRST_ARGUMENT.test(label) &&
      reason(USES.test(words) ? 'subject-by-call' : 'subject-by-file', { name }),
    isInExpression(head, after)
      ? reason('in-expression', { name })
      : AFTER_KEY.test(tail) && reason('key-as-subject', { name }),
    !/^\s/.test(head) && reassigned.has(constant) && reason('reassigned', { constant }),
    continued.has(constant) && reason('continued-constant', { constant, name }),
    other !== null && reason('other-meaning', { name, word: other }),
    ...filledIn.map(([written]) => reason('constant-as-placeholder', { written })),
  ].filter((doubt) => doubt !== false);
}

/** The identifier that gets the string after this code; empty if there is none. */
const constantIn = (before: string): string => /(\w+)[^=\w]*(?::[^=]*)?[=:]\s*[f$]?$/.exec(before)?.[1] ?? '';

/** A word before a string that speaks against a subject, unless the string has it too. */
function otherMeaning({ name, label, isAbout }: Candidate): string | null {
  const asset = isAbout && !ABOUT.test(label) ? OTHER_ASSET.exec(label) : null;
  const [word] = OTHER_MEANING.exec(label) ?? OTHER_ROLE.exec(label) ?? asset ?? [];
  return word === undefined || (name.includes('.') && name.toLowerCase().includes(word.toLowerCase())) ? null : word;
}
