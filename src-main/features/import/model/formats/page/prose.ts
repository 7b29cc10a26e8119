import { hasWildcard, isSubset } from '#basics/subject/subject.ts';
import { tokensOf } from '#basics/subject/tokens.ts';
import { toPattern } from '#features/design/model/tokens.ts';
import { Found } from '../../found.ts';
import { isSystemSubject, type ImportedDesign } from '../../imported-design.ts';
import { underSubjects } from '../../remarks/name-places.ts';
import { reason, remark } from '../../remarks/remark.ts';
import { isMarkdown } from '../../source/other-kinds.ts';
import type { ImportSource } from '../../source/source.ts';
import { isFileOrHost, subjectOf } from '../../values/read-name.ts';
import { withoutSeparator } from '../list/list-line.ts';
import { type Block } from './blocks.ts';

/** A name in the text, classified by the words around it. */
interface Mention {
  name: string;
  subject: string;
  line: number;
  /**
   * `defined`: the text names it as a subject. `general`: a pattern that describes several other names. `example`: it
   * is in a code block, and may be just one value of a pattern.
   */
  is: 'defined' | 'general' | 'example';
  purpose: string;
  /** Whether the name occurs inside a sentence, a script or an example, rather than at the start of a list item. */
  isGuessed: boolean;
}

const SEVERAL_TOKENS = /^(?![\d.]+$)[^\s.:()=;,"']+(?:\.[^\s.:()=;,"']+)+$/;
const GENERAL = /\b(?:formats?|structure|schema|conventions?|general|template)\b/i;
const EXAMPLE = /\b(?:examples?|e\.g\.|for instance)\b/i;
const ABOUT =
  /\b(?:subjects?|topics?|channels?|publish\w*|subscri\w*|listens?|emits?|sends?|receives?|requests?|events?)\b/i;
/** Matches a heading or list item that consists of one name, optionally in emphasis and followed by a remark. */
const NAME_ALONE = /^(\*{0,3})((?:[^\s`*.]|\*\.)\S*?)\1(?=\s*$|\s*:\s|\s+[-–—(])/;
/** Matches a line that begins with a name of several tokens, or that is a single name. */
const LIST_LINE = /^["'/$]?[\w-]+(?:[./][\w*>{}+#-]+)+(?:[\s"',]|$)|^[a-z][\w-]*$/;
/** The languages of the code blocks that are searched for subject names. */
const LISTS = /^(?:|text|txt|plaintext|plain|bash|sh|shell|console|nginx|nats)$/i;

/**
 * The subjects that a page has in inline code, and in code blocks that list them; `null` if there are none.
 *
 * @param taken the lines that are read otherwise
 */
export function proseOf(
  blocks: readonly Block[],
  taken: ReadonlySet<number>,
  source: ImportSource,
): ImportedDesign | null {
  const lines = source.text.split('\n');
  const { mentions, passed } = mentionsIn(blocks, taken, source);
  // In a plain list of names and in a configuration, `#` begins a comment.
  const isConf = /^\w+:? *\{$/m.test(source.text) && !/^\s*(?:```|~~~)/m.test(source.text);
  const hasComments = isConf || (!isMarkdown(source) && lines.some((line) => LIST_LINE.test(line)));
  const isComment = ({ line }: Mention): boolean => hasComments && /^\s*#/.test(source.textOf(line));
  if (mentions.every(isComment)) return null;
  const found = new Found();
  const patterns = patternsIn(mentions);
  const isSaid = underSubjects(source.text, source.name);
  for (const mention of mentions) {
    const pattern = patterns.get(mention);
    if (pattern !== undefined) {
      const name = pattern === toPattern(mention.subject) ? mention.name : pattern;
      const why = name === mention.name ? [] : [reason('longer-examples')];
      found.listed(name, mention.line, mention.purpose, why);
      if (mention.isGuessed) found.remarks.push(remark('subject-from-text', mention.line, { name: mention.name }));
      // Treat an indented item as a guess too: it usually describes the item above it, such as a field of the payload.
      // A name after a single `#` can be commented out.
      else if (!isSaid(mention.line) || /^(?:\s{2,}[-*+]|\s*# )/.test(source.textOf(mention.line))) found.guessed();
    } else {
      const why = reason(mention.is === 'general' ? 'general-form' : 'example');
      found.leftOut(mention.name, mention.line, why);
    }
  }
  const takenLines = new Set(found.lines.map(({ line }) => line));
  for (const { name, line } of passed) if (takenLines.has(line)) found.leftOut(name, line, reason('other-word'));
  return found.imported('Text with subjects', source.name);
}

/** Selects the mentions that become subjects of the design, and maps each to its subject pattern. */
function patternsIn(mentions: readonly Mention[]): Map<Mention, string> {
  const patterns = new Map<Mention, string>();
  const of = (is: Mention['is']): (readonly [Mention, string])[] =>
    mentions.filter((mention) => mention.is === is).map((mention) => [mention, toPattern(mention.subject)]);
  // `known` holds all accepted patterns, and `wide` the few that have a wildcard. Only a wildcard can cover another
  // pattern, so the subset check runs only against `wide`.
  const known = new Set<string>();
  const put = (mention: Mention, pattern: string): void => {
    patterns.set(mention, pattern);
    known.add(pattern);
    if (hasWildcard(pattern)) wide.add(pattern);
  };
  const wide = new Set<string>();
  const covers = (pattern: string): boolean => known.has(pattern) || [...wide].some((item) => isSubset(pattern, item));
  for (const [mention, pattern] of of('defined')) put(mention, pattern);
  for (const [mention, pattern] of of('general')) {
    const isUsed = [...patterns.values()].some((other) => isSubset(other, pattern));
    if (!isUsed && /[^.*]/.test(pattern)) put(mention, pattern);
  }
  for (const [, pattern] of of('example')) {
    if (covers(pattern)) continue;
    const [general, short = ''] =
      [...patterns].find(([{ is }, one]) => is === 'general' && isSubset(pattern, one.replace(/\.\*$/, '.>'))) ?? [];
    if (general !== undefined) put(general, short.replace(/\.\*$/, '.>'));
  }
  // A wildcard in a code block is usually a subscription, so skip it unless the page has no other subjects.
  const hasOthers = patterns.size > 0;
  for (const [mention, pattern] of of('example'))
    if (!covers(pattern) && !(hasOthers && hasWildcard(mention.subject))) put(mention, pattern);
  return patterns;
}

/**
 * Finds the names that can be subjects (`mentions`). `passed` lists the names that were considered but rejected, such
 * as single words and file names.
 */
function mentionsIn(blocks: readonly Block[], taken: ReadonlySet<number>, source: ImportSource) {
  const mentions: Mention[] = [];
  const passed: { name: string; line: number }[] = [];
  const isSaid = underSubjects(source.text, source.name);
  const hasTopics = /mqtt|\btopics?\b/i.test(`${source.name} ${source.text}`);
  const add = (name: string, line: number, is: Mention['is'], purpose: string, isGuessed = false): void => {
    const subject = subjectOf(name);
    const isPath = (isGuessed || /^[~.]|^[^A-Z].*\s/.test(name)) && !hasTopics && name.includes('/');
    if (!SEVERAL_TOKENS.test(subject) || isPath || isFileOrHost(name) || isSystemSubject(subject))
      return void passed.push({ name, line });
    const isOpen = tokensOf(subject).every((token) => token.is !== 'literal');
    mentions.push({ name, subject, line, is: isOpen ? 'general' : is, purpose, isGuessed });
  };
  let before = '';
  for (const block of blocks) {
    if (block.is === 'code') {
      for (const [at, text] of block.isFenced && LISTS.test(block.language) ? block.text.split('\n').entries() : []) {
        const [name = '', ...words] = text.trim().split(/\s+/);
        const is = GENERAL.test(before) && /[{<[]/.test(name) ? 'general' : 'example';
        if (!name.startsWith('#!'))
          add(name, block.line + at, is, withoutSeparator(words.join(' ')), /sh|console/i.test(block.language));
      }
      continue;
    }
    for (const [at, { text, line, codes }] of block.lines.entries()) {
      before = text;
      if (taken.has(line)) continue;
      const isTitle = block.is !== 'paragraph' && at === 0 && /^\s*[-*+#\d>]/.test(source.textOf(line));
      const [start = '', , alone = ''] = (isTitle && NAME_ALONE.exec(text)) || [];
      // A name with slashes can be a file path, so accept it only on a page about topics.
      if (codes.length === 0 && (hasTopics || !alone.includes('/')))
        add(alone, line, 'defined', purposeIn(text.slice(start.length)));
      const isItem = isTitle && /^(?:\*\*)?`/.test(text);
      // What touches the closing backtick can belong to the name.
      const mayGoOn = /^[^`]*`[^`]+`(?![\s:,;–—]|\*\*|\.?$)/.test(text);
      const label = text.split('`', 1)[0] ?? '';
      const is = GENERAL.test(label) ? 'general' : EXAMPLE.test(label) ? 'example' : 'defined';
      if (
        !isItem &&
        is === 'defined' &&
        !ABOUT.test(label) &&
        !(block.is === 'item' && /[:–—-][\s*]+$/.test(label) && isSaid(line))
      )
        continue;
      for (const [index, name] of codes.entries())
        add(
          name,
          line,
          is,
          isItem && index === 0 ? purposeIn(text.replace(/^.*?`[^`]+`/, '')) : '',
          !isItem || mayGoOn || index > 0,
        );
    }
  }
  return { mentions, passed };
}

/** The words after a name, without the separator. */
function purposeIn(rest: string): string {
  return withoutSeparator(rest.replace(/^:?\*\*/, ''));
}
