import type { Design } from '#features/design/model/document.ts';
import { mergeDesign, type Merge } from '#features/design/model/edit/merge.ts';
import { placesIn, type PartialImport, type ReadLine } from '../imported-design.ts';
import { remark, type Remark } from '../remarks/remark.ts';

/**
 * Returns the change that adds an import to a design, with remarks on what it does not take and what it assumes.
 *
 * @param holder what has the values that stay, as the subject of a sentence: `Another file`
 */
export function mergeImport(design: Design, imported: PartialImport, holder: string): Merge & { remarks: Remark[] } {
  const { design: added, account, lines = [] } = imported;
  // An import has its only account just as its name. Beside other accounts, it must be one of them.
  const accounts =
    account !== undefined && design.accounts?.length
      ? [design.accounts.find(({ name }) => name === account) ?? { name: account }]
      : undefined;
  const merge = mergeDesign(design, accounts ? { ...added, accounts } : added);
  const remarks = remarksOf(merge, holder, lines);
  if (account !== undefined && account !== design.name && accounts === undefined)
    remarks.push(remark('account-name', null, { account }));
  return { ...merge, remarks };
}

function remarksOf({ conflicts, assumptions }: Merge, holder: string, lines: readonly ReadLine[]): Remark[] {
  const placeOf = placesIn(lines);
  const notTaken = conflicts.map(({ kind, name, fields }) => {
    const code = kind === 'schema' ? 'merge-schema' : fields.length === 0 ? 'merge-twin' : 'merge-conflict';
    return { ...remark(code, null, { holder, kind, name, fields }), ...placeOf(kind, name) };
  });
  return [...assumptions.map((assumption) => remark('merge-assumption', null, { assumption })), ...notTaken];
}
