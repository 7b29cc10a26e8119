import { as } from '../remarks/wording.ts';

/** The remarks on whole files, and on the options of `design import`. */
export const FILE_REMARKS = {
  'skipped-hidden': as.ignored('Jetlab reads no hidden files and folders. Import it by itself.'),
  'skipped-packages': as.ignored('Jetlab does not search installed packages. Import their files by themselves.'),
  'skipped-link': as.leftOut('Jetlab follows no links in a folder. Import it by itself.'),
  'nothing-in-file': as.ignored('Jetlab finds nothing for a design in it.'),
  'file-refused': as.leftOut('{fault}'),
  'variables-file': as.leftOut(
    'Jetlab does not read the values of variables, so the design lacks what depends on them.',
  ),
  'override-file': as.leftOut('Jetlab does not apply overrides, so the design has the values of the other files.'),
  'earlier-version': as.ignored('It belongs to an earlier version.'),
  'schema-file': as.ignored(
    'Jetlab does not read the schemaPath of a page, so the design has {owner} without a payload.',
  ),
  'config-file': as.changed('Jetlab reads this file only for the commands whose --config has its name.'),
  'included-file': as.changed('Jetlab reads this file as a part of {file}.'),
  'same-title': as.guessed('{file} has the title {title} too. Both are one service.'),
  'other-connection': as.assumed(
    'It names other servers, logins or accounts than {file}. The design has both in one account.',
  ),
  'layered-files': as.assumed(
    'One of this file and {file} can override the other. Jetlab does not apply that, and takes both.',
  ),
  'unused-file': as.assumed('By its name, this file may not be in use. Jetlab takes it like the others.'),
  'other-environment': as.assumed(
    'By their names, this file and {file} may be for different environments. The design has both in one cluster.',
  ),
  'unread-column': as.leftOut('--columns names “{title}”, but Jetlab has read no such column.'),
  'earlier-output': as.assumed(
    'Jetlab reads this file too, and then replaces it, so its items stay. For a fresh import, move it away.',
  ),
};
