import { setTimeout as delay } from 'node:timers/promises';
import { promisify } from 'node:util';
import { gzip } from 'node:zlib';
import { isJetlabError } from '#basics/errors/errors.ts';
import { nextTurn } from '#basics/node/wait/turns.ts';
import type { NodeName } from '#broker/cluster/lab/model/node.ts';
import { pollAfterMs } from '#broker/cluster/monitor/index.ts';
import type { Asset } from '#features/diagnosis/model/asset.ts';
import type { Finding, Verdict } from '#features/diagnosis/model/finding.ts';
import { LASTING_MS } from '#features/diagnosis/model/watch-time.ts';
import type { Examiner } from '#features/diagnosis/service/diagnose-asset.ts';
import { consumerNamed } from '#features/diagnosis/service/find-consumer.ts';
import { fitToLogin } from '#features/diagnosis/service/fit-to-login.ts';
import { accountFacts } from '#features/target/service/account-facts.ts';
import { untoldGroups } from '#features/target/service/group-of.ts';
import { newAnswers } from '#features/target/service/new-answers.ts';
import type { NodeAnswer } from '#features/target/service/node-answers.ts';
import { strandedGroups } from '#features/target/service/stranded.ts';
import type { Target, TargetSession } from '#features/target/service/target.ts';
import { Cell } from '#platform/rpc/cell.ts';
import { serve, type Served } from '#platform/rpc/serve.ts';
import { health as healthPart } from '../contract/health.ts';
import { memberGone } from '../model/checks/member-gone.ts';
import type { Earlier, ClusterSnapshot, Standing } from '../model/cluster-snapshot.ts';
import { findingsAbout, isByRules } from '../model/findings-about.ts';
import { earlierOf, judgeHealth } from '../model/judge-health.ts';
import { keyOf, withoutBeginning, type HealthFinding, type HealthReport } from '../model/report.ts';
import { writeSnapshot } from '../model/snapshot-file.ts';
import { activityOf, askMore, NOTHING_MORE } from './ask-more.ts';
import { ChunkCounts } from './chunk-counts.ts';
import { diagnoseServer, orServer } from './diagnose-server.ts';
import { pollAsset, pollServers, pollRemote, type Polled } from './poll-remote.ts';

/**
 * How often to run `askMore`, which requests the node data that the regular polls lack, while the report has a
 * subscriber.
 */
const MORE_EVERY_MS = 10_000;
/**
 * The shortest interval between polls of remote servers through the system account. With many Raft groups the interval
 * is `PER_GROUP_MS` for each group instead, because a server reports about 2 kB per group.
 */
const SERVERS_EVERY_MS = 30_000;
const PER_GROUP_MS = 30;
/** The time between two samples that show whether a counter grows. */
const TREND_MS = 10_000;

export interface HealthTimings {
  /** How long a fluctuating condition must last to be a finding, and so how long an audit waits; 10 s by default. */
  lastingMs: number;
}

interface HealthOptions extends Omit<Examiner, 'checksAbout' | 'nodeFacts'> {
  timings: HealthTimings | undefined;
}

/**
 * Runs the health checks for a target. It mostly reuses the reports that Jetlab polls anyway, and sends few requests of
 * its own.
 */
export class HealthService {
  readonly served: Served<typeof healthPart>;
  readonly #target: Target;
  readonly #timings: HealthTimings;
  readonly #report: Cell<HealthReport | null>;
  #more = new Map<NodeName, Awaited<ReturnType<typeof askMore>>>();
  #account: ClusterSnapshot['account'] = null;
  #calls: ClusterSnapshot['calls'];
  #activity: ClusterSnapshot['activity'];
  /** The last reports of remote servers, read with their system account. */
  #servers: Awaited<ReturnType<typeof pollServers>> = null;
  /**
   * The session whose login turned out not to be in the system account. It is remembered so that the login is not tried
   * again.
   */
  #refused: TargetSession | null = null;
  #askedAt = Number.NEGATIVE_INFINITY;
  #standing: Standing[] = [];
  /** The last two samples of the counters, `TREND_MS` apart. Checks compare the current values with the older one. */
  #trend: [Earlier, Earlier] | null = null;
  #nextAt = 0;
  readonly #chunks = new ChunkCounts();

  constructor(options: HealthOptions) {
    const { target } = options;
    this.#target = target;
    this.#timings = options.timings ?? { lastingMs: LASTING_MS };
    this.#report = new Cell<HealthReport | null>(null, { onWatched: () => this.#poll() });
    target.watch.onAssets(() => {
      if (target.runOrNull === null) this.#forget();
      // Run the health checks in a later turn of the event loop, because they take as long as all other listeners of
      // `onAssets` together.
      else void nextTurn().then(() => this.#poll());
    });
    const examiner = {
      ...options,
      checksAbout: (asset: Asset) => this.#findingsAbout(asset),
      nodeFacts: async (node: string) => (await import('./node-facts.ts')).nodeFacts(this.#snapshot(), options, node),
    };
    this.served = serve(healthPart, {
      'health.report': () => this.#report,
      'health.audit': async () => judgeHealth(await this.#audit(), this.#timings).report,
      'health.picture': async () => {
        const packed = await promisify(gzip)(writeSnapshot(await this.#audit()));
        return packed.toString('base64');
      },
      'diagnosis.asset': ({ watchMs, ...asset }) => this.#diagnose({ ...examiner, watchMs }, asset),
      'diagnosis.all': async ({ watchMs }) => {
        target.requireRunning();
        const { listTroubles } = await import('./list-troubles.ts');
        const first = await this.#newSnapshot();
        // The diagnosis of a consumer knows how long its state has lasted, so the audit need not wait for that.
        const audit = this.#audit(({ code }) => !isByRules(code), first);
        return listTroubles(
          options,
          first,
          audit.then((last) => judgeHealth(last, this.#timings).report),
          watchMs,
        );
      },
    });
  }

  /**
   * Extends a consumer's diagnosis with the findings, and their remedies, about members of its stream that have been
   * gone for a long time.
   */
  async withGoneMembers(verdict: Verdict, stream: string): Promise<Verdict> {
    // Reading the health findings costs requests, so it is done only if the diagnosis has found a replica missing.
    if (!verdict.findings.some(({ area }) => area === 'servers')) return verdict;
    const found = await this.#findingsAbout({ kind: 'stream', stream });
    return { ...verdict, findings: [...verdict.findings, ...found.filter(({ code }) => code === memberGone.code)] };
  }

  /** Diagnoses an asset. The name of a stream that does not exist is tried as that of a server, then of a consumer. */
  async #diagnose(examiner: Examiner, asset: Asset): Promise<Verdict> {
    // Load the diagnosis on first use, because it would slow every start.
    const { diagnoseAsset } = await import('#features/diagnosis/service/diagnose-asset.ts');
    const target = this.#target;
    const onServer = async (node: string) =>
      isOutside(target)
        ? diagnoseServer(await this.#audit(({ about }) => about.kind === 'node' && about.node === node), node)
        : diagnoseAsset(examiner, { kind: 'node', node });
    try {
      const verdict = await orServer(asset, () => diagnoseAsset(examiner, asset), onServer);
      // The diagnosis of a consumer adapts its remedies to the login itself.
      return asset.kind === 'stream' && isOutside(target) ? await fitToLogin(target, verdict) : verdict;
    } catch (error) {
      const consumer =
        asset.kind === 'stream' &&
        isJetlabError(error, 'stream-not-found') &&
        (await consumerNamed(examiner, asset.stream));
      if (!consumer) throw error;
      return diagnoseAsset(examiner, consumer);
    }
  }

  #poll(): void {
    const { status, runOrNull, watch } = this.#target;
    if (runOrNull === null || status.isStarting) {
      this.#forget();
      return;
    }
    const now = performance.now();
    if (!this.#report.isHeard || now < this.#nextAt) return;
    if (isOutside(this.#target)) {
      // Poll remote servers through the system account only while a window subscribes to the health report, because
      // that needs extra requests.
      if (!this.#report.isWatched) this.#servers = null;
      else if (now - this.#askedAt > Math.max(SERVERS_EVERY_MS, status.groups.value.length * PER_GROUP_MS)) {
        void this.#askServers();
      }
      if (this.#servers !== null) return;
    }
    if (watch.answers.every(({ jsz }) => jsz === null)) return;
    if (now - this.#askedAt > MORE_EVERY_MS && !isOutside(this.#target)) void this.#askMore();
    this.#notify();
    this.#nextAt = now + pollAfterMs(performance.now() - now);
  }

  #notify(): void {
    const before = this.#report.value;
    const report = this.#judge(this.#snapshot());
    this.#report.set(report, before !== null && namesOf(before) === namesOf(report) ? 'measure' : 'now');
  }

  /**
   * Polls remote servers through the system account, if the connection has a login for it, and updates the health
   * report with the result.
   */
  async #askServers(): Promise<void> {
    this.#askedAt = performance.now();
    const run = this.#target.runOrNull;
    const reported = await pollServers(this.#target, { isRefused: this.#refused === run }).catch(() => null);
    if (run === null || this.#target.runOrNull !== run) return;
    if (reported === null) this.#refused = run;
    this.#servers = reported;
    if (reported !== null) this.#notify();
  }

  #forget(): void {
    if (this.#report.value !== null) this.#report.set(null);
    this.#standing = [];
    this.#trend = null;
    this.#account = null;
    this.#calls = undefined;
    this.#activity = undefined;
    this.#servers = null;
    this.#askedAt = Number.NEGATIVE_INFINITY;
    this.#more.clear();
  }

  #judge(snapshot: ClusterSnapshot): HealthReport {
    const { report, standing } = judgeHealth(snapshot, this.#timings);
    this.#standing = standing;
    return report;
  }

  /** Builds a snapshot without sending a request: from `newer` if it is given, and otherwise from the last poll. */
  #snapshot(newer?: Polled): ClusterSnapshot {
    const { watch, status } = this.#target;
    const at = Date.now();
    const openOn = this.#target.runOrNull?.networkAddress;
    const snapshot: ClusterSnapshot = {
      at,
      nodes: watch.answers.map(({ node, jsz, isOfLeaders = false, varz = null, routes = null }) => ({
        name: node,
        varz,
        jsz,
        isOfLeaders,
        routes,
        ...(this.#more.get(node) ?? NOTHING_MORE),
        process: isOfLeaders ? null : status.state(node),
        replacing: status.replacing?.(node),
        ...(openOn && { openOn }),
      })),
      groups: [...status.groups.value, ...strandedGroups(this.#target)],
      account: this.#account,
      ...(this.#calls && { calls: this.#calls }),
      ...(this.#activity && { activity: this.#activity }),
      earlier: this.#trend?.[0] ?? null,
      ...(watch.apartMs === undefined ? {} : { apartMs: watch.apartMs }),
      standing: this.#standing,
      ...(status.program && { version: status.program.version }),
    };
    if (this.#servers !== null) {
      const { groups } = this.#servers;
      Object.assign(snapshot, { ...this.#servers, groups: [...groups, ...untoldGroups(status.groups.value, groups)] });
    }
    Object.assign(snapshot, newer);
    snapshot.unusedChunks = this.#chunks.of(ownAnswers(snapshot));
    if (this.#trend === null || at - this.#trend[1].at >= TREND_MS) {
      const now = earlierOf(snapshot);
      this.#trend = [this.#trend?.[1] ?? now, now];
    }
    return snapshot;
  }

  async #askMore(): Promise<void> {
    this.#askedAt = performance.now();
    const { runOrNull: run, watch } = this.#target;
    if (run === null) return;
    const [answers, facts, calls, activity] = await Promise.all([
      Promise.all(
        watch.answers.map(async ({ node, varz = null }) => [node, await askMore(run.monitorOf(node), varz)] as const),
      ),
      accountFacts(run.account).catch(() => null),
      run
        .callLog?.()
        .then((log) => log.overview())
        .catch(() => undefined),
      activityOf(this.#target),
      isOutside(this.#target) || this.#chunks.update(run.account, watch.answers),
    ]);
    if (this.#target.runOrNull !== run) return;
    this.#more = new Map(answers);
    this.#activity = activity;
    this.#calls = calls && { isOn: calls.isOn, programs: calls.programs, mistakes: calls.mistakes };
    this.#account =
      facts &&
      (['memory', 'storage', 'streams', 'consumers'] as const).map((of) => ({
        of: `the limit of ${of}`,
        ...facts[of],
      }));
  }

  /**
   * Takes the snapshot for an audit. If a condition is still too recent to be a finding, waits and takes another one.
   *
   * @param counts whether to wait for a condition
   */
  async #audit(
    counts: (found: HealthFinding) => boolean = () => true,
    taken?: ClusterSnapshot,
  ): Promise<ClusterSnapshot> {
    this.#target.requireRunning();
    const first = taken ?? (await this.#newSnapshot());
    const { findings } = this.#judge(first);
    if (findings.filter(counts).length === this.#standing.filter(counts).length) return first;
    await delay(this.#timings.lastingMs);
    return this.#newSnapshot();
  }

  async #newSnapshot(): Promise<ClusterSnapshot> {
    if (!isOutside(this.#target)) {
      await newAnswers(this.#target);
      await this.#askMore();
      return this.#snapshot();
    }
    const [answers] = await Promise.all([pollRemote(this.#target), this.#askMore()]);
    await this.#chunks.update(this.#target.run.account, ownAnswers(answers));
    return this.#snapshot(answers);
  }

  /**
   * Returns the health findings about an asset. For a stream, consumer or node, it reads the state again first. The
   * last poll can be older than a fix that the user has just made, and would then contradict the diagnosis.
   */
  async #findingsAbout(asset: Asset): Promise<Finding[]> {
    const target = this.#target;
    const stream = 'stream' in asset && target.runOrNull !== null ? asset.stream : null;
    const isReadAgain = stream !== null || (asset.kind === 'node' && target.runOrNull !== null);
    if (!isOutside(target)) await Promise.all([isReadAgain && newAnswers(target), this.#askMore()]);
    const polled = isOutside(target) && stream !== null ? await pollAsset(target, stream).catch(() => null) : null;
    const snapshot = this.#snapshot();
    const report = this.#judge(snapshot);
    let found = findingsAbout(asset, report.findings, snapshot);
    if (polled !== null) {
      const newer = { ...snapshot, ...polled };
      const { findings, checks } = judgeHealth(newer, this.#timings).report;
      const own = findingsAbout(asset, findings, newer);
      // Keep the earlier findings that cannot be rechecked from one stream's info, such as those from the system
      // account's reports.
      const isUndecided = ({ code, about }: HealthFinding) =>
        about.kind === 'node' || checks.some((check) => check.code === code && check.result === 'unknown');
      found = [...own, ...found.filter((old) => isUndecided(old) && !own.some((item) => keyOf(item) === keyOf(old)))];
    }
    return found.map((finding) => withoutBeginning(finding, report.at));
  }
}

/** Whether the target is remote servers, not the lab. */
function isOutside({ watch }: Target): boolean {
  return watch.answers.some(({ isOfLeaders }) => isOfLeaders === true);
}

/** The nodes' reports without the streams of other accounts. */
function ownAnswers({ nodes, ownAccount }: Polled): NodeAnswer[] {
  const isOwn = ({ name }: { name: string }) => ownAccount === undefined || name === ownAccount;
  return nodes.map(({ name, jsz, isOfLeaders }) => ({
    node: name,
    isOfLeaders,
    jsz: jsz && { ...jsz, account_details: jsz.account_details.filter(isOwn) },
  }));
}

function namesOf({ findings }: HealthReport): string {
  return findings.map((finding) => `${finding.severity} ${keyOf(finding)}`).join('\n');
}
