import { DESIGN_FILE } from '#basics/text/file-limit.ts';
import type { Cli } from '#cli/cli.ts';
import { OutputFile } from '#cli/output-file.ts';
import { readTextFile } from '#cli/text-file.ts';
import type { Design } from '../model/document.ts';
import { designError } from '../model/errors.ts';
import { printChanged } from '../model/text/keep-lines.ts';
import { parseDesign, type ParsedDesign } from '../model/text/parse.ts';
import { printDesign } from '../model/text/print.ts';
import { requireComplete } from '../model/text/require-complete.ts';

/** A design with its text, as a command reads it from a file. */
export type ReadDesign = ParsedDesign & { design: Design; text: string };

/** @throws JetlabError `file-unreadable`, `file-not-text`, `design-unreadable` */
export function readDesignFile(file: string, text = readTextFile(file, DESIGN_FILE)): ReadDesign {
  const parsed = parseDesign(text);
  const [first] = parsed.problems;
  if (parsed.design === null) {
    const { line = 1, column = 1, text: reason = 'it is empty' } = first ?? {};
    throw designError('design-unreadable', { name: file, line, column, reason });
  }
  return { ...parsed, design: parsed.design, text };
}

/** Like `readDesignFile`, and prints the warnings, such as a misspelt field or a rounded number. */
export function readAndWarn({ out }: Cli, file: string): ReadDesign {
  const read = readDesignFile(file);
  for (const { severity, line, text } of read.problems)
    if (severity === 'warning') out.remark(`${file}:${line}: ${text}.`);
  return read;
}

/**
 * Writes a design back into its file, and keeps the lines of unchanged parts.
 *
 * @throws JetlabError `design-incomplete`, `file-unwritable`
 */
export function writeDesignFile(file: string, before: ReadDesign, design: Design): void {
  requireComplete(file, before.problems, 'whole');
  new OutputFile(file, { name: 'the design that was read', own: { test: () => true } }).write(
    printChanged(before, design),
  );
}

/**
 * Returns the design as text, for comparing it with a cluster. Leaves out the planned subjects, because thousands of
 * them would be too large for one call to the host.
 *
 * @throws JetlabError `design-incomplete`
 */
export function assetsText(file: string, { design, problems }: ReadDesign): string {
  requireComplete(file, problems, 'applied');
  return printDesign({ ...design, placeholders: [], subjects: [], schemas: [], notes: [] });
}
