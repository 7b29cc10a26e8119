import type { Style } from '#cli/format/style.ts';
import { table } from '#cli/format/table.ts';
import type { ImportedDesign } from '../model/imported-design.ts';
import type { PlaceholderProposal } from '../model/merge/placeholders.ts';
import { accountOf, countAccount, describeEntry, wordedLines } from '../model/remarks/account.ts';
import { countRest, shortAccount } from '../model/remarks/short-account.ts';

/** Formats the account of `jetlab design import`: what came, what is missing, and how to see the rest. */
export function accountLines(imported: ImportedDesign, proposals: readonly PlaceholderProposal[]): string[] {
  const short = shortAccount(imported);
  const rest = countRest(short);
  const last = [
    ...proposals
      .slice(0, 1)
      .map(
        ({ values, placeholder }) =>
          `${values.slice(0, 2).join(' and ')} look like values of {${placeholder.name}}: add --placeholders.`,
      ),
    ...(rest === '' ? [] : [`--explain shows ${rest}.`]),
  ];
  return [`${imported.kind}: ${short.came}.`, ...short.lines, ...(last.length === 0 ? [] : [last.join(' ')])];
}

/** Formats the output of `jetlab design import --explain`. */
export function importLines(
  { kind, lines, remarks, parts, columns = [] }: ImportedDesign,
  proposals: readonly PlaceholderProposal[],
  style: Style,
): string[] {
  const hasParts = lines.some((line) => line.part !== '');
  const rows = wordedLines(lines).map(({ part, line, found, is, became, why }) => [
    ...(hasParts ? [part] : []),
    line === null ? '' : String(line),
    found,
    is === 'left out' ? style.late(is) : `${is} ${became}`,
    why,
  ]);
  const titles = [...(hasParts ? ['From'] : []), 'Line', 'In the file', 'In the design', 'Remark'];
  return [
    `${kind}: ${countAccount(accountOf({ lines, remarks }))}.`,
    '',
    ...(rows.length === 0
      ? []
      : [
          ...table(
            titles.map((title) => ({ title })),
            rows,
          ),
          '',
        ]),
    ...(columns.length === 0
      ? []
      : [`Columns: ${columns.map(({ title, use }) => `${title} = ${use}`).join(', ')}. Change them with --columns.`]),
    ...accountOf({ lines: [], remarks }).map(describeEntry),
    ...(parts.length === 0 ? [] : [`To take one alone, add --part: ${parts.join(', ')}.`]),
    ...proposals.map(
      ({ values, distinct, placeholder }) =>
        `${values.slice(0, 2).join(', ')}${distinct > 2 ? ` and ${distinct - 2} more` : ''} can become {${placeholder.name}}. Add --placeholders.`,
    ),
  ];
}
