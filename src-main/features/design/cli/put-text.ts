import { resolve } from 'node:path';
import type { Cli } from '#cli/cli.ts';
import { requireReplaceable, writeTextFile } from '#cli/text-file.ts';
import { DESIGN_FILE } from '#domain/text/file-limit.ts';
import { isBelow, realPathOf } from '#platform/workspace/files/folder-guard.ts';

/**
 * Writes a command's text to a file, or to standard output.
 *
 * @param reported the fields that `--json` prints besides the text or the file name
 * @throws JetlabError `file-unwritable`
 */
export function putText(cli: Cli, text: string, out: string | undefined, reported: object): void {
  if (out === undefined) cli.out.answer({ ...reported, text }, () => text.trimEnd());
  else {
    writeTextFile(out, text);
    cli.out.answer({ ...reported, file: out }, () => `Wrote ${out}.`);
  }
}

/**
 * Refuses to write a command's result over a file that the command reads.
 *
 * @param inputs files, or folders whose files are all read
 * @param isDesign tells of a file's text whether it is a design, if the result is one too and may replace it
 * @throws JetlabError `not-allowed`
 */
export function protectInputs(
  out: string | undefined,
  inputs: readonly string[],
  isDesign?: (text: string) => boolean,
): void {
  if (out === undefined) return;
  const target = realPathOf(resolve(out));
  const isRead = inputs.some((input) => isBelow(realPathOf(resolve(input)), target));
  if (isRead)
    requireReplaceable(out, isDesign ? 'a design' : 'a result of this command', isDesign ?? (() => false), DESIGN_FILE);
}
