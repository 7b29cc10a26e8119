import { found, notChecked, type CheckResult, type Figure, type RuledOut } from '#basics/check/check-result.ts';
import { formatCountOf, formatFew } from '#basics/text/count.ts';
import { nameOfAsset, type Asset } from '#features/diagnosis/model/asset.ts';
import type { Check } from './check.ts';

/** The number of assets whose figures a report shows for one check. */
const MAX_SHOWN = 3;

/** The results of one check over all assets: the number of findings, and the assets that passed or were skipped. */
export interface Results {
  findings: number;
  passed: (readonly [Asset, RuledOut])[];
  skipped: (readonly [Asset, because: string])[];
}

/**
 * Combines one check's results for all assets. The combined result is "ruled out" only if the problem is ruled out for
 * every asset.
 */
export function summarize({ title }: Check, { findings, passed, skipped }: Results): CheckResult {
  if (findings > 0) return found(`${title}: ${formatCountOf(findings, 'finding')}.`);
  if (skipped.length > 0) {
    const reasons = [...Map.groupBy(skipped, ([, because]) => because)].map(([because, all]) => {
      const names = all.flatMap(([asset]) => (asset.kind === 'cluster' ? [] : nameOfAsset(asset)));
      // Name the skipped assets after the reason. Leave out the names if all skipped assets are servers and no asset
      // passed the check.
      const isGeneral = names.length === 0 || (passed.length === 0 && all.every(([{ kind }]) => kind === 'node'));
      return isGeneral ? because : `${because} (${formatFew(names)})`;
    });
    return notChecked(title, reasons.join('; '));
  }
  const [first, ...more] = passed.slice(0, MAX_SHOWN).map(figureOf);
  if (first === undefined) return notChecked(title, 'no server reported anything to compare');
  const rest =
    passed.length > MAX_SHOWN ? [{ label: 'Others compared', value: String(passed.length - MAX_SHOWN) }] : [];
  return { result: 'ruled-out', text: `${title}: none.`, evidence: [first, ...more, ...rest] };
}

function figureOf([asset, { evidence }]: Results['passed'][number]): Figure {
  return { label: nameOfAsset(asset), value: evidence.map(({ label, value }) => `${label} ${value}`).join(', ') };
}
