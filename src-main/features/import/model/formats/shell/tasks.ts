import { fields, type ReadLine } from '../../imported-design.ts';
import { assumed, type Remark } from '../../remarks/remark.ts';
import type { ImportSource } from '../../source/source.ts';

/** Matches the first line of a Makefile target or a justfile recipe, and captures its name. */
const HEAD = /^@?([\w$.%][\w./$(){}%-]*)(?: +[+*$]?[\w./-]+(?:=\S+)?)* *::?(?!=)(?:\s.*)?$/;
/** Matches a recipe whose first command is indented by blanks. */
const RECIPE = /^([\w-]+):[\w -]*\n(?: *#.*\n)* +[\w./]+ /gm;

/** Whether a text is a justfile that also parses as YAML. YAML would fold the commands of a recipe into one line. */
export function isJustfile({ text, documents }: ImportSource): boolean {
  const root = fields(documents[0]);
  const recipes = Array.from(text.matchAll(RECIPE), ([, name = '']) => name);
  return (
    recipes.some((name) => typeof root[name] === 'string' && !/^(?:command|entrypoint|run|script)$/.test(name)) &&
    Object.values(root).every((value) => value === null || typeof value === 'string')
  );
}

/** Returns a remark for each task of a Makefile or a justfile from which the import has taken something. */
export function takenTasks(source: ImportSource, lines: readonly ReadLine[]): Remark[] {
  if (/^#!.*sh\b/.test(source.text)) return [];
  const taken = new Set(lines.flatMap(({ is, line }) => (is === 'left out' ? [] : [line])));
  const remarks: Remark[] = [];
  let task: Remark | null = null;
  for (const [at, text] of source.text.split('\n').entries()) {
    if (/^(?![\s#]|$|if(?:n?eq|n?def)\b|else\b|endif\b)/.test(text)) {
      const name = HEAD.exec(text)?.[1];
      task = name === undefined ? null : assumed(`Jetlab takes the task ${name} as run.`, at + 1);
    } else if (task !== null && taken.has(at + 1)) {
      remarks.push(task);
      task = null;
    }
  }
  return remarks;
}
