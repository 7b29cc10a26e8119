import {
  emptyDesign,
  type Design,
  type Placeholder,
  type PlannedConsumer,
  type PlannedStream,
  type PlannedSubject,
} from '#features/design/model/document.ts';
import { conflictingFields, doubtsOfRate, joinSubject } from '#features/design/model/edit/join-subject.ts';
import { placeholderNames } from '#features/design/model/tokens.ts';
import { designOf, type ImportedDesign, type ReadLine } from './imported-design.ts';
import { BARE_VARIABLE } from './remarks/open-variables.ts';
import { placed, reason, remark, type Reason, type Remark } from './remarks/remark.ts';
import { unnamedLines } from './remarks/unnamed-lines.ts';
import { assumedPlaceholders, doubtOfSubject, isPurpose } from './values/plain-names.ts';
import { readName, withoutPlaceholders } from './values/read-name.ts';

/** Matches a variable with a default, as Spring (`${A:b}`) and Compose (`${A:-b}`) write it. */
const WITH_DEFAULT = /\$\{([\w.-]+):-?([^{}\s$?][^{}\s$]*)\}/g;

/** Matches a name of several tokens at the start of a purpose, or after a sign or a word that continues a list. */
const FURTHER_NAME =
  /(?:^|[,;|/&(>→↔←]|<-|\b(?:and|or|on|to|via)\s)[\s*`]*(?!e\.g\b|i\.e\b)([a-z][\w-]*(?:\.[\w*>{}-]+)+)/i;
const MAX_GROUPS = 20;

/** Names that share one remark. The remark has the line of the first name. */
interface Group {
  code: 'untitled-subjects' | 'rewritten-names' | 'dropped-slashes';
  part: string;
  line: number | null;
  last: number | null;
  names: Set<string>;
}

const HTTP_ROUTE = /^(?:GET|POST|PUT|PATCH|DELETE|HEAD|OPTIONS)\s+\//;

/**
 * Collects the subjects that an importer finds in a file, and records what happened to each line, for the import's
 * report.
 */
export class Found {
  readonly lines: ReadLine[] = [];
  readonly remarks: Remark[] = [];
  readonly #subjects = new Map<string, PlannedSubject>();
  readonly #placeholders = new Map<string, Placeholder>();
  readonly #groups: Group[] = [];
  /** The sheet or file that is being read. */
  part = '';

  /** The planned subjects so far. */
  get subjects(): readonly PlannedSubject[] {
    return [...this.#subjects.values()];
  }

  /**
   * Adds the subject for a topic or subject name from the file. If the name occurs again, the new facts are added to
   * the same subject.
   *
   * @param why what the subject lacks of its entry
   */
  subject(name: string, line: number | null, facts: Partial<PlannedSubject> = {}, why: readonly Reason[] = []): void {
    const withDefaults = name.replaceAll(WITH_DEFAULT, (_, variable: string, value: string) => {
      this.remarks.push(remark('variable-default', line, { variable, value }));
      return value;
    });
    const { subject, placeholders, lost, doubts, hasEmptyToken } = readName(withDefaults);
    const refusal = whyNoSubject(name, subject, lost.length > 0);
    if (refusal !== null) return this.leftOut(name, line, refusal);
    for (const [variable] of subject.matchAll(BARE_VARIABLE))
      this.remarks.push(remark('looks-like-variable', line, { variable }));
    this.remarks.push(...doubts.map((doubt) => placed(doubt, line)));
    // A name that loses a part has a reason of its own.
    if (hasEmptyToken) this.#add('dropped-slashes', `${name} as ${subject}`, line);
    else if (withDefaults.trim() !== subject && lost.length === 0)
      this.#add('rewritten-names', `${name} as ${subject}`, line);
    const known = this.#subjects.get(subject);
    this.#subjects.set(subject, known === undefined ? { ...facts, subject } : joinSubject(known, facts));
    if (known)
      this.remarks.push(...doubtsOfRate(known, facts).map((doubt) => remark('doubtful-rate', line, { doubt })));
    const used = new Set(placeholderNames(subject));
    for (const placeholder of placeholders) if (used.has(placeholder.name)) this.#addPlaceholder(placeholder, line);
    const again =
      known === undefined || isOnlyServices(facts) ? [] : [reason('same-subject'), ...lostFacts(known, facts)];
    this.lines.push({
      part: this.part,
      line,
      found: name,
      is: 'subject',
      became: subject,
      why: [...why, ...lost, ...again],
    });
  }

  #addPlaceholder(placeholder: Placeholder, line: number | null): void {
    const known = this.#placeholders.get(placeholder.name);
    if (known === undefined) this.#placeholders.set(placeholder.name, placeholder);
    else if (JSON.stringify(known) !== JSON.stringify(placeholder))
      this.remarks.push(remark('other-placeholder', line, { placeholder: `{${known.name}}` }));
  }

  /** Like `subject`, for a name from free text. A name that does not look like a subject is reported as assumed. */
  written(name: string, line: number, facts: Partial<PlannedSubject> = {}, why: readonly Reason[] = []): void {
    if (/^https?:\/\//i.test(name)) return this.leftOut(name, line, reason('web-address'));
    this.subject(name, line, facts, why);
    const added = this.lines.at(-1);
    if (added?.is !== 'subject') return;
    this.remarks.push(...doubtOfSubject(name, added.became, line), ...assumedPlaceholders(name, line));
    if (/^[^/]+\.[^/]+\/./.test(withoutPlaceholders(name)))
      this.remarks.push(remark('slash-as-separator', line, { name }));
  }

  /**
   * Records that a subject, by default the last one added, is a guess: it looks like a subject, but no title or key
   * says that it is one.
   */
  guessed(added = this.lines.at(-1)): void {
    if (added?.is === 'subject') this.#add('untitled-subjects', added.found, added.line);
  }

  /** Adds a name to the last group, or starts a new group after a gap of a few lines. */
  #add(code: Group['code'], name: string, line: number | null): void {
    const group = this.#groups.findLast((one) => one.code === code);
    if (group?.part === this.part && ((line ?? 0) - (group.last ?? 0) <= 3 || this.#groups.length >= MAX_GROUPS)) {
      group.names.add(name);
      group.last = line;
    } else this.#groups.push({ code, part: this.part, line, last: line, names: new Set([name]) });
  }

  /** The remarks on the names that were guessed or rewritten, one for each group. */
  get nameRemarks(): Remark[] {
    return this.#groups.map(({ code, part, line, names }) => ({ ...remark(code, line, { names: [...names] }), part }));
  }

  /** Like `written`, for a name in a list. The words after it become its purpose, unless they look like more names. */
  listed(name: string, line: number, words: string, why: readonly Reason[] = []): void {
    if (!isPurpose(words)) this.written(name, line, {}, [reason('possible-name', { words }), ...why]);
    else this.written(name, line, words === '' ? {} : { purpose: words }, why);
    const further = this.lines.at(-1)?.is === 'subject' && isPurpose(words) ? FURTHER_NAME.exec(words)?.[1] : undefined;
    if (further !== undefined) this.remarks.push(remark('name-in-purpose', line, { further, name }));
  }

  leftOut(name: string, line: number | null, why: Reason | readonly Reason[], count = 1): void {
    this.lines.push({
      part: this.part,
      line,
      found: name,
      is: 'left out',
      became: '',
      why: [why].flat(),
      ...(count > 1 && { count }),
    });
  }

  /**
   * Adds a remark that lists the lines of `text` from which nothing was imported. The line numbers in `taken` count as
   * imported.
   */
  addUnnamedLines(text: string, taken: readonly number[] = []): void {
    this.remarks.push(...unnamedLines(text, this.lines, taken));
  }

  /**
   * Builds the result of the import from the collected subjects.
   *
   * @param parts the other parts of the design that the file defines, such as its roles
   */
  imported(kind: string, name: string, parts: Partial<Design> = {}): ImportedDesign {
    const placeholders = [...this.#placeholders.values()];
    const design = { ...emptyDesign(name), placeholders, subjects: [...this.#subjects.values()], ...parts };
    return { kind, design, remarks: [...this.remarks, ...this.nameRemarks], lines: this.lines, parts: [] };
  }

  /**
   * Like `imported`, for a file that also has stream or consumer configurations. Subjects that occur only in those
   * configurations are listed first.
   */
  withConfigs(
    kind: string,
    name: string,
    streams: readonly PlannedStream[],
    consumers: readonly PlannedConsumer[],
  ): ImportedDesign {
    const planned = designOf({ name, streams: [...streams], consumers: [...consumers] });
    const named = planned.subjects.filter((subject) => !this.#subjects.has(subject.subject));
    return this.imported(kind, name, {
      ...planned,
      placeholders: [...this.#placeholders.values()],
      subjects: [...named, ...this.subjects],
    });
  }
}

/**
 * Whether `facts` has only publishers or subscribers. That is typical of a file that repeats a subject for each service
 * that uses it.
 */
function isOnlyServices(facts: Partial<PlannedSubject>): boolean {
  const given = Object.keys(facts);
  return given.length > 0 && given.every((fact) => fact === 'publishers' || fact === 'subscribers');
}

/**
 * Describes the properties that are dropped when a file mentions a subject again: those in `facts` that contradict the
 * values in `known`.
 */
function lostFacts(known: PlannedSubject, facts: Partial<PlannedSubject>): Reason[] {
  return conflictingFields(known, facts).map((field) => reason('other-value', { field, value: String(facts[field]) }));
}

function whyNoSubject(name: string, subject: string, isCut: boolean): Reason | null {
  if (HTTP_ROUTE.test(name)) return reason('http-route');
  if (subject === '') return reason('no-subject');
  if (subject === '>') return reason(isCut ? 'leading-wildcard' : 'every-subject');
  if (/^\/?\$SYS\//.test(name)) return reason('of-broker');
  return /^__(?:consumer_offsets|transaction_state|share_group_state)$/.test(name) ? reason('of-kafka') : null;
}
