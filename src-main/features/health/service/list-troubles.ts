import { isJetlabError } from '#basics/errors/errors.ts';
import { bucketKindOf } from '#basics/nats/bucket-stream.ts';
import { whoOf } from '#features/diagnosis/model/format.ts';
import { RANK, ranked } from '#features/diagnosis/model/ranking.ts';
import { diagnoseStream } from '#features/diagnosis/model/stream/diagnose-stream.ts';
import { findingsOfConsumers } from '#features/diagnosis/model/stream/of-consumers.ts';
import type { Troubles } from '#features/diagnosis/model/troubles.ts';
import { WATCH_MS } from '#features/diagnosis/model/watch-time.ts';
import { readStreamCase } from '#features/diagnosis/service/read-stream-case.ts';
import type { Sources } from '#features/diagnosis/service/sources.ts';
import type { ClusterSnapshot } from '../model/cluster-snapshot.ts';
import { isByRules } from '../model/findings-about.ts';
import { assetKey, type HealthReport } from '../model/report.ts';
import { viewOf, type StreamSnapshot } from '../model/view.ts';

/** At most this many streams are diagnosed, `AT_ONCE` at a time. */
const MAX_STREAMS = 24;
const AT_ONCE = 8;

type Found = Troubles['findings'][number];

/**
 * Lists what is wrong now. It diagnoses the streams with their consumers, and adds what an audit finds.
 *
 * @param first a snapshot, by which the streams are chosen if there are many
 * @param audit the report of an audit that runs meanwhile
 */
export async function listTroubles(
  sources: Sources,
  first: ClusterSnapshot,
  audit: Promise<HealthReport>,
  watchMs = WATCH_MS,
): Promise<Troubles> {
  const streams = viewOf(first).streams.filter(({ account }) => account === undefined);
  const waiting = streams.toSorted((a, b) => workIn(a) - workIn(b)).slice(-MAX_STREAMS);
  const diagnosed = new Map<string, Found[]>();
  const diagnoseNext = async (): Promise<void> => {
    for (let stream = waiting.pop(); stream !== undefined; stream = waiting.pop()) {
      const found = await troublesOfStream(sources, stream.name, watchMs);
      if (found !== null) diagnosed.set(stream.name, found);
    }
  };
  const [report] = await Promise.all([audit, ...Array.from({ length: AT_ONCE }, diagnoseNext)]);
  const checked = report.findings.filter(
    ({ code, about, account }) =>
      !(about.kind === 'consumer' && account === undefined && diagnosed.has(about.stream) && isByRules(code)),
  );
  const byAsset = Map.groupBy([...[...diagnosed.values()].flat(), ...checked], ({ about }) => assetKey(about));
  const findings = [...byAsset.values()]
    .flatMap((all) => ranked(all).slice(0, 1))
    .filter(({ severity }) => severity !== 'info')
    .toSorted((a, b) => RANK[a.severity] - RANK[b.severity] || assetKey(a.about).localeCompare(assetKey(b.about)));
  return {
    at: Date.now(),
    findings,
    streams: streams.length,
    diagnosed: diagnosed.size,
    notes: checked.filter(({ severity }) => severity === 'info').length,
    unchecked: report.checks.filter(({ result }) => result === 'unknown').length,
  };
}

function workIn({ detail }: StreamSnapshot): number {
  return (detail?.consumer_detail ?? []).reduce(
    (sum, each) => sum + each.num_pending + each.num_ack_pending + each.num_redelivered,
    0,
  );
}

/** The findings about a stream and each of its consumers; `null` if it cannot be read, which the audit reports. */
async function troublesOfStream(sources: Sources, stream: string, watchMs: number): Promise<Found[] | null> {
  const read = await readStreamCase(sources, stream, watchMs).catch((error: unknown) => {
    if (!isJetlabError(error)) throw error;
    return null;
  });
  if (read === null) return null;
  const bucket = bucketKindOf(read.stream.config);
  const facts = { ...read, bucket, who: whoOf(stream, bucket) };
  const ofConsumers = findingsOfConsumers(facts);
  const codes = new Set([...ofConsumers.map(({ code }) => code), ...(ofConsumers.length > 0 ? ['stream.held'] : [])]);
  return [
    ...diagnoseStream(facts).findings.flatMap((finding): Found | [] =>
      codes.has(finding.code) ? [] : { ...finding, about: { kind: 'stream', stream } },
    ),
    ...ofConsumers.map(({ consumer, ...finding }): Found => ({
      ...finding,
      about: { kind: 'consumer', stream, consumer },
    })),
  ];
}
