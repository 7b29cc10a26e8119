import { z } from 'zod';
import { CheckResult } from '#basics/check/check-result.ts';
import { formatCountOf } from '#basics/text/count.ts';
import { Asset, nameOfAsset } from '#features/diagnosis/model/asset.ts';
import { Finding } from '#features/diagnosis/model/finding.ts';
import type { Shown } from '#features/diagnosis/model/for-target.ts';
import { ago } from '#features/diagnosis/model/format.ts';

/** A problem that a health check has found. Its `code` is the code of that check. */
export const HealthFinding = Finding.extend({
  about: Asset,
  /**
   * The account of the stream or consumer. Set only for an account other than the login's own, which Jetlab sees
   * through the system account.
   */
  account: z.string().optional(),
  /** When Jetlab first saw the condition, in milliseconds since the epoch. */
  since: z.number(),
});
export type HealthFinding = z.infer<typeof HealthFinding>;

/**
 * Converts a health check's finding for use in a diagnosis: sets `since` to `null`, and moves that time to the
 * evidence. In a diagnosis `since` means when the problem began, but a check knows only how long it has seen it.
 */
export function withoutBeginning({ since, ...finding }: HealthFinding, at: number): Finding {
  const seen = at - since < 1_000 ? [] : [{ label: 'First seen by a health check', value: ago(since, at) }];
  return { ...finding, since: null, evidence: [...finding.evidence, ...seen] };
}

/** A key that stays the same for the same problem across reports. */
export function keyOf({ code, about }: Pick<HealthFinding, 'code' | 'about'>): string {
  return `${code} ${assetKey(about)}`;
}

export function assetKey(about: Asset): string {
  return `${about.kind} ${nameOfAsset(about)}${about.kind === 'program' && about.about ? ` ${about.about}` : ''}`;
}

/** A special asset key that means all assets. */
export const EVERYTHING = assetKey({ kind: 'cluster' });

/** The result of all checks at one moment. */
export const HealthReport = z.object({
  at: z.number(),
  /** The findings of all checks, the most severe first. */
  findings: z.array(HealthFinding),
  checks: z.array(
    z.object({
      code: z.string(),
      title: z.string(),
      /**
       * `found`: at least one asset has the problem. `ok`: it is ruled out for every asset. `unknown`: nothing was
       * found, but not everything could be checked.
       */
      result: z.enum(['ok', 'found', 'unknown']),
      /**
       * The figures that were compared, or why the check was not made. Missing in reports from an older version of the
       * host.
       */
      detail: CheckResult.optional(),
      /** The number of assets for which the servers did not report the data that the check needs. */
      unknown: z.number().int().optional(),
      /**
       * The keys of the assets whose result is unknown, or `EVERYTHING`. Earlier findings about them may still apply.
       */
      unsure: z.array(z.string()).optional(),
    }),
  ),
});
export type HealthReport = z.infer<typeof HealthReport>;

/** Counts the checks by their results: "42 checks: 1 found something, 38 found nothing, 3 not checked." */
export function describeChecks(checks: HealthReport['checks']): string {
  const words = { found: 'found something', ok: 'found nothing', unknown: 'not checked' };
  const parts = Object.entries(words).flatMap(([kind, text]) => {
    const { length } = checks.filter(({ result }) => result === kind);
    return length === 0 ? [] : `${length} ${text}`;
  });
  return `${formatCountOf(checks.length, 'check')}: ${parts.join(', ')}.`;
}

/** The figures that a check compared, or the reason why it was not made; empty if it found something. */
export function describeDetail({ detail }: HealthReport['checks'][number]): string {
  if (detail?.result === 'not-checked') return detail.because;
  return detail?.result === 'ruled-out'
    ? detail.evidence.map(({ label, value }) => `${label}: ${value}`).join('; ')
    : '';
}

/** Groups the checks that were not made by their reason. */
export function uncheckedByReason(checks: HealthReport['checks']): [because: string, checks: HealthReport['checks']][] {
  const unknown = checks.filter(({ result }) => result === 'unknown');
  return [...Map.groupBy(unknown, (check) => describeDetail(check) || 'the servers did not report it')];
}

export type ShownReport = Shown<HealthReport>;
