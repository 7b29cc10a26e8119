import { fileText } from '#basics/text/file-text.ts';
import { archivedConsumers } from '../formats/backup/backup-archive.ts';
import { crossFileVariableRemarks, type IncludedText } from '../formats/server-conf/includes.ts';
import type { ChosenColumns } from '../formats/table/column-uses.ts';
import { importDesign, type ImportResult } from '../index.ts';
import { moved, type Place } from '../remarks/remark.ts';
import type { Surroundings } from '../source/source.ts';
import { importFile } from './file.ts';
import type { GivenFile } from './given-file.ts';

/** Matches a Terraform override file. Its resources change those of the same address in the other files. */
export const OVERRIDE = /(?:^|[/_])override\.tf(?:\.json)?$/;

/** Reads the consumers from each backup archive that has its backup.json beside it. Returns them as text, by path. */
export function readArchives(files: readonly GivenFile[]): ReadonlyMap<string, string> {
  const paths = new Set(files.map(({ path }) => path));
  const archives = new Map<string, string>();
  for (const { path, bytes } of files) {
    const isBackup = path.endsWith('.tar.s2') && paths.has(beside(path, 'backup.json'));
    const text = isBackup && bytes !== null ? archivedConsumers(bytes) : null;
    if (text !== null) archives.set(path, text);
  }
  return archives;
}

function beside(path: string, name: string): string {
  return path.replace(/[^/]*$/, name);
}

/**
 * Groups the files that refer to each other and must be read together: those of a Terraform module, and those of a
 * backup.
 */
export function groupsOf(
  files: readonly GivenFile[],
  archives: ReadonlyMap<string, string>,
): { path: string; group: GivenFile[] }[] {
  // Sort by name, so that backup.json comes before its archive.
  const sorted = files.toSorted((a, b) => (a.path < b.path ? -1 : 1));
  const groups = Map.groupBy(sorted, ({ path, bytes }) => {
    // A file that is too large stays alone, so that it is reported.
    if (bytes === null) return path;
    if (archives.has(path)) return beside(path, 'backup.json');
    return path.endsWith('.tf') && !OVERRIDE.test(path) ? beside(path, '*.tf') : path;
  });
  return [...groups].map(([path, group]) => ({ path, group }));
}

/** Imports the files of a group as one text, and gives each remark its own file and line. */
export async function readGroup(
  group: readonly GivenFile[],
  archives: ReadonlyMap<string, string>,
  included: ReadonlyMap<string, IncludedText[]>,
  columns: ChosenColumns,
  around: Surroundings,
): Promise<ImportResult> {
  const [first, ...others] = group;
  const name = (first?.path ?? '').replace(/^.*\//, '').replace(/\.\w+$/, '');
  const pieces = included.get(first?.path ?? '');
  if (pieces === undefined && (first === undefined || others.length === 0))
    return importFile(first ?? { path: '', bytes: new Uint8Array() }, name, null, columns, around);
  const texts =
    pieces ??
    group.map(({ path, bytes }) => ({
      path,
      text: archives.get(path) ?? fileText(path, bytes ?? new Uint8Array()),
      from: 0,
    }));
  const inItsFile = <T extends Place>(entry: T): T => {
    let { line } = entry;
    for (const { path, text, from } of texts) {
      const own = text.split('\n').length;
      if (line === null || line <= own)
        return { ...entry, part: path, line: line === null || archives.has(path) ? null : line + from };
      line -= own;
    }
    return entry;
  };
  const nameLine = (line: number): string => {
    const own = inItsFile({ part: '', line });
    return `${own.line} of ${own.part}`;
  };
  const whole = texts.map(({ text }) => text).join('\n');
  const { imported, fault } = importDesign(whole, name, null, {}, { ...around, nameLine });
  if (fault !== null) return { imported: null, fault };
  const remarks = [
    ...imported.remarks.map((one) =>
      moved(one, ({ part, line }) => (line === null ? { part, line } : inItsFile({ part, line }))),
    ),
    ...crossFileVariableRemarks(pieces ?? []),
  ];
  return { imported: { ...imported, lines: imported.lines.map(inItsFile), remarks }, fault: null };
}
