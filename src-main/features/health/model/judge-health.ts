import { formatUptime } from '#basics/text/elapsed.ts';
import { commandOn } from '#features/codegen/model/shown-command.ts';
import type { Asset } from '#features/diagnosis/model/asset.ts';
import type { Finding, Remedy } from '#features/diagnosis/model/finding.ts';
import { advice } from '#features/diagnosis/model/format.ts';
import { RANK } from '#features/diagnosis/model/ranking.ts';
import { causeOf } from '#features/diagnosis/model/trouble.ts';
import { LASTING_MS } from '#features/diagnosis/model/watch-time.ts';
import { summarize, type Results } from './check-summary.ts';
import type { Check } from './check.ts';
import { CHECKS } from './checks/index.ts';
import type { Earlier, ClusterSnapshot, Standing } from './cluster-snapshot.ts';
import { assetKey, EVERYTHING, keyOf, type HealthFinding, type HealthReport } from './report.ts';
import { inAccount, viewOf } from './view.ts';

const RESULTS = { found: 'found', 'ruled-out': 'ok', 'not-checked': 'unknown' } as const;
/** How long a finding is kept while its check cannot be made, so that one late response does not clear it. */
const UNKNOWN_GRACE_MS = 15_000;
/**
 * How long a detected condition is remembered between two runs of the checks. After a longer gap it counts as new,
 * because it may not have lasted throughout.
 */
const REMEMBERED_MS = 60_000;
/** The maximum number of assets that a report lists as unknown. */
const MAX_UNSURE = 20;

/**
 * Runs all checks on a snapshot. A condition that the previous run had already detected keeps its start time.
 *
 * @param options.only limits the report to one asset of the login's own account
 * @param options.lastingMs how long the condition of a check with `mustLast` must last to be a finding
 * @returns the report, and `standing`, to be passed in the next snapshot: all detected conditions, including those that
 * are too recent to be a finding
 */
export function judgeHealth(
  snapshot: ClusterSnapshot,
  options: { only?: Asset; lastingMs?: number } = {},
): { report: HealthReport; standing: Standing[] } {
  const { only, lastingMs = LASTING_MS } = options;
  const view = viewOf(snapshot);
  const { at, apartMs = 0 } = snapshot;
  const isOldEnough = (check: Check | undefined, { since }: Standing) =>
    at - since >= (check?.mustLast ? lastingMs : 0);
  const recent = snapshot.standing.filter(({ seenAt }) => at - seenAt < Math.max(REMEMBERED_MS, 3 * apartMs));
  const before = new Map(recent.map((item) => [inAccount(item.account, keyOf(item)), item]));
  const standing: Standing[] = [];
  const checks = CHECKS.flatMap((check) => {
    if (check.appliesTo?.(view) === false) return [];
    const found: Standing[] = [];
    const unreported: string[] = [];
    const { passed, skipped }: Omit<Results, 'findings'> = { passed: [], skipped: [] };
    for (const [about, judgement, account] of check.judge(view)) {
      if (only !== undefined && (account !== undefined || assetKey(about) !== assetKey(only))) continue;
      if ('result' in judgement && judgement.result === 'ruled-out') {
        passed.push([about, judgement]);
        continue;
      }
      const last = before.get(inAccount(account, keyOf({ code: check.code, about })));
      if (!('result' in judgement)) {
        const { code, area, replaces } = check;
        const finding = {
          code,
          about,
          ...(area && { area }),
          ...(replaces && { replaces }),
          ...causeOf(judgement, check.severity),
        };
        found.push({ ...inForeignAccount(finding, account), since: last?.since ?? at, seenAt: at });
        continue;
      }
      skipped.push([about, judgement.because]);
      if (judgement.isReported) continue;
      unreported.push(assetKey(about));
      if (last !== undefined && at - last.seenAt < Math.max(UNKNOWN_GRACE_MS, 2 * apartMs)) found.push(last);
    }
    if (only !== undefined && found.length + passed.length + skipped.length === 0) return [];
    standing.push(...found);
    const unknown = unreported.length;
    const unsure = unknown > MAX_UNSURE ? [EVERYTHING] : unreported;
    const young = found.filter((item) => !isOldEnough(check, item));
    const notYet = `the condition is there, but has not lasted ${formatUptime(lastingMs)} yet`;
    skipped.push(...young.map(({ about }) => [about, notYet] as const));
    const detail = summarize(check, { findings: found.length - young.length, passed, skipped });
    const { code, title } = check;
    return { code, title, result: RESULTS[detail.result], detail, unknown, ...(unknown > 0 && { unsure }) };
  });
  const byCode = new Map(CHECKS.map((check) => [check.code, check]));
  const findings = standing
    .filter((item) => isOldEnough(byCode.get(item.code), item))
    .map(({ seenAt: _, ...finding }) => finding)
    .toSorted((a, b) => RANK[a.severity] - RANK[b.severity] || a.since - b.since);
  return { report: { at, findings, checks }, standing };
}

/** Extracts from a snapshot the counters that later snapshots are compared with. */
export function earlierOf(snapshot: ClusterSnapshot): Earlier {
  const { at, nodes, streams, consumers } = viewOf(snapshot);
  return {
    at,
    slow: Object.fromEntries(nodes.flatMap(({ name, varz }) => (varz ? [[name, varz.slow_consumers]] : []))),
    pending: Object.fromEntries(consumers.flatMap(({ id, detail }) => (detail ? [[id, detail.num_pending]] : []))),
    oldest: Object.fromEntries(
      streams.flatMap(({ name, account, config, detail, reportedAt }) =>
        detail && config.retention === 'workqueue'
          ? [[inAccount(account, name), { seq: detail.state.first_seq, at: reportedAt }]]
          : [],
      ),
    ),
  };
}

/** Names the account in a finding about another account's asset, and drops the commands that this login cannot run. */
function inForeignAccount<F extends Finding>(
  finding: F,
  account: string | undefined,
): F & Pick<HealthFinding, 'account'> {
  if (account === undefined) return finding;
  const withOtherLogin = ({ text, command }: Remedy): Remedy => {
    const line = command && commandOn({ context: 'CONTEXT', workspace: null }, command);
    return advice(line === null ? text : `${text}, with a context of the account ${account}: ${line}`);
  };
  const cause = `${finding.cause} It is in the account ${account}.`;
  return { ...finding, account, cause, ways: finding.ways.map(withOtherLogin) };
}
