import { Found } from './found.ts';
import type { ImportFormat } from './imported-design.ts';
import { isFileOrHost, subjectOf } from './read-name.ts';
import { assumedWildcard } from './remark.ts';

/** Matches a declaration in a programming language, which shows that the text is source code. */
const CODE =
  /^\s*(?:(?:export|public|private|internal|protected|static|final|readonly|pub|abstract|sealed|data)\s+)*(?:const|let|var|val|enum|class|interface|object|struct|static|String|package|func|def|type)\b[^\n]*(?:[={(;]|$)/m;
/**
 * Matches the definition of a string constant in Python or Ruby, such as `TOPIC = "a"`. A shell variable has no spaces
 * around the `=`.
 */
const CONSTANT = /^[A-Z][A-Z\d_]*(?:: \w+)? = f?["']/m;
const OTHER = /^#!.*sh\b|^#{1,6}\s|^```|^\s*\||^\s*syntax\s*=/m;
/** Matches identifiers of constants, types and functions that contain a word such as subject, topic or channel. */
const ABOUT = /(?:[Ss]ubj(?:ect)?|[Tt]opic|[Cc]hannel|[Rr]outing_?[Kk]ey)s?(?![a-z])|SUBJ|TOPIC|CHANNEL|ROUTING_?KEY/;
const USES = /\b(?:publish|subscribe|request)\w*\(|@(?:Message|Event)Pattern\(/i;
/** Lines with log or error messages. */
const LOG_LINE = /\blog(?:ger|ging)?\b|Logger|\bconsole\b|print|Error\(/;
/** Matches the syntax that precedes an assigned value, such as `name =` or `name:`. */
const LABEL = /[\w\s>\])][=:]\s*[[{]?\s*$|@\w+\($/;
const DECLARED = /\b(?:enum|class|object|struct|interface|const|let|var|val)\s+(\w+)/;
/** Matches import statements, whose strings are names of files and packages. */
const LOADS = /^\s*(?:import|from|package|using|use|require|#include|namespace)\b/;
/** Matches a line that is only a comment, such as a constant that is no longer used. */
const COMMENT = /^\s*(?:\/[/*]|\*\s|#\s|--\s)/;
const TEXT = /(["'`])((?:\$?\{[^{}"'`]*\}|(?!\1)[^\\\s])*)\1/g;

/**
 * Imports subjects from source code: the strings in constants, enums and calls whose names refer to subjects, such as
 * `SubjectOrderPaid = "orders.%s.paid"`.
 */
export const importSourceCode: ImportFormat = (source) => {
  const isProgram = /;\s*$/m.test(source.text) || typeof source.documents[0] !== 'object';
  if (!isProgram || OTHER.test(source.text) || !(CODE.test(source.text) || CONSTANT.test(source.text))) return null;
  const found = new Found();
  const around: { depth: number; isAbout: boolean }[] = [];
  for (const [at, line] of source.text.split('\n').map(withJoinedStrings).entries()) {
    if (line.trim() === '' || LOADS.test(line) || COMMENT.test(line)) continue;
    const depth = /^\s*/.exec(line)?.[0].length ?? 0;
    while ((around.at(-1)?.depth ?? -1) >= depth) around.pop();
    const words = line.replaceAll(TEXT, '');
    const isInside = around.at(-1)?.isAbout ?? false;
    const isAbout = isInside || ABOUT.test(words);
    around.push({ depth, isAbout: isInside || ABOUT.test(DECLARED.exec(words)?.[1] ?? '') });
    if (LOG_LINE.test(words) || !(isAbout || USES.test(words))) continue;
    const remark = /(?:\/\/|\s#|--)\s*([^/].*)$/.exec(words)?.[1]?.trim() ?? '';
    let end = 0;
    for (const { index, 0: quoted, 2: text = '' } of line.matchAll(TEXT)) {
      const label = line.slice(end, index);
      end = index + quoted.length;
      const name = withWildcards(text);
      const isWhole = subjectOf(name).includes('.') || ((isInside || ABOUT.test(label)) && LABEL.test(label));
      if (!isWhole || isFileOrHost(name) || !/^[^./:][^()=;,]*[^./:]$/.test(name)) continue;
      if (/prefix|base/i.test(words)) found.leftOut(name, at + 1, 'It is the beginning of other names.');
      else if (/\+\s*$/.test(label) || (/^\s*\+/.test(line.slice(end)) && !/[./]$/.test(text)))
        found.leftOut(name, at + 1, 'It is only a part of a name that the program puts together.');
      else {
        found.subject(name, at + 1, remark === '' ? {} : { purpose: remark });
        if (name !== text || (name.includes('*') && !source.textOf(at + 1).includes(name)))
          found.remarks.push(assumedWildcard(subjectOf(name), 'a name that the program fills in', at + 1));
      }
    }
  }
  if (found.subjects.length === 0) return null;
  found.addUnnamedLines(source.text);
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
