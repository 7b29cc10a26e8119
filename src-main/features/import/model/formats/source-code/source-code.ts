import { Found } from '../../found.ts';
import type { ImportFormat } from '../../imported-design.ts';
import { placed, reason, remark, wildcardFor } from '../../remarks/remark.ts';
import { formatWhy, sentenceOf } from '../../remarks/sentence.ts';
import { isMarkdown } from '../../source/other-kinds.ts';
import type { ImportSource } from '../../source/source.ts';
import { isFileOrHost, subjectOf } from '../../values/read-name.ts';
import { CLIENT_CALL, createdByProgram } from './client-calls.ts';
import { commentsOf, phrasesIn, withoutBlockComments } from './source-comments.ts';
import {
  ABOUT,
  constantsOf,
  doubtsOf,
  isGuessed,
  TEXT,
  USES,
  whyLeftOut,
  type Candidate,
  type Constants,
} from './source-doubts.ts';
import { escapedStrings, itemsWithoutString } from './source-rest.ts';

/** Matches a declaration in a programming language, which shows that the text is source code. */
const CODE =
  /^\s*(?:(?:export|public|private|internal|protected|static|final|readonly|pub|abstract|sealed|data)\s+)*(?:const|let|var|val|enum|class|interface|object|struct|static|String|package|func|def|type)\b[^\n]*(?:[={(;]|$)/m;
/**
 * Matches a definition without a keyword: a constant of Python or Ruby such as `TOPIC = "a"`, a list or a map of texts,
 * or the exports of CommonJS. A shell variable has no spaces around the `=`.
 */
const CONSTANT =
  /^_*[A-Z][A-Z\d_]*(?:: \w+)? = (?:[\w.]+\()?f?["']|^\w+_(?:subject|topic) = f?["']|^\w+(?:: [\w[\], .]+)? = [[({]\s*(?:\w+: )?f?["']|^(?:module\.)?exports\b[\w.]* = /m;
/**
 * Matches a function, an import or a constant of Python. In a file that has one, a line that begins with `#` is a
 * comment, not a Markdown heading.
 */
const PYTHON = /^\s*def \w+\(.*:\s*$|^from [\w.]+ import |^import [\w.]+$|^[A-Z][A-Z\d_]*(?:: [\w.[\]]+)? = f?["']/m;
/** Matches a line that neither YAML nor a page has, although a short program can be valid as either. */
const ONLY_CODE = new RegExp(
  [
    /^def \w+\(|^class \w+(?:\(.*\))?:\s*$/,
    /^[A-Z][A-Z\d_]*(?:: [\w.[\], ]+ = | = \{\s*["'])/,
    /^(?:(?:export|const|val|let|var) )+\w+(?::[^=\n]+)? = /,
    /^export (?:default|type) |^(?:await )?\w+(?:\.\w+)+\(["']/,
    /^(?:def)?module [A-Z][\w.:]*(?: do)?$/,
    /^#define \w+\s+"|^\s*(?:static |inline )*constexpr /,
  ]
    .map(({ source }) => source)
    .join('|'),
  'm',
);
/** Matches a line of a shell script, which can have a program in a here-document. */
const SHELL = /^#!.*sh\b|^(?:nats \w+ \w|[\w/.]*kafka-topics|rpk )|^(?:fi|done|esac)$|\s--\w.*\\\n\s*\|/m;
/** Matches a line of a page, a table or a .proto file. */
const OTHER = /^```|^~~~|^\s*\|(?!\|).*\|\s*$|^\s*\|\s*:?-|^\s*syntax\s*=/m;
/** Lines with log or error messages. */
const LOG_LINE = /\blog(?:ger|ging)?\b|Logger|\bconsole\b|(?<![Ss])print|Error\(/;
/** Matches the syntax that precedes an assigned value, such as `name =` or `name:`. */
const LABEL = /[\w\s>\])][=:]\s*[[{]?\s*$|@\w+[( ]$|^#define \w+\s+$/;
const DECLARED =
  /\b(?:enum|class|object|struct|interface|const|let|var|val|func|function|def|fn|fun|type|(?:def)?module)\s+(\w+)/;
/** Matches the first line of a list or a map that is assigned without a keyword, as in Python. */
const OPENS = /^\s*(\w+)(?::[^=]+)? = [[({]\s*$/;
/** Matches import statements, whose strings are names of files and packages. */
const LOADS = /^\s*(?:import|from|package|using|use|require|#include|namespace)\b/;
const GO_IMPORTS = /^import \([^()]*\)/gm;
/** Matches a line that is only a comment, such as a constant that is no longer used. */
const COMMENT = /^\s*(?:\/[/*]|\*\s|#\s|--\s)/;

/**
 * Imports subjects from source code: the strings in constants, enums and calls whose names refer to subjects, such as
 * `SubjectOrderPaid = "orders.%s.paid"`.
 */
export const importSourceCode: ImportFormat = (source) => {
  if (!isProgram(source)) return null;
  const found = namesIn(source);
  if (found.subjects.length === 0) return null;
  found.addUnnamedLines(source.text);
  found.remarks.push(remark('not-parsed', null), ...createdByProgram(withoutBlockComments(source.text)));
  return found.imported('Names in source code', source.name);
};

/** Says why a program gives no subject; `null` for any other text, and for one without names or calls. */
export function whyNothingInCode(source: ImportSource): string | null {
  if (!isProgram(source)) return null;
  const [calls] = createdByProgram(withoutBlockComments(source.text));
  const [first] = namesIn(source).lines;
  if (calls !== undefined) return sentenceOf(calls);
  return first === undefined
    ? null
    : `Jetlab can take none of its names. Line ${first.line}: ${first.found}. ${formatWhy(first.why)}`;
}

function namesIn(source: ImportSource): Found {
  const found = new Found();
  const code = withoutBlockComments(source.text);
  const constants = constantsOf(code);
  for (const line of linesAboutSubjects(code, source)) readLine(line, constants, found);
  return found;
}

/** Whether a text is source code. */
export function isProgram(source: ImportSource): boolean {
  const { text } = source;
  if (SHELL.test(text) || OTHER.test(withoutBlockComments(text))) return false;
  if (ONLY_CODE.test(text) || (CLIENT_CALL.test(text) && !isMarkdown(source))) return true;
  if (!/;\s*$/m.test(text) && typeof source.documents[0] === 'object') return false;
  return PYTHON.test(text) || (!/^#{1,6}\s/m.test(text) && (CODE.test(text) || CONSTANT.test(text)));
}

interface CodeLine extends Pick<Candidate, 'words' | 'isInside' | 'isAbout'> {
  number: number;
  /** The line as it is in the file. */
  written: string;
  /** The line without block comments. */
  code: string;
  /** The line above, the line itself and the line below, each with its strings joined. */
  joined: [above: string, own: string, below: string];
}

function* linesAboutSubjects(code: string, source: ImportSource): Generator<CodeLine> {
  // A file name such as `topics` suggests that the file lists subjects. Ignore it if the text has `--` options, because
  // a script that creates topics can have such a name too.
  const isOfSubjects = ABOUT.test(source.name) && !/\s--\w/.test(code);
  const around: { depth: number; isAbout: boolean }[] = [];
  const codeLines = code.replaceAll(GO_IMPORTS, (block) => block.replaceAll(/.+/g, '')).split('\n');
  const lines = codeLines.map(withJoinedStrings);
  for (const [at, line] of lines.entries()) {
    if (line.trim() === '' || LOADS.test(line) || COMMENT.test(line)) continue;
    const depth = /^\s*/.exec(line)?.[0].length ?? 0;
    while ((around.at(-1)?.depth ?? -1) >= depth) around.pop();
    const words = line.replaceAll(TEXT, '');
    const isInside = around.at(-1)?.isAbout ?? false;
    const isAbout = isInside || ABOUT.test(words);
    around.push({ depth, isAbout: isInside || ABOUT.test((DECLARED.exec(words) ?? OPENS.exec(words))?.[1] ?? '') });
    if (LOG_LINE.test(words) || !(isAbout || USES.test(words) || isOfSubjects)) continue;
    yield {
      number: at + 1,
      written: source.textOf(at + 1),
      code: codeLines[at] ?? '',
      joined: [lines[at - 1] ?? '', line, lines[at + 1] ?? ''],
      words,
      isInside,
      isAbout,
    };
  }
}

function readLine(codeLine: CodeLine, constants: Constants, found: Found): void {
  const { number, written, words, isInside, isAbout } = codeLine;
  const [above, line, below] = codeLine.joined;
  const { code: statement, purpose, dropped } = commentsOf(codeLine.code, written);
  const parts = [...dropped, ...unreadParts(statement, codeLine)];
  const known = found.lines.length;
  const passed: string[] = [];
  let end = 0;
  for (const { index, 0: quoted, 2: text = '' } of withJoinedStrings(statement).matchAll(TEXT)) {
    const label = line.slice(end, index);
    end = index + quoted.length;
    const name = withWildcards(text);
    const isWhole = subjectOf(name).includes('.') || ((isInside || ABOUT.test(label)) && LABEL.test(label));
    // A topic can begin with a slash. In any other call, such a text is more likely a path.
    const called = /\b(?![A-Z\d_]+\()(\w+)\([^()]*$/.exec(label)?.[1];
    const isTopic = called === undefined ? isInside || LABEL.test(label) : /publish|subscribe/i.test(called);
    const bare = isTopic ? name.replace(/^\//, '') : name;
    if (!isWhole || isFileOrHost(name) || !/^[^./:][^()=;,]*[^./:]$/.test(bare)) {
      // A string before a colon or `=>` is a key, so do not report it.
      if (text !== '' && !/^\s*(?::|=>)/.test(line.slice(end))) passed.push(text);
      continue;
    }
    const [head, tail] = [line.slice(0, index).replaceAll(TEXT, ''), line.slice(end)];
    const [before, after] = [label.trim() === '' ? above : label, tail.trim() || below];
    const candidate = { name, words, head, tail, label, before, after, isInside, isAbout };
    const why = whyLeftOut(candidate, text);
    if (why !== null) {
      found.leftOut(name, number, why);
      continue;
    }
    found.written(
      name,
      number,
      purpose === '' ? {} : { purpose },
      parts.length === 0 ? [] : [reason('rest-of-line', { parts })],
    );
    if (found.lines.at(-1)?.is !== 'subject') continue;
    if (isGuessed(candidate) || (bare !== name && !isInside && !ABOUT.test(label))) found.guessed();
    found.remarks.push(...doubtsOf(candidate, constants).map((doubt) => placed(doubt, number)));
    if (name !== text || (name.includes('*') && !written.includes(name)))
      found.remarks.push(wildcardFor(subjectOf(name), 'a name that the program fills in', number));
  }
  const own = found.lines.slice(known);
  if (own.length === 0) return;
  // The details are named with a subject. A line without one still counts as read.
  if (parts.length > 0 && own.every(({ is }) => is === 'left out'))
    found.remarks.push(remark('rest-of-line', number, { parts }));
  if (isAbout || /subscribe/i.test(words)) for (const text of passed) found.leftOut(text, number, reason('other-text'));
}

/** The parts of a statement that may be subjects, but that Jetlab does not read. */
function unreadParts(statement: string, { words, isAbout }: CodeLine): string[] {
  const texts = new Set([
    ...(isAbout ? phrasesIn(statement) : []),
    ...(/publish|request/i.test(words) && !isAbout ? [] : escapedStrings(statement)),
  ]);
  return [
    ...Array.from(texts, (text) => `the text ${text}`),
    // Of the arguments of a call, only a constant is likely to be another subject.
    ...itemsWithoutString(statement).filter((item) => !USES.test(words) || /^(?:\w+\.)?[A-Z]\w*$/.test(item)),
  ];
}

/** Joins strings that a program adds up: `"a" + ".b"` becomes `"a.b"`, and `"a." + id + ".b"` becomes `"a.*.b"`. */
function withJoinedStrings(line: string): string {
  return line.replaceAll(/(["'])\s*\+\s*\1/g, '').replaceAll(/\.(["'])\s*\+\s*[\w.()]+\s*\+\s*\1\./g, '.*.');
}

/** Puts `*` wherever the program fills in a value: in place of `%s` or `{}`, and after a trailing `.` or `/`. */
function withWildcards(text: string): string {
  return text.replaceAll(/%[sdvq]|\{\}/g, '*').replace(/[./]$/, '$&*');
}
