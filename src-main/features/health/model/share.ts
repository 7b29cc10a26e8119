import { formatPercent } from '#basics/text/count.ts';
import type { Remedy } from '#features/diagnosis/model/finding.ts';
import { NEAR } from '#features/diagnosis/model/storage-full.ts';
import { passes, type Judgement } from './check.ts';

interface Use {
  /** The name of the limit, as the server calls it. */
  of: string;
  used: number;
  /** The limit; zero or less means no limit. */
  max: number;
  /** What happens at the limit. */
  effect: string;
}

/**
 * Reports the limit that is closest to being reached, if any is close.
 *
 * @param remediesFor builds the remedies from the limit and a suggested higher value, for limits that a command can set
 */
export function nearLimit(
  who: string,
  uses: readonly Use[],
  remediesFor?: (limit: string, value: number) => Remedy[],
): Judgement {
  const [worst] = uses
    .filter(({ used, max }) => max > 0 && used > max * NEAR)
    .toSorted((a, b) => b.used / b.max - a.used / a.max);
  if (worst === undefined)
    return passes(Object.fromEntries(uses.map(({ of, used, max }) => [of, max > 0 ? `${used} of ${max}` : 'none'])));
  const { of, used, max, effect } = worst;
  return {
    severity: used >= max ? 'critical' : 'warning',
    cause: `${who} uses ${formatPercent((100 * used) / max)} of ${of}.`,
    evidence: { Used: used, [of]: max },
    effect,
    ways: remediesFor?.(of, Math.max(max, used) * 2) ?? [`Raise ${of}, or use less`],
  };
}

/** Reports a name with white space, which breaks tools and the subjects that contain the name. */
export function spaceIn(what: string, name: string | null | undefined): Judgement {
  if (!name || !/\s/.test(name)) return passes({ [what]: name || 'none' });
  return {
    cause: `The ${what} "${name}" has white space.`,
    evidence: { [what]: JSON.stringify(name) },
    effect: 'Subjects with this name do not work, and tools cannot address it.',
    ways: [`Give it a name without white space in the configuration of the servers`],
  };
}
