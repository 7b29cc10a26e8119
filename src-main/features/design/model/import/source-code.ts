import { Found } from './found.ts';
import type { ImportFormat } from './imported-design.ts';
import { isInExpression } from './in-expression.ts';
import { isFileOrHost, subjectOf } from './read-name.ts';
import { assumed, assumedWildcard, leftOut } from './remark.ts';
import { commentsOf, phrasesIn, withoutBlockComments } from './source-comments.ts';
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
const PYTHON = /^\s*def \w+\(.*:\s*$|^from [\w.]+ import |^import [\w.]+$|^[A-Z][A-Z\d_]*(?:: \w+)? = f?["']/m;
const OTHER = /^#!.*sh\b|^```|^\s*\||^\s*syntax\s*=/m;
/** Matches identifiers of constants, types and functions that contain a word such as subject, topic or channel. */
const ABOUT = /(?:[Ss]ubj(?:ect)?|[Tt]opic|[Cc]hannel|[Rr]outing_?[Kk]ey)s?(?![a-z])|SUBJ|TOPIC|CHANNEL|ROUTING_?KEY/;
const USES = /\b(?:publish|subscribe|request)\w*\(|@(?:Message|Event)Pattern\(/i;
/** Lines with log or error messages. */
const LOG_LINE = /\blog(?:ger|ging)?\b|Logger|\bconsole\b|(?<![Ss])print|Error\(/;
/** Matches the syntax that precedes an assigned value, such as `name =` or `name:`. */
const LABEL = /[\w\s>\])][=:]\s*[[{]?\s*$|@\w+\($/;
const DECLARED = /\b(?:enum|class|object|struct|interface|const|let|var|val)\s+(\w+)/;
/** Matches import statements, whose strings are names of files and packages. */
const LOADS = /^\s*(?:import|from|package|using|use|require|#include|namespace)\b/;
/** Matches a line that is only a comment, such as a constant that is no longer used. */
const COMMENT = /^\s*(?:\/[/*]|\*\s|#\s|--\s)/;
/**
 * Matches an identifier in which "subject" has another meaning, as for a mail or a certificate, or that names a
 * setting.
 */
const OTHER_MEANING =
  /mail|jwt|cert|tls|slack|schema|claim|config|setting|propert|header|regex|ignore|exclude|\b(?:type|class|description|handler)\W?:|(?<![a-z])env(?![a-z])/i;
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
const TEXT = /(["'`])((?:\$?\{[^{}"'`]*\}|(?!\1)[^\\\s])*)\1/g;

/** The remark that each import of source code has. */
export const NOT_PARSED =
  'Jetlab does not parse the program. It picks texts by the words beside them, so it can miss a subject or take a wrong one.';

/**
 * Imports subjects from source code: the strings in constants, enums and calls whose names refer to subjects, such as
 * `SubjectOrderPaid = "orders.%s.paid"`.
 */
export const importSourceCode: ImportFormat = (source) => {
  const isProgram = /;\s*$|^def \w+\(/m.test(source.text) || typeof source.documents[0] !== 'object';
  if (!isProgram || OTHER.test(source.text) || ![CODE, CONSTANT, PYTHON].some((sign) => sign.test(source.text)))
    return null;
  if (/^#{1,6}\s/m.test(source.text) && !PYTHON.test(source.text)) return null;
  const found = new Found();
  const code = withoutBlockComments(source.text);
  const constants = new Set(Array.from(code.matchAll(/\b(\w+)(?:: ?\w+)? *:?= *f?["'`]/g), ([, name]) => name));
  const continued = new Set(Array.from(code.matchAll(CONTINUED), ([, added, filled]) => added ?? filled));
  const assignments = Map.groupBy(code.match(/^\w+(?= = )/gm) ?? [], String);
  const around: { depth: number; isAbout: boolean }[] = [];
  // A file name such as `topics` suggests that the file lists subjects. Ignore it if the text has `--` options, because
  // a script that creates topics can have such a name too.
  const isOfSubjects = ABOUT.test(source.name) && !/\s--\w/.test(code);
  const codeLines = code.split('\n');
  const lines = codeLines.map(withJoinedStrings);
  for (const [at, line] of lines.entries()) {
    if (line.trim() === '' || LOADS.test(line) || COMMENT.test(line)) continue;
    const depth = /^\s*/.exec(line)?.[0].length ?? 0;
    while ((around.at(-1)?.depth ?? -1) >= depth) around.pop();
    const words = line.replaceAll(TEXT, '');
    const isInside = around.at(-1)?.isAbout ?? false;
    const isAbout = isInside || ABOUT.test(words);
    around.push({ depth, isAbout: isInside || ABOUT.test(DECLARED.exec(words)?.[1] ?? '') });
    if (LOG_LINE.test(words) || !(isAbout || USES.test(words) || isOfSubjects)) continue;
    const { code: statement, purpose, dropped } = commentsOf(codeLines[at] ?? '', source.textOf(at + 1));
    const texts = new Set([
      ...(isAbout ? phrasesIn(statement) : []),
      ...(/publish|request/i.test(words) && !isAbout ? [] : escapedStrings(statement)),
    ]);
    const details = [
      ...dropped,
      ...Array.from(texts, (text) => `the text ${text}`),
      // Of the arguments of a call, only a constant is likely to be another subject.
      ...itemsWithoutString(statement).filter((item) => !USES.test(words) || /^(?:\w+\.)?[A-Z]\w*$/.test(item)),
    ];
    const why = details.length === 0 ? '' : `Left out: ${details.join(', ')}.`;
    const known = found.lines.length;
    const passed: string[] = [];
    let end = 0;
    for (const { index, 0: quoted, 2: text = '' } of withJoinedStrings(statement).matchAll(TEXT)) {
      const label = line.slice(end, index);
      end = index + quoted.length;
      const name = withWildcards(text);
      const isWhole = subjectOf(name).includes('.') || ((isInside || ABOUT.test(label)) && LABEL.test(label));
      if (!isWhole || isFileOrHost(name) || !/^[^./:][^()=;,]*[^./:]$/.test(name)) {
        // A string before a colon or `=>` is a key, so do not report it.
        if (text !== '' && !/^\s*(?::|=>)/.test(line.slice(end))) passed.push(text);
        continue;
      }
      // An expression can go on over several lines.
      const before = label.trim() === '' ? (lines[at - 1] ?? '') : label;
      const after = line.slice(end).trim() || (lines[at + 1] ?? '');
      const constant = /(\w+)[^=\w]*(?::[^=]*)?[=:]\s*[f$]?$/.exec(before)?.[1] ?? '';
      if (JOINS_BEFORE.test(before) || (JOINS_AFTER.test(after) && !/[./]$/.test(text)))
        found.leftOut(name, at + 1, 'It looks like a part of a name that the program puts together.');
      else if (PREFIX.test(constant)) found.leftOut(name, at + 1, 'It looks like the beginning of other names.');
      else if ([PREFIX, /suffix/i].some((part) => part.test(words.replace(/(?:\/\/|\s#).*/, ''))))
        found.leftOut(name, at + 1, 'Its line has a prefix, a suffix or a base, so it may be only a part of a name.');
      else if (OTHER_MEANING.test(label) && /^[A-Z][^./]*$/.test(name))
        found.leftOut(name, at + 1, 'It looks like a title or a setting, and not like a subject.');
      else {
        found.written(name, at + 1, purpose === '' ? {} : { purpose }, why);
        const reason = USES.test(words) ? 'its line publishes or subscribes' : 'of the name of the file';
        if (!isAbout && !FIRST_ARGUMENT.test(label))
          found.remarks.push(assumed(`Jetlab takes ${name} as a subject, because ${reason}.`, at + 1));
        else if (!FIRST_ARGUMENT.test(label)) {
          const isSaid = isInside || ASSIGNED.test(line.slice(0, index).replaceAll(TEXT, ''));
          if (!isSaid || (!name.includes('.') && PROPERTY.test(label))) found.guessed();
        }
        if (isInExpression(line.slice(0, index).replaceAll(TEXT, ''), after))
          found.remarks.push(
            assumed(
              `${name} is in an expression that Jetlab does not work out. It takes the text as the subject.`,
              at + 1,
            ),
          );
        else if (AFTER_KEY.test(line.slice(end)))
          found.remarks.push(assumed(`Jetlab takes the key ${name} as a subject.`, at + 1));
        if (depth === 0 && (assignments.get(constant)?.length ?? 0) > 1)
          found.remarks.push(assumed(`${constant} is set more than once. Jetlab takes each value.`, at + 1));
        if (continued.has(constant))
          found.remarks.push(
            assumed(`The program adds to ${constant}, so ${name} may be only a part of a name.`, at + 1),
          );
        const [other] =
          OTHER_MEANING.exec(label) ??
          OTHER_ROLE.exec(label) ??
          (!isAbout || ABOUT.test(label) ? null : OTHER_ASSET.exec(label)) ??
          [];
        if (other !== undefined && !(name.includes('.') && name.toLowerCase().includes(other.toLowerCase())))
          found.remarks.push(assumed(`Jetlab takes ${name} as a subject, although its line has “${other}”.`, at + 1));
        for (const [written, variable = ''] of name.matchAll(/\$?\{(?:\w+\.)*(\w+)\}/g))
          if (constants.has(variable) || /^[A-Z][A-Z\d_]+$|[Pp]refix|[Bb]ase/.test(variable))
            found.remarks.push(
              assumed(`${written} looks like a constant. The design has a placeholder for it.`, at + 1),
            );
        if (name !== text || (name.includes('*') && !source.textOf(at + 1).includes(name)))
          found.remarks.push(assumedWildcard(subjectOf(name), 'a name that the program fills in', at + 1));
      }
    }
    const own = found.lines.slice(known);
    // The details are named with a subject. A line without one still counts as read.
    if (why !== '' && own.length > 0 && own.every(({ is }) => is === 'left out'))
      found.remarks.push(leftOut(`The line also has ${details.join(', ')}.`, at + 1));
    if ((isAbout || /subscribe/i.test(words)) && found.lines.length > known)
      for (const text of passed) found.leftOut(text, at + 1, 'It does not look like a subject.');
  }
  if (found.subjects.length === 0) return null;
  found.addUnnamedLines(source.text);
  found.remarks.push(assumed(NOT_PARSED));
  return found.imported('Names in source code', source.name);
};

/** Joins strings that a program adds up: `"a" + ".b"` becomes `"a.b"`, and `"a." + id + ".b"` becomes `"a.*.b"`. */
function withJoinedStrings(line: string): string {
  return line.replaceAll(/(["'])\s*\+\s*\1/g, '').replaceAll(/\.(["'])\s*\+\s*[\w.()]+\s*\+\s*\1\./g, '.*.');
}

/** Puts `*` wherever the program fills in a value: in place of `%s` or `{}`, and after a trailing `.` or `/`. */
function withWildcards(text: string): string {
  return text.replaceAll(/%[sdvq]|\{\}/g, '*').replace(/[./]$/, '$&*');
}
