import { defineErrors } from '../errors/errors.ts';

const catalogue = {
  'path-not-full': (d: { path: string }) => ({
    message: `${d.path} is not a full path.`,
    help: 'Write the full path, or a path that begins with ~/ for your home folder.',
  }),
  'file-unreadable': (d: { path: string; reason: string }) => ({
    message: `Jetlab cannot read ${d.path}: ${d.reason}.`,
    help: 'Check the path, and check that you may read the file.',
  }),
  'file-too-large': (d: {
    name: string;
    bytes: number | null;
    maxBytes: number;
    size: string;
    limit: string;
    advice: string;
  }) => ({
    message: `${d.name} is too large: it has ${d.size}, and the limit is ${d.limit}.`,
    help: `${d.advice} Nothing was changed.`,
  }),
  'file-not-text': (d: { name: string; line: number }) => ({
    message: `${d.name} is not UTF-8 text: line ${d.line} has bytes that are not valid.`,
    help: 'Save it as UTF-8, in Excel as “CSV UTF-8”, and try again. Nothing was changed.',
  }),
  'file-unwritable': (d: { path: string; reason: string; wayOut?: string }) => ({
    message: `Jetlab cannot write to ${d.path}: ${d.reason}.`,
    help: d.wayOut ?? 'Choose another folder, or free disk space.',
  }),
  'path-unusable': (d: { path: string; reason: string }) => ({
    message: `Jetlab cannot use ${d.path}: ${d.reason}.`,
    help: 'Check the path, and check that you may use it.',
  }),
  'project-file-invalid': (d: FaultyFile & { others?: FaultyFile[] }) => ({
    message: [d, ...(d.others ?? [])].map(describeMistakes).join(' '),
    help: 'Correct these lines and try again. Nothing was started or sent.',
  }),
  'file-outside-folder': (d: { path: string; folder: string }) => ({
    message: `Jetlab does not use ${d.path}: it leads out of the folder ${d.folder}.`,
    help: 'Put the file itself into that folder. A link to it is not enough.',
  }),
};

type FaultyFile = { file: string; problems: { line: number; column: number; text: string }[] };

function describeMistakes({ file, problems }: FaultyFile): string {
  const named = problems.slice(0, 5).map(({ line, column, text }) => `Line ${line}, column ${column}: ${text}.`);
  return `${file} has mistakes. ${named.join(' ')}${problems.length > 5 ? ` And ${problems.length - 5} more.` : ''}`;
}

/** Creates an error about the files that users name. */
export const fileError = defineErrors(catalogue);

declare module '#basics/errors/errors.ts' {
  interface Catalogues {
    file: typeof catalogue;
  }
}
