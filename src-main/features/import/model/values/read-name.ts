import type { Placeholder } from '#features/design/model/document.ts';
import { reason, type Reason } from '../remarks/remark.ts';

/** The subject for a name from another system, with the possible values of its placeholders. */
export interface ReadName {
  subject: string;
  placeholders: Placeholder[];
  /** What a subject cannot express of the name. */
  lost: Reason[];
  /** The parts of the name that can mean something else. */
  doubts: Reason[];
  /** Whether the name has a slash at its start or its end, or two in a row. The subject has no token for that. */
  hasEmptyToken: boolean;
}

/** Placeholders as people and tools write them: `{id}`, `${id}`, `{{ id }}`, `<id>`, `[id]`, `%id%`. */
const PLACEHOLDER = /\$?\{\{?[^{}]*\}?\}|<[^<>]*>|\[[^[\]]*\]|%[\w-]+%/g;
const SCHEME = /^[a-z][a-z+]*:\/\//i;
/** Characters that temporarily replace `.` and `/` inside a placeholder, so that the placeholder stays one token. */
const SHIELDS = [
  ['.', '\u0001'],
  ['/', '\u0002'],
] as const;

/**
 * Converts the name of a topic, channel or routing key to a subject. As in MQTT, slashes separate tokens, and `+` and
 * `#` are wildcards. `#` becomes `>`, and tokens after it are dropped, because NATS allows `>` only at the end.
 */
export function readName(name: string): ReadName {
  const placeholders: Placeholder[] = [];
  const plain = name
    .trim()
    .replace(SCHEME, '')
    .replace(PLACEHOLDER, (match) =>
      SHIELDS.reduce((text, [separator, shield]) => text.replaceAll(separator, shield), match),
    );
  const hasSlashes = plain.includes('/');
  const levels = hasSlashes ? plain.split(/[/.]+/).filter((level) => level !== '') : plain.split('.');
  const tokens = levels.map((level) => tokenOf(level, hasSlashes, placeholders));
  const rest = tokens.indexOf('>');
  const isCut = rest >= 0 && rest < tokens.length - 1;
  const subject = (isCut ? tokens.slice(0, rest + 1) : tokens).join('.');
  const isShortened = isCut || SCHEME.test(name.trim()) || (hasSlashes && /(?:^|[./])\.|\.(?:\/|$)/.test(plain));
  return {
    subject,
    doubts: [
      ...(isShortened ? [reason('shortened-name', { name, subject })] : []),
      ...(name.match(PLACEHOLDER) ?? []).flatMap((written) => doubtOfPlaceholder(written, subject)),
    ],
    placeholders,
    hasEmptyToken: /^\/|\/\/|\/$/.test(plain),
    lost: [
      isCut && reason('inner-wildcard'),
      rest > 0 &&
        levels[rest] === '#' &&
        !isCut &&
        reason('without-parent', { parent: tokens.slice(0, rest).join('.') }),
      hasSlashes && /[^/]\.[^/]/.test(plain) && reason('dot-as-separator'),
      levels.some((level) => /\S\s+\S/.test(withoutPlaceholders(level))) && reason('without-spaces'),
    ].filter((one) => one !== false),
  };
}

/** Like `readName`, but returns only the subject. */
export function subjectOf(name: string): string {
  return readName(name).subject;
}

const FILE_OR_HOST =
  /\.(?:md|go|ts|tsx|js|mjs|py|rs|java|cs|sh|json|ya?ml|toml|conf|proto|html|css|txt|csv|sql|tf|tfvars|tfstate|env|com|org|io|net|dev|local|internal|exe)$|^(?:www|https?|nats|github)\.|^https?:\/\//i;

/** Whether a name with dots belongs to a file, a program or a host, and so is not a subject. */
export function isFileOrHost(name: string): boolean {
  return FILE_OR_HOST.test(name);
}

/** Whether the whole name is one placeholder in square or angle brackets, such as `[any-topic]`. */
export function isOnlyDescribed(name: string): boolean {
  return /^(?:\[[^[\]]*\]|<[^<>]*>)$/.test(name.trim());
}

function tokenOf(shielded: string, hasSlashes: boolean, placeholders: Placeholder[]): string {
  const level = SHIELDS.reduce((text, [separator, shield]) => text.replaceAll(shield, separator), shielded);
  if (level === '+') return '*';
  if (level === '#') return '>';
  const plain = hasSlashes ? level.replace(/^:([A-Za-z]\w*)$/, '{$1}') : level;
  return plain
    .replace(PLACEHOLDER, (written) => {
      const match = placeholderOf(innerOf(written));
      if (match === null) return written;
      placeholders.push(match);
      return `{${match.name}}`;
    })
    .trim()
    .replaceAll(/\s+/g, '-');
}

function innerOf(written: string): string {
  return written.replace(/^(?:\$?\{+|<|\[|%)/, '').replace(/(?:\}+|>|\]|%)$/, '');
}

/** Only a name in brackets has one meaning. `{a/b}` can be two values or two tokens, and `{1-9}` a range or a text. */
function doubtOfPlaceholder(written: string, subject: string): Reason[] {
  const inner = innerOf(written).trim();
  const read = placeholderOf(inner);
  if (read === null || !subject.includes(`{${read.name}}`)) return [];
  // `assumedPlaceholders` reports a plain variable.
  if (/^\$[^:]*$/.test(written)) return [];
  if (/^[\p{L}_][\p{L}\p{N}_-]*$/u.test(inner) && !/^\[(?:\w-\w)+\]$/.test(written)) return [];
  if (read.values) return [reason('choice-placeholder', { written, values: read.values.join(' or ') })];
  const { min, max } = read;
  return [
    min === undefined || max === undefined
      ? reason('odd-placeholder', { written })
      : reason('range-placeholder', { written, min, max }),
  ];
}

/**
 * Whether the subject of a name has a wildcard or a placeholder for something that its broker takes literally.
 *
 * @param wildcards matches a level of the name that is a wildcard for that broker
 */
export function gainsWildcard(name: string, separator: string, wildcards: RegExp): boolean {
  const literal = name.split(separator).map((level) => (wildcards.test(level) ? 'x' : level));
  return /(?:^|\.)(?:[*>]|\{[^{}]+\})(?:\.|$)/.test(subjectOf(literal.join(separator)));
}

/** Returns a name with `x` in place of each placeholder. */
export function withoutPlaceholders(name: string): string {
  return name.replace(PLACEHOLDER, 'x');
}

/** Parses the text inside a placeholder's brackets. Returns `null` if it contains no name. */
function placeholderOf(inner: string): Placeholder | null {
  const [, min, max] = /^\s*(\d+)\s*(?:-|\.\.)\s*(\d+)\s*$/.exec(inner) ?? [];
  if (Number(min) <= Number(max)) return { name: `${min}-${max}`, type: 'integer', min: Number(min), max: Number(max) };
  const values = inner.split(/[|/,]/).map((item) => item.trim());
  const isChoice = values.length > 1 && values.every((value) => /^[\w-]+$/.test(value));
  if (isChoice) return { name: nameOf(values.join('-')), type: 'enum', values };
  const name = /^[^{}.\s]+$/.test(inner) ? inner : nameOf(inner);
  return name === '' ? null : { name, type: 'string' };
}

/**
 * Derives a placeholder's name from the last part of an expression such as `var.env` or `.Values.nats.prefix | quote`.
 */
function nameOf(inner: string): string {
  const [expression = ''] = inner.split(/\s\|\s/);
  const last = expression.trim().split('.').at(-1) ?? '';
  return (last.match(/[\p{L}\p{N}_-]+/gu) ?? []).join('-').slice(0, 40);
}
