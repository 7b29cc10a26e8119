import { setTimeout as delay } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import { isJetlabError, JetlabError } from '#basics/errors/errors.ts';
import { bucketKindOf } from '#basics/nats/bucket-stream.ts';
import { labError } from '#broker/cluster/lab/model/errors.ts';
import type { NodeName } from '#broker/cluster/lab/model/node.ts';
import { META_GROUP } from '#broker/cluster/raft/model/raft-view.ts';
import { hasNoJetStream } from '#features/target/service/find-streams.ts';
import type { Target } from '#features/target/service/target.ts';
import { cuttingOff, withClearing, withFaults } from '../model/active-faults.ts';
import { nameOfAsset, type Asset } from '../model/asset.ts';
import { countersOf, streamUnchecked, streamUnread } from '../model/consumer/counters-only.ts';
import { diagnosisError } from '../model/errors.ts';
import type { Finding, Verdict, Remedy } from '../model/finding.ts';
import { command, whoOf, wordsOf } from '../model/format.ts';
import { COMPACT_ACTION } from '../model/markers.ts';
import { processCause } from '../model/node-causes.ts';
import { requirePossibleStream } from '../model/possible-stream.ts';
import { noCause, ranked } from '../model/ranking.ts';
import { verdictOf, type Judged } from '../model/rule.ts';
import { diagnoseSilentStream, diagnoseStream } from '../model/stream/diagnose-stream.ts';
import { withStalledConsumer } from '../model/stream/of-consumers.ts';
import { withoutUnsureForecast } from '../model/unsure-forecast.ts';
import { factsDelayMs, WATCH_MS } from '../model/watch-time.ts';
import { diagnoseConnection } from './connection-causes.ts';
import { withDeletion } from './deleted-stream.ts';
import { diagnose } from './diagnose.ts';
import { fitToAccount } from './fit-to-account.ts';
import type { Past } from './past.ts';
import { readConsumers } from './read-consumers.ts';
import { readStreamCase, streamOf } from './read-stream-case.ts';
import { keptLines } from './refusals.ts';
import { membersOfSilentStream } from './servers.ts';
import type { Sources } from './sources.ts';

export interface Examiner extends Sources {
  past: Past;
  /** The time between the two samples of a stream or a consumer. */
  watchMs?: number | undefined;
  /** The health checks' current findings about an asset. */
  checksAbout(asset: Asset): Promise<Finding[]>;
  /** The figures of a node, and the results of the health checks about it. */
  nodeFacts(node: string): Promise<Pick<Verdict, 'facts' | 'checks'>>;
}

/**
 * Diagnoses one asset. The verdict combines the findings of the diagnosis rules with the health checks' findings about
 * the asset.
 *
 * @throws JetlabError `stream-not-found`, `node-unknown`, …
 */
export async function diagnoseAsset(examiner: Examiner, asset: Asset): Promise<Verdict> {
  const judged = await judgeAsset(examiner, asset);
  // A consumer's diagnosis has already applied `withFaults` and `fitToAccount`.
  if (asset.kind === 'consumer') return judged;
  return fitToAccount(examiner.target, withFaults(judged, examiner.past.faults?.()));
}

async function judgeAsset(examiner: Examiner, asset: Asset): Promise<Verdict> {
  switch (asset.kind) {
    case 'cluster':
      return verdict(asset, { findings: [], checks: [] }, await examiner.checksAbout(asset));
    case 'consumer': {
      const [diagnosis, found] = await withChecks(
        examiner,
        asset,
        diagnose(examiner, { ...asset, watchMs: examiner.watchMs }),
      );
      const others = withClearing(withoutQuestion(found, diagnosis.about), examiner.past.faults?.());
      const findings = ranked([...diagnosis.findings, ...others]);
      return withoutUnsureForecast({ ...diagnosis, findings }, cuttingOff(examiner.past.faults?.()));
    }
    case 'node':
      return verdictOf({
        ...(await onNode(examiner, asset)),
        ...(await examiner.nodeFacts(asset.node)),
      });
    case 'stream':
      return onStream(examiner, asset.stream);
    case 'connection':
      return verdict(asset, await onConnection(examiner, asset), await examiner.checksAbout(asset));
    case 'program':
      return verdict(asset, { findings: [], checks: [] }, await examiner.checksAbout(asset));
  }
}

/** Waits for a watch, and for the findings of the health checks at its end. */
function withChecks<T>(
  { checksAbout, watchMs = WATCH_MS }: Examiner,
  asset: Asset,
  watch: Promise<T>,
): Promise<[T, Finding[]]> {
  const nearEnd = Promise.race([watch, delay(factsDelayMs(watchMs), undefined, { ref: false })]);
  return Promise.all([watch, nearEnd.then(() => checksAbout(asset))]);
}

/** Removes from the findings of health checks the remedy that only asks for this diagnosis again. */
function withoutQuestion(found: readonly Finding[], name: string): Finding[] {
  const asksAgain = (remedy: Remedy) => isDeepStrictEqual(wordsOf(remedy), ['why', name]);
  return found.map((finding) => ({ ...finding, ways: finding.ways.filter((way) => !asksAgain(way)) }));
}

function verdict(
  asset: Asset,
  { findings, ...rest }: Judged & Partial<Verdict>,
  found: readonly Finding[],
  hasConsumers = false,
): Verdict {
  const about = nameOfAsset(asset);
  const all = [...findings, ...found];
  const fine: Finding = {
    code: `${asset.kind}.fine`,
    severity: 'info',
    role: 'closing',
    evidence: [],
    ways: [],
    cause: noCause(all),
    effect: `Jetlab's checks of ${about}${hasConsumers ? ' and its consumers' : ''} have found none${rest.balance?.length ? ' in these figures' : ''}.`,
  };
  return verdictOf({
    about,
    at: Date.now(),
    findings: [...all, fine],
    ...rest,
  });
}

async function onNode({ target, checksAbout }: Examiner, asset: Asset & { kind: 'node' }): Promise<Verdict> {
  const { node } = asset;
  requireKnown(target, node);
  const cause = processCause(node, target.status.state(node));
  const found = await checksAbout(asset);
  if (cause !== null)
    return verdict(
      asset,
      { findings: [cause], checks: [] },
      found.filter(({ code }) => code !== 'META_001'),
    );
  const meta = target.status.group(META_GROUP)?.members.find((member) => member.node === node);
  if (meta?.role === 'offline') return verdict(asset, { findings: [cutOff(node)], checks: [] }, found);
  const behind = target.status.groups.value.filter(({ members }) =>
    members.some((member) => member.node === node && member.role === 'catching-up'),
  );
  if (behind.length === 0) {
    return verdict(asset, { findings: [], checks: [] }, found);
  }
  const late: Finding = {
    code: 'node.behind',
    severity: 'warning',
    cause: `${node} is behind in ${behind.map(({ label }) => label).join(', ')}.`,
    evidence: behind.slice(0, 5).map(({ label, members }) => ({
      label,
      value: `${members.find((member) => member.node === node)?.behind ?? 'unknown'} behind`,
    })),
    effect: 'Reads from its replicas can miss the newest messages.',
    ways: [command('Wait if it has just started. Otherwise check its disk and its links', 'status')],
  };
  return verdict(asset, { findings: [late], checks: [] }, found);
}

function cutOff(node: string): Finding {
  return {
    code: 'node.cut-off',
    area: 'servers',
    severity: 'warning',
    cause: `${node} runs, but the meta group has no contact with it.`,
    evidence: [],
    effect: 'Its replicas can fall behind, and its clients may not reach the streams of other nodes.',
    ways: [command('Look for a fault that cuts it off', 'fault', 'list')],
  };
}

async function onStream(examiner: Examiner, asked: string): Promise<Verdict> {
  const { target, past, watchMs = WATCH_MS } = examiner;
  requirePossibleStream(asked);
  const name = await streamOf(target, asked);
  const asset = { kind: 'stream', stream: name } as const;
  const watch = readStreamCase(examiner, name, watchMs).catch((error: unknown) => ({ error }));
  const [looked, found] = await withChecks(examiner, asset, watch);
  const bucket = bucketKindOf('error' in looked ? { name } : looked.stream.config);
  const who = whoOf(name, bucket);
  if (!('error' in looked)) {
    const causes = diagnoseStream({ ...looked, who, bucket });
    // If the bucket's delete markers were counted, drop the health checks' suggestion to compact the bucket, which is
    // only a guess. The diagnosis rule about markers suggests compacting if the count justifies it.
    const isKept = (remedy: Remedy): boolean => looked.keyCounts === null || remedy.action?.id !== COMPACT_ACTION;
    const others = withoutQuestion(found, name).map((item) => ({ ...item, ways: item.ways.filter(isKept) }));
    const judged = verdict(asset, causes, others, looked.consumers.length > 0);
    return { ...judged, findings: withStalledConsumer(judged.findings, looked.stream.config) };
  }
  const { error } = looked;
  if (!(error instanceof JetlabError)) throw error;
  if (isJetlabError(error, 'stream-not-found')) throw await withDeletion(error, { target, past }, name);
  if (isJetlabError(error, 'not-permitted')) {
    const { subject } = error.details;
    const consumers = subject.includes('.STREAM.INFO.') ? await readConsumers(target.run.account, name) : null;
    // Without the stream's info, only its consumers can be shown. Rethrow the error if there are none.
    if (!consumers?.length) throw error;
    const balance = consumers.map(({ name: own, detail }) =>
      detail ? countersOf(own, detail.figures) : { label: `Consumer ${own}`, value: 'does not answer' },
    );
    const unread = { stream: name, deniedRequest: subject };
    const findings = [streamUnread(unread, [], 'info')];
    return verdict(asset, { balance, findings, checks: streamUnchecked(unread) }, found);
  }
  // Rethrow an error about a missing JetStream, because it does not mean that the stream has no leader.
  if (hasNoJetStream(error)) throw error;
  const members = await membersOfSilentStream(target, name);
  return verdict(asset, diagnoseSilentStream(who, members, error.message, found), found);
}

async function onConnection(
  { target, log: logs = null }: Examiner,
  { node, cid }: { node: NodeName; cid: number },
): Promise<Judged & Pick<Verdict, 'facts'>> {
  requireKnown(target, node);
  const monitor = target.run.monitorOf(node);
  const [connection, varz, lines] = await Promise.all([
    monitor?.connection(cid),
    monitor?.varz(),
    logs && keptLines(logs),
  ]);
  if (!connection) throw diagnosisError('client-unknown', { node, cid });
  const who = connection.name ?? `connection ${cid}`;
  const log = lines?.filter((line) => line.node === node && line.text.includes(`cid:${cid} `)) ?? null;
  return diagnoseConnection({ who, connection, maxPending: varz?.max_pending ?? 0, log });
}

function requireKnown({ status }: Target, node: NodeName): void {
  if (!status.nodes.includes(node)) throw labError('node-unknown', { node, known: [...status.nodes] });
}
