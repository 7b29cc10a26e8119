import { z } from 'zod';
import { ConnectionId } from '#basics/nats/connection.ts';
import { formatCount, formatCountOf } from '#basics/text/count.ts';
import { formatUptime } from '#basics/text/elapsed.ts';
import type { Injection } from '#broker/cluster/fault/model/fault.ts';
import type { LabSnapshot } from '#broker/cluster/lab/model/lab.ts';
import { Asset } from '#features/diagnosis/model/asset.ts';
import { EVERYTHING, HealthFinding, keyOf, assetKey, type HealthReport } from './report.ts';

/** The lowest severity of a finding that the user is notified of. */
export const AlertLevel = z.enum(['off', 'critical', 'warning']);
export type AlertLevel = z.infer<typeof AlertLevel>;

/**
 * The fields that identify the cluster of a finding. They default to the lab, because data stored by earlier versions
 * lacks them.
 */
const clusterFields = {
  /** The connection to the cluster; `null` for the lab. */
  site: ConnectionId.nullable().default(null),
  /** What the user calls that cluster; `null` for the lab. */
  cluster: z.string().nullable().default(null),
};
export type AlertCluster = Pick<Alert, keyof typeof clusterFields>;

/** What a notification says. */
export const Alert = z.object({
  ...clusterFields,
  /** When the alert was created, in milliseconds since the epoch. It also serves as the alert's unique id. */
  at: z.number(),
  title: z.string(),
  text: z.string(),
  /** The asset that a click on the notification opens; `null` opens the list of all findings. */
  about: Asset.nullable(),
});
export type Alert = z.infer<typeof Alert>;

/** A finding that the user was notified of. */
export const Reported = HealthFinding.pick({ code: true, about: true, cause: true, since: true }).extend({
  ...clusterFields,
  /**
   * Since when the finding has been missing from the reports, in milliseconds since the epoch; `null` while it lasts.
   */
  goneAt: z.number().nullable(),
});
export type Reported = z.infer<typeof Reported>;

/** The notification state of one cluster. */
export interface AlertTracker {
  reported: readonly Reported[];
  /**
   * When the tracker first saw each finding that the user has not been notified of yet. The key is the finding's
   * `keyOf`.
   */
  waiting: ReadonlyMap<string, number>;
}

/**
 * How long a finding, or its absence, must last before the user is notified. Longer than an election, which takes 4 to
 * 9 s and ends by itself.
 */
const NEWS_AFTER_MS = 15_000;
/** A finding that begins within this time after the user took a node down counts as a consequence of that action. */
const RESULTS_WITHIN_MS = 60_000;
/**
 * A finding that seems to begin up to this long before the user took a node down still counts as a consequence of that
 * action, because server reports are read a moment before they are used.
 */
const LATE_MS = 2_000;

/**
 * Compares a new report with the findings that the user was notified of, so that the user is notified once when a
 * finding begins and once when it ends.
 */
export function followReport(
  tracker: AlertTracker,
  { findings, checks }: Pick<HealthReport, 'findings' | 'checks'>,
  options: { isNews(finding: HealthFinding): boolean; now: number; cluster: AlertCluster },
): AlertTracker & { began: HealthFinding[]; ended: Reported[] } {
  const { now } = options;
  const present = new Set(findings.map(keyOf));
  const unsure = new Map(checks.map(({ code, unsure: about = [] }) => [code, about]));
  const unknown = new Set(checks.filter(({ result }) => result === 'unknown').map(({ code }) => code));
  const isUnknown = (alert: Reported): boolean => {
    const assetKeys = unsure.get(alert.code) ?? [];
    return unknown.has(alert.code) || assetKeys.includes(assetKey(alert.about)) || assetKeys.includes(EVERYTHING);
  };
  const known = new Set(tracker.reported.map(keyOf));
  const reported = tracker.reported.map((item) => {
    const isThere = present.has(keyOf(item)) || isUnknown(item);
    return { ...item, goneAt: isThere ? null : (item.goneAt ?? now) };
  });
  const news = findings.filter((finding) => !known.has(keyOf(finding)) && options.isNews(finding));
  const waiting = new Map(news.map((item) => [keyOf(item), tracker.waiting.get(keyOf(item)) ?? now]));
  const began = news.filter((item) => now - (waiting.get(keyOf(item)) ?? now) >= NEWS_AFTER_MS);
  const ended = reported.filter(({ goneAt }) => goneAt !== null && now - goneAt >= NEWS_AFTER_MS);
  for (const item of began) waiting.delete(keyOf(item));
  return {
    reported: [
      ...reported.filter((item) => !ended.includes(item)),
      ...began.map(({ code, about, cause, since }) => ({
        ...options.cluster,
        code,
        about,
        cause,
        since,
        goneAt: null,
      })),
    ],
    waiting,
    began,
    ended,
  };
}

/** A disruption of nodes that the user caused on purpose and that still lasts. */
interface Disruption {
  nodes: readonly string[];
  at: number;
}

export type SetFault = Pick<Injection, 'nodes' | 'startedAt' | 'endedAt'>;

/**
 * Returns the user's deliberate disruptions: the active faults, and the nodes that the user took down without a fault.
 */
export function disruptionsOf(faults: readonly SetFault[], { nodes }: Pick<LabSnapshot, 'nodes'>): Disruption[] {
  const set = faults.filter(({ endedAt }) => endedAt === null);
  const taken = nodes.filter(({ state }) => 'by' in state && state.by !== null && state.by !== 'supervisor');
  return [
    ...set.map(({ nodes: broken, startedAt }) => ({ nodes: broken, at: startedAt })),
    ...taken.map(({ name, state }) => ({ nodes: [name], at: state.since })),
  ];
}

/**
 * Whether a finding is caused by a deliberate disruption: it is about a disrupted node, or it began within
 * `RESULTS_WITHIN_MS` after the disruption.
 */
export function isOnPurpose(
  { about, since }: Pick<HealthFinding, 'about' | 'since'>,
  disruptions: readonly Disruption[],
): boolean {
  return disruptions.some(
    ({ nodes, at }) =>
      (about.kind === 'node' && nodes.includes(about.node)) ||
      (since >= at - LATE_MS && since <= at + RESULTS_WITHIN_MS),
  );
}

/** The maximum number of causes in one notification. */
const MAX_CAUSES = 3;

/**
 * Builds one notification for all findings that began or ended at the same time in one cluster; `null` if there are
 * none.
 */
export function alertOf(options: {
  cluster: AlertCluster;
  began: readonly Pick<HealthFinding, 'cause' | 'effect' | 'about'>[];
  ended: readonly Reported[];
  at: number;
}): Alert | null {
  const { began, ended, at, cluster: where } = options;
  // Begin the title with the name of a remote cluster, because the user may not be looking at it.
  const named = (title: string): string => (where.cluster === null ? title : `${where.cluster}: ${title}`);
  const [first] = began;
  const [over] = ended;
  if (began.length + ended.length > 1) {
    const title = [
      ...(first ? [formatCountOf(began.length, 'new finding')] : []),
      ...(over ? [`${formatCountOf(ended.length, 'finding')} solved`] : []),
    ].join(', ');
    const causes = (first ? began : ended).map(({ cause }) => cause);
    const left = causes.length - MAX_CAUSES;
    const text = [...causes.slice(0, MAX_CAUSES), ...(left > 0 ? [`And ${formatCount(left)} more.`] : [])].join(' ');
    return { ...where, at, title: named(title), text, about: null };
  }
  if (first) {
    return { ...where, at, title: named(first.cause.replace(/\.$/, '')), text: first.effect, about: first.about };
  }
  if (!over) return null;
  return {
    ...where,
    at,
    title: named(`Solved after ${formatUptime((over.goneAt ?? at) - over.since)}`),
    text: over.cause,
    about: over.about,
  };
}
