import { parse, resolve } from 'node:path';
import type { Command } from 'commander';
import type { Cli } from '#cli/cli.ts';
import { EXIT } from '#cli/exit-codes.ts';
import { OutputFile } from '#cli/output-file.ts';
import { DESIGN_KIND } from '#features/design/cli/file-kinds.ts';
import { putText } from '#features/design/cli/put-text.ts';
import { printDesign } from '#features/design/model/text/print.ts';
import { importError } from '../model/errors.ts';
import { isNothing, leftOutText } from '../model/imported-design.ts';
import { IMPORTS } from '../model/imports.ts';
import { accountOf, hasGaps, notesOf, wordedLines } from '../model/remarks/account.ts';
import { remark } from '../model/remarks/remark.ts';
import { wordingOf } from '../model/remarks/sentence.ts';
import { isShown } from '../model/remarks/short-account.ts';
import { accountLines, importLines } from './format-import.ts';
import { readGivenFiles } from './given-files.ts';

interface ImportOptions {
  out?: string;
  part?: string;
  columns?: string;
  placeholders?: boolean;
  explain?: boolean;
  strict?: boolean;
}

/** The maximum number of reasons in the refusal of a file from which nothing comes. */
const MAX_REASONS = 20;

/** Adds the command `jetlab design import`. */
export function addImportCommand(design: Command, cli: () => Cli): void {
  design
    .command('import <file>')
    .description(`create a design from another file or a folder: ${IMPORTS}`)
    .option('--out <file>', 'the file to write or replace (default: standard output)')
    .option('--part <name>', 'take one account, sheet or file alone')
    .option('--columns <uses>', "what columns of a table have, such as 'Event=subject,Team=ignore'")
    .option('--placeholders', 'use the placeholders that Jetlab proposes for values such as order-4711')
    .option('--explain', 'show what each line became and all remarks, and write no design')
    .option('--strict', 'end with 10 if anything was assumed or left out; the design is still written')
    .action(async (file: string, options: ImportOptions) => {
      const out = OutputFile.optional(options.explain === true ? undefined : options.out, DESIGN_KIND);
      // Imported lazily, because these modules load the readers of all file formats.
      const [{ importFiles }, { proposePlaceholders, withPlaceholders }, { columnKey, readColumnUses }] =
        await Promise.all([
          import('../model/files/files.ts'),
          import('../model/merge/placeholders.ts'),
          import('../model/formats/table/column-uses.ts'),
        ]);
      const columns = readColumnUses(options.columns ?? '');
      const name = file === '-' ? 'imported' : parse(resolve(file)).name;
      const files = readGivenFiles(file);
      const { imported: read, fault } = await importFiles(files, name, options.part ?? null, columns);
      if (fault !== null) throw importError('design-not-imported', { name: file, reason: fault });
      const proposals = proposePlaceholders(read.design);
      const [used, unused] = options.placeholders === true ? [proposals, []] : [[], proposals];
      const imported = withPlaceholders(read, used);
      const titles = new Set(imported.columns?.map(({ title }) => columnKey(title)));
      for (const title of Object.keys(columns).filter((chosen) => !titles.has(chosen)))
        imported.remarks.push(remark('unread-column', null, { title }));
      const earlier = files.find(({ path }) => options.out && resolve(file, path) === resolve(options.out));
      if (earlier && !earlier.skipped && options.part === undefined && options.explain !== true)
        imported.remarks.push({ ...remark('earlier-output', null), part: earlier.path });
      const account = accountOf(imported);
      if (options.strict === true && hasGaps(account)) process.exitCode = EXIT.fail;
      if (options.explain === true) {
        if (options.out !== undefined) cli().out.remark(`With --explain, Jetlab does not write ${options.out}.`);
        const explained = {
          ...imported,
          design: undefined,
          remarks: undefined,
          lines: wordedLines(imported.lines),
          notes: notesOf(imported),
        };
        cli().out.answer({ ...explained, account, proposals }, (style) => importLines(imported, unused, style));
        return;
      }
      const dropped = imported.lines.filter((line) => line.is === 'left out').map(leftOutText);
      const notes = [...notesOf(imported), ...dropped];
      if (isNothing(imported)) {
        const grave = imported.remarks.filter((one) => isShown(wordingOf(one).gravity));
        const reasons = [...new Set([...dropped, ...notesOf(grave.length > 0 ? { remarks: grave } : imported)])];
        const more = reasons.length > MAX_REASONS ? [`--explain shows all ${reasons.length} reasons.`] : [];
        const reason = [...reasons.slice(0, MAX_REASONS), ...more].join('\n');
        throw importError('design-not-imported', { name: file, reason });
      }
      const planned = imported.design;
      for (const line of accountLines(imported, unused)) cli().out.remark(line);
      putText(cli(), printDesign(planned), out, { subjects: planned.subjects.length, notes, account });
    });
}
