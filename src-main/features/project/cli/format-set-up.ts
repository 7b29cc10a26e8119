import { formatCountOf } from '#basics/text/count.ts';
import type { Style } from '#cli/format/style.ts';
import { recreateSteps } from '../model/recreate-steps.ts';
import { isUndoable, sourceOf, type ProjectChange, type SetUp } from '../model/set-up.ts';

const SIGNS = { create: '+', update: '~', delete: '-' };

/**
 * Formats the result of a project's set-up, without its failures.
 *
 * @param read a line for each file or variable from outside the project's folder that the set-up has read
 */
export function setUpLines(
  { made, applied, changes, remarks, failures }: SetUp,
  read: string[],
  style: Style,
): string[] {
  const section = (title: string, own: readonly ProjectChange[]): string[] =>
    own.length === 0 ? [] : ['', title, ...own.flatMap((change) => changeLines(change, style))];
  const possible = changes.filter(({ refused }) => refused.length === 0);
  const confirms = possible.flatMap(({ question, name }) => (question === null ? [] : [` --confirm ${name}`]));
  // Leave out instructions that are already printed as the help text of a failure. That happens with --apply.
  const steps = changes.flatMap((change) => {
    const text = recreateSteps(change);
    return text === null || failures.some(({ help }) => help === text) ? [] : `${change.name}: ${text}`;
  });
  const isEqual = changes.length + failures.length + remarks.length === 0;
  return [
    ...(made.length > 0 ? ['', `Made ${made.join(', ')}.`] : []),
    ...section(
      'Changed:',
      applied.map((change) => ({ ...change, question: null })),
    ),
    ...(applied.some(isUndoable)
      ? ['To take back the configuration of streams, consumers and buckets: jetlab design undo']
      : []),
    ...section(style.late('The lab differs from the files:'), changes),
    ...(possible.length === 0
      ? []
      : [`To make ${formatCountOf(possible.length, 'change')}: jetlab up --apply${confirms.join('')}`]),
    ...steps,
    ...[...read, ...remarks].map(style.late),
    ...(isEqual && made.length + applied.length === 0 ? ['The lab is as the project says.'] : []),
  ];
}

function changeLines(change: ProjectChange, style: Style): string[] {
  const { kind, name, does, fields, refused, loses, question } = change;
  const where = does === 'delete' ? `no longer in ${change.file}` : sourceOf(change);
  return [
    `${SIGNS[does]} ${[kind, style.strong(name)].join(' ').trim()}  ${style.faint(where)}`,
    ...fields.map(({ field, from, to }) => `    ${field}: ${from} -> ${to}`),
    ...refused.map((reason) => `    ${style.bad('refused')}: ${reason}`),
    ...loses.map((lost) => `    ${style.late('loses')}: ${lost}`),
    ...(question === null ? [] : [`    ${style.late('needs --confirm')}: ${question}`]),
  ];
}
