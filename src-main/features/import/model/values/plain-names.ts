import { remark, type Remark } from '../remarks/remark.ts';

/** A raised digit is the mark of a footnote. A sign at the end belongs to a sentence, or to a line break. */
const NAME = /^[\p{L}\p{Nd}_][\p{L}\p{Nd}_.-]*(?<![.-])$/u;
const TOKEN = /^(?:[*>]|\$?(?:[\p{L}\p{N}_-]|\{[^{}]+\})+)$/u;
/** Matches HTML tags and footnotes, which could be mistaken for placeholders in brackets. */
const TAG = /<\/\w+>|<br\s*\/?>|\[\^\w+\]/i;

/**
 * Matches signs that more likely say something about a name than belong to it: a bullet, emphasis, a footnote, an
 * optional part, the type of a placeholder, or brackets around the whole.
 */
const MARKED = /^-|-$|^_.*_$|\p{No}|\[[./]|(?<!\$)\{\w+[?:*+]|^[<{[][\w-]+\.[\w.-]+[>}\]]$/u;

/**
 * Matches a file name or host name by its ending. Endings that are also common last tokens of subjects, such as `json`
 * or `dev`, do not match.
 */
const FILE = /\.(?:md|go|tsx?|js|mjs|py|rs|java|cs|sh|ya?ml|toml|html|txt|tf|tfvars|tfstate|com|exe)$/;

/** Matches the words that people write in place of a name. */
const ANSWER =
  /^(?:yes|no|true|false|all|any|anyone|everyone|everybody|anybody|itself|nobody|none|nothing|everything|many|multiple|several|various|others?|internal|external|self|etc\.?|unknown|planned|future|deprecated|unused|unassigned|wip|todo|tbd|tba|tbc|null|nil|nan|n[.-]a\.?)$/i;

/** Matches the label of a row that sums up others. */
const SUMMARY =
  /^(?:(?:sub|grand)?[-_ ]?totals?(?:[-_/]\w+)?|all[-_](?:topics|subjects)|Σ|sums?|summary|average|avg|mean|median|min(?:imum)?|max(?:imum)?|peak|overall|combined)$/i;
/** Matches a kind of consumer or a number, which a column of names can have too. */
const KIND_OR_COUNT = /^(?:ephemeral|ordered|durable|push|pull|temporary|dynamic|auto|[\d.-]+)$/i;

/** Whether a name of a service, a queue, a stream or a consumer has only letters, digits, `-`, `_` and `.`. */
export function isPlainName(name: string): boolean {
  return NAME.test(name);
}

/** Whether a word stands in place of a name, as “unknown” does. */
export function isNoName(word: string): boolean {
  return ANSWER.test(word);
}

/** Whether each token of a subject is a word, a wildcard or has placeholders. */
export function isPlainSubject(subject: string): boolean {
  return subject.split('.').every((token) => TOKEN.test(token));
}

/**
 * Returns a remark if a name taken from free text is doubtful: it might contain extra words, be several names, or be a
 * word such as "unknown" that is not a name.
 */
export function doubtOfName(name: string, of: string, line: number): Remark[] {
  // A word such as `core` in place of a stream name says how the subject is sent.
  const isWord =
    ANSWER.test(name) ||
    KIND_OR_COUNT.test(name) ||
    SUMMARY.test(name) ||
    (of === 'stream' && /^(?:[Cc]ore|[Jj]et[Ss]tream|[Mm]emory|[Ff]ile|default|new|NATS|KV|[xynXYN])$/.test(name));
  return isPlainName(name) && !isWord ? [] : [remark('odd-name', line, { name, of })];
}

/** Returns a remark if a subject from free text has other characters than subjects usually have. */
export function doubtOfSubject(written: string, subject: string, line: number | null): Remark[] {
  const hasBlanks = /\s/.test(written.trim().replaceAll(/[{<[][^{}<>[\]]*[}>\]]/g, 'x'));
  if (
    isPlainSubject(subject) &&
    !hasBlanks &&
    ![TAG, MARKED, FILE, ANSWER, SUMMARY, /^v?[\d.]+$/].some((other) => other.test(written))
  )
    return [];
  return [remark('odd-subject', line, { written, subject })];
}

/** Returns a remark for each `${NAME}` of a name. It has one value, but its placeholder stands for all. */
export function assumedPlaceholders(written: string, line: number | null): Remark[] {
  return (written.match(/\$\{[^{}:]+\}/g) ?? []).map((variable) =>
    remark('unknown-as-placeholder', line, { written: variable }),
  );
}

/** Matches words that go on with a name, a list or a range. */
const GOES_ON = /^(?:[/|,;&+…─━]|\.\S|(?:or|and) \S+$|(?:to|through) \S*\d$|[\w*{}-]{2,}(?:\.[\w*>{}-]+)+(?:$|[\s,]))/;

/** Whether the words after a name describe its purpose. `/ logout` and `orders.paid` are more likely further names. */
export function isPurpose(words: string): boolean {
  return !GOES_ON.test(words);
}

const NEGATED =
  /^(?:exclude|ignore|den(?:y|ied)|skip|blocked|blacklist|disa(?:bled|llowed)|deprecated|removed|deleted|forbidden|unused|obsolete|retired)/i;

/** Whether a key seems to list what is not used. */
export function isNegated(key: string): boolean {
  return NEGATED.test(key);
}

/** Matches the comment sign or the dash before a description. */
export const BEFORE_DESCRIPTION = /\s(?:#+|\/\/+|[-–—]+)\s/;

/** Returns a remark if Kafka does not allow a name for a topic. A `${NAME}` in it has a remark of its own. */
export function doubtOfTopic(topic: string, line: number | null): Remark[] {
  if (/^[\w.-]*$/.test(topic) || topic.includes('${')) return [];
  return [remark('odd-topic', line, { topic })];
}
