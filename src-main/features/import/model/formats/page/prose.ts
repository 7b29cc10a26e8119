import { hasWildcard, isSubset } from '#domain/subject/subject.ts';
import { tokensOf } from '#domain/subject/tokens.ts';
import type { PlannedStream } from '#features/design/model/document.ts';
import { toPattern } from '#features/design/model/tokens.ts';
import { Found } from '../../found.ts';
import { designOf, isSystemSubject, type ImportFormat } from '../../imported-design.ts';
import { underSubjects } from '../../remarks/name-places.ts';
import { assumed } from '../../remarks/remark.ts';
import { isMarkdown } from '../../source/other-kinds.ts';
import { isFileOrHost, subjectOf } from '../../values/read-name.ts';
import { withoutSeparator } from '../list/list-line.ts';
import { streamsIn } from './stream-sections.ts';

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
  remark: string;
  /** Whether the name occurs inside a sentence, a script or an example, rather than at the start of a list item. */
  isGuessed: boolean;
}

const SEVERAL_TOKENS = /^(?![\d.]+$)[^\s.:()=;,"']+(?:\.[^\s.:()=;,"']+)+$/;
const GENERAL = /\b(?:formats?|structure|schema|conventions?|general|template)\b/i;
const EXAMPLE = /\b(?:examples?|e\.g\.|for instance)\b/i;
const ABOUT =
  /\b(?:subjects?|topics?|channels?|publish\w*|subscri\w*|listens?|emits?|sends?|receives?|requests?|events?)\b/i;
/** Matches a heading or list item that consists of one name, optionally in emphasis and followed by a remark. */
const NAME_ALONE = /^\s*(?:[-*+]|\d+[.)]|#+)\s+(\*{0,3})((?:[^\s`*.]|\*\.)\S*?)\1(?=\s*$|\s*:\s|\s+[-–—(])/;
/** Matches a line that begins with a name of several tokens, or that is a single name. */
const LIST_LINE = /^["'/$]?[\w-]+(?:[./][\w*>{}+#-]+)+(?:[\s"',]|$)|^[a-z][\w-]*$/;
/** The languages of the code blocks that are searched for subject names. */
const LISTS = /^(?:|text|txt|plaintext|plain|bash|sh|shell|console|nginx|nats)$/i;

/** Imports a Markdown page that describes subjects in its text: in inline code, and in code blocks that list them. */
export const importProse: ImportFormat = (source) => {
  if (!/^#{1,6}\s|^```|^[-*] .*`/m.test(source.text) || typeof source.documents[0] === 'object') return null;
  // The comments of a script look like headings.
  if (source.text.startsWith('#!')) return null;
  const lines = source.text.split('\n');
  const streams = streamsIn(lines);
  const { mentions, passed } = mentionsIn(lines, new Set(streams.flatMap((stream) => stream.lines)), source.name);
  // In a plain list of names and in a configuration, `#` begins a comment.
  const isConf = /^\w+:? *\{$/m.test(source.text) && !/^\s*(?:```|~~~)/m.test(source.text);
  const hasComments = isConf || (!isMarkdown(source) && lines.some((line) => LIST_LINE.test(line)));
  const isComment = ({ line }: Mention): boolean => hasComments && /^\s*#/.test(source.textOf(line));
  if (streams.length === 0 && mentions.every(isComment)) return null;
  const found = new Found();
  found.remarks.push(...streams.flatMap(({ remarks }) => remarks));
  const patterns = patternsIn(mentions);
  const isSaid = underSubjects(source.text, source.name);
  for (const mention of mentions) {
    const pattern = patterns.get(mention);
    if (pattern !== undefined) {
      const name = pattern === toPattern(mention.subject) ? mention.name : pattern;
      const why = name === mention.name ? '' : 'Its examples have several tokens at the end.';
      found.listed(name, mention.line, mention.remark, why);
      if (mention.isGuessed)
        found.remarks.push(
          assumed(`Jetlab takes ${mention.name} as a subject, from the text around it.`, mention.line),
        );
      // Treat an indented item as a guess too: it usually describes the item above it, such as a field of the payload.
      // A name after a single `#` can be commented out.
      else if (!isSaid(mention.line) || /^(?:\s{2,}[-*+]|\s*# )/.test(source.textOf(mention.line))) found.guessed();
    } else {
      const why =
        mention.is === 'general' ? 'It looks like the general form of others.' : 'Jetlab takes it as an example.';
      found.leftOut(mention.name, mention.line, why);
    }
  }
  const planned: PlannedStream[] = streams.map((stream) => stream.stream);
  for (const {
    stream,
    lines: [line = null],
    problems,
  } of streams) {
    const why = problems.length === 0 ? '' : `Left out: ${problems.join(', ')}.`;
    found.lines.push({ part: '', line, found: stream.name, is: 'stream', became: stream.name, why });
  }
  const takenLines = new Set(found.lines.map(({ line }) => line));
  for (const { name, line } of passed)
    if (takenLines.has(line))
      found.leftOut(name, line, 'It looks like a word, code, a file, a host or a subject of the system.');
  found.addUnnamedLines(
    source.text,
    streams.flatMap((stream) => stream.lines),
  );
  const { subjects } = found.subjects.length > 0 ? found : designOf({ name: '', streams: planned });
  return found.imported('Text with subjects', source.name, { streams: planned, subjects: [...subjects] });
};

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
function mentionsIn(lines: readonly string[], taken: ReadonlySet<number>, fileName: string) {
  const mentions: Mention[] = [];
  const passed: { name: string; line: number }[] = [];
  let fence: { isList: boolean; isScript: boolean; isGeneral: boolean } | null = null;
  let before = '';
  const isSaid = underSubjects(lines.join('\n'), fileName);
  const hasTopics = [fileName, ...lines].some((line) => /mqtt|\btopics?\b/i.test(line));
  for (const [at, text] of lines.entries()) {
    const add = (name: string, is: Mention['is'], remark: string, isGuessed = false): void => {
      const subject = subjectOf(name);
      const isPath = isGuessed && !hasTopics && name.includes('/');
      if (!SEVERAL_TOKENS.test(subject) || isPath || isFileOrHost(name) || isSystemSubject(subject))
        return void passed.push({ name, line: at + 1 });
      const isOpen = tokensOf(subject).every((token) => token.is !== 'literal');
      mentions.push({ name, subject, line: at + 1, is: isOpen ? 'general' : is, remark, isGuessed });
    };
    const language = /^\s*```\s*([\w+-]*)/.exec(text)?.[1];
    if (language !== undefined) {
      fence =
        fence === null
          ? { isList: LISTS.test(language), isScript: /sh|console/i.test(language), isGeneral: GENERAL.test(before) }
          : null;
    } else if (fence !== null) {
      const [name = '', ...words] = text.trim().split(/\s+/);
      const remark = withoutSeparator(words.join(' '));
      if (fence.isList && !name.startsWith('#!'))
        add(name, fence.isGeneral && /[{<[]/.test(name) ? 'general' : 'example', remark, fence.isScript);
    } else if (!taken.has(at + 1)) {
      const codes = [...text.matchAll(/`([^`]+)`/g)];
      const [start = '', , alone = ''] = NAME_ALONE.exec(text) ?? [];
      // A name with slashes can be a file path, so accept it only on a page about topics.
      if (codes.length === 0 && (hasTopics || !alone.includes('/')))
        add(alone, 'defined', remarkIn(text.slice(start.length)));
      const isItem = /^\s*(?:[-*+]|\d+[.)]|#+)\s+(?:\*\*)?`/.test(text);
      const remark = isItem ? remarkIn(text.replace(/^.*?`[^`]+`/, '')) : '';
      // What touches the closing backtick can belong to the name.
      const mayGoOn = /^[^`]*`[^`]+`(?![\s:,;–—]|\*\*|\.?$)/.test(text);
      const label = text.slice(0, codes[0]?.index ?? 0);
      const is = GENERAL.test(label) ? 'general' : EXAMPLE.test(label) ? 'example' : 'defined';
      if (
        isItem ||
        is !== 'defined' ||
        ABOUT.test(label) ||
        (/^\s*[-*+] .*[:–—-][\s*]+$/.test(label) && isSaid(at + 1))
      )
        for (const [i, [, name = '']] of codes.entries())
          add(name, is, i === 0 ? remark : '', !isItem || mayGoOn || i > 0);
    }
    if (text.trim() !== '' && fence === null) before = text;
  }
  return { mentions, passed };
}

/** The remark after a name, without the separator. */
function remarkIn(rest: string): string {
  return withoutSeparator(rest.replace(/^:?\*\*/, ''));
}
