import { isCertain, known, textOf } from '../formats/shell/walk/value.ts';
import { walkScripts } from '../formats/shell/walk/walk.ts';

/** The programs that a script runs. `isCertain` if the import would take one without a remark. */
export function commandsIn(script: string): { words: string[]; isCertain: boolean }[] {
  const { commands, remarks } = walkScripts([{ text: known(script), firstLine: 1 }]);
  return commands.map(({ words, isConditional, doubts }) => ({
    words: words.map(textOf),
    isCertain: !isConditional && doubts.length + remarks.length === 0 && words.every(isCertain),
  }));
}
