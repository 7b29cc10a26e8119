import type { Asset } from '#features/diagnosis/model/asset.ts';
import type { HealthFinding } from '#features/health/model/report.ts';
import { snoozeOf, type Snooze } from '#features/health/model/snooze.ts';
import { useTopic } from '#renderer/host/index.ts';
import { currentTarget } from '#renderer/state/route.ts';
import { findingsAbout } from './health-view.ts';

/** Returns the findings that the user has snoozed for the cluster that this window shows. */
export function useSnoozes(): readonly Snooze[] {
  const all = useTopic('alert.snoozes', null) ?? [];
  const target = currentTarget();
  return all.filter((item) => item.site === target);
}

/** Returns an asset's worst finding, ignoring the findings that the user has snoozed. */
export function useWorst(about: Asset): HealthFinding | undefined {
  const report = useTopic('health.report', null);
  const snoozes = useSnoozes();
  return report ? findingsAbout(report, about).find((item) => !snoozeOf(item, snoozes, report.at)) : undefined;
}
