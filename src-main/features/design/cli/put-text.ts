import type { Cli } from '#cli/cli.ts';
import type { OutputFile } from '#cli/output-file.ts';

/**
 * Writes a command's text to a file, or to standard output.
 *
 * @param reported the fields that `--json` prints besides the text or the file name
 * @throws JetlabError `not-allowed`, `file-unwritable`
 */
export function putText(cli: Cli, text: string, out: OutputFile | undefined, reported: object): void {
  if (out === undefined) cli.out.document({ ...reported, text }, text);
  else {
    out.write(text);
    cli.out.answer({ ...reported, file: out.path }, () => `Wrote ${out.path}.`);
  }
}
