import { notChecked, type Figure } from '#basics/check/check-result.ts';
import { formatBytes } from '#basics/text/bytes.ts';
import { formatCount, formatFew } from '#basics/text/count.ts';
import { backgroundFacts, backgroundGaps, dropped, rolledUp } from '../background.ts';
import { hasChanged, streamBalance } from '../balance/stream-balance.ts';
import { damaged, isDamaged, unreadable } from '../damaged.ts';
import { deletedBeforeAck } from '../deleted-unacked.ts';
import { memoryLost, wiped } from '../emptied.ts';
import type { Finding, Verdict } from '../finding.ts';
import { advice, lower } from '../format.ts';
import { droppedDuplicates, newConsumers, refusedPublishes } from '../from-calls.ts';
import {
  IF_CUT_OFF,
  IF_MAJORITY_RUNS,
  isAway,
  mayBeCutOff,
  mayHaveQuorumElsewhere,
  noLeaderFor,
  reviveAll,
  states,
  type Replica,
} from '../replicas.ts';
import { judgeByAll, type Judged, type Rule } from '../rule.ts';
import { scheduleFacts } from '../schedule-facts.ts';
import { streamSettings } from '../settings.ts';
import { accountFull, serverFull } from '../storage-full.ts';
import { equalMessages, storedTwice } from '../stored-twice.ts';
import { streamFull, subjectsFull } from '../stream-full.ts';
import { tooLargeToCopy } from '../too-large-to-copy.ts';
import { BUCKET_RULES } from './bucket-causes.ts';
import { CONSUMER_RULES } from './consumer-causes.ts';
import { consumerRows } from './consumer-rows.ts';
import { HELD_RULES } from './held-causes.ts';
import { mirrorGaps } from './mirror-gaps.ts';
import { findingsOfConsumers, summarize } from './of-consumers.ts';
import { SCHEDULE_RULES } from './schedule-causes.ts';
import { reusedIds, sourceGaps, sourceSurplus } from './source-gaps.ts';
import { sourcePaths } from './source-paths.ts';
import type { StreamCase } from './stream-case.ts';
import { STREAM_RULES } from './stream-causes.ts';

/** Leaves out remarks about replicas, because an offline replica has its own health check. */
const errorsOf = ({ remarks }: StreamCase['background']): string[] =>
  remarks.filter((remark) => !remark.startsWith('cluster.replicas'));

const isOfContact = (remark: string): boolean =>
  /^(?:mirror|sources)\b/.test(remark) && !remark.includes('flow control');

/**
 * Reports the errors that the server lists in the stream's info, such as a source's, even if no other rule explains
 * them.
 */
const serverError: Rule<StreamCase> = {
  code: 'stream.server-error',
  judge({ who, background }) {
    const errors = errorsOf(background);
    if (errors.length === 0) return null;
    const isStalled = errors.some((remark) => remark.includes('flow control'));
    return {
      severity: 'warning',
      cause: `The server reports about ${lower(who)}: ${errors.join('; ')}`,
      evidence: [],
      effect: isStalled
        ? 'It copies nothing more until its answers to flow control reach the origin.'
        : 'These are its own words.',
      ways: isStalled
        ? [advice('If the origin is in another account, export $JS.FC.> there as a service, and import it here')]
        : [],
    };
  },
};

/** The rules about the stream itself. They come before the findings about its consumers. */
const OF_STREAM = [
  wiped,
  memoryLost,
  unreadable,
  damaged,
  serverError,
  tooLargeToCopy,
  ...STREAM_RULES,
  mirrorGaps,
  reusedIds,
  sourceGaps,
  sourceSurplus,
  sourcePaths,
  accountFull,
  serverFull,
  droppedDuplicates,
  newConsumers,
];

const AFTER_CONSUMERS = [
  ...CONSUMER_RULES,
  ...HELD_RULES,
  ...BUCKET_RULES,
  streamFull,
  subjectsFull,
  storedTwice,
  equalMessages,
  rolledUp,
  dropped,
  deletedBeforeAck,
  ...SCHEDULE_RULES,
  refusedPublishes,
];

/** Diagnoses a stream or bucket: its message counts (the balance), the causes that explain them, and related facts. */
export function diagnoseStream(context: StreamCase): Judged & Pick<Verdict, 'balance' | 'facts'> {
  const { flow, background, keyCounts, unusedChunks: objects, now } = context;
  const own = judgeByAll(OF_STREAM, context);
  const ofConsumers = summarize(flow.config.name, findingsOfConsumers(context));
  const { findings: all, checks } = judgeByAll(AFTER_CONSUMERS, context, {
    findings: [...own.findings, ...ofConsumers.findings],
    checks: [...own.checks, ...ofConsumers.checks],
  });
  // If `stream.copy-differs` explains the server's errors about the mirror or source, drop the finding for those
  // errors. Their text is then listed among the facts.
  const isExplained = all.some(({ code }) => code === 'stream.copy-differs') && errorsOf(background).every(isOfContact);
  const findings = all.filter(({ code }) => !(isExplained && code === serverError.code));
  const keys =
    keyCounts && `${formatCount(keyCounts.keys)} with a value, ${formatCount(keyCounts.markers)} marked as deleted`;
  const stored =
    objects &&
    `${formatCount(objects.objects)} with ${formatBytes(objects.objectBytes)}, ${formatCount(objects.markers ?? 0)} marked as deleted`;
  const later = hasChanged(flow) ? '; counted a moment later' : '';
  const isReported = findings.some(({ code }) => code === serverError.code);
  return {
    balance: [
      ...streamBalance(flow, now, isDamaged(context)),
      ...(keys ? [{ label: 'Keys', value: keys + later }] : []),
      ...(stored ? [{ label: 'Objects', value: stored + later }] : []),
      ...originBalance(context),
      ...consumerRows(context),
    ],
    findings,
    facts: [
      { label: 'Settings', value: streamSettings(flow.config) },
      ...scheduleFacts(context.schedules.schedules),
      ...backgroundFacts({ ...background, ...(isReported && { remarks: [] }) }, now),
    ],
    checks: [...checks, ...uncountedEntries(context), ...backgroundGaps(background)],
  };
}

/** The check that is missing if the keys or the objects of a bucket were not counted. */
function uncountedEntries({ bucket, keyCounts, unusedChunks }: StreamCase): Verdict['checks'] {
  if (bucket === 'kv' && keyCounts === null) {
    const because = 'Jetlab could not read them all. For that, it must create a consumer';
    return [{ code: 'bucket.markers', ...notChecked('How many keys have a value', because) }];
  }
  if (bucket === 'object' && unusedChunks === null) {
    const because = 'Jetlab could not count them';
    return [{ code: 'bucket.missing-chunks', ...notChecked('Whether every object has its chunks', because) }];
  }
  return [];
}

/** The counters of the origins that answered, to compare with those of the copy. */
function originBalance({ copies }: StreamCase): Figure[] {
  const told = copies.flatMap(({ name, origin }) => {
    if (origin.at !== 'told') return [];
    const age = origin.isYounger ? ' (created or restored after this copy)' : '';
    return `${name} has ${formatCount(origin.messages)}, up to sequence ${origin.last_seq}${age}`;
  });
  return told.length === 0 ? [] : [{ label: 'Origins', value: formatFew([...new Set(told)]) }];
}

/**
 * Diagnoses a stream for which no server answers.
 *
 * @param known the findings of the health checks, which report a missing leader only after 10 s
 */
export function diagnoseSilentStream(who: string, members: Replica[], said: string, known: readonly Finding[]): Judged {
  const away = members.filter(isAway).length;
  const isLost = members.length > 0 && members.length - away <= members.length / 2;
  const checks = [
    {
      code: 'stream.balance',
      ...notChecked(
        'Its messages and consumers',
        'no leader answers. A stream in memory comes back empty if all its servers were stopped',
      ),
    },
  ];
  if (known.some(({ severity }) => severity === 'critical')) return { findings: [], checks };
  const silent: Finding = {
    code: 'stream.no-leader',
    area: 'servers',
    severity: 'critical',
    cause: noLeaderFor(lower(who), members),
    evidence: [{ label: 'Answer', value: said }, ...states(members)],
    effect: mayBeCutOff(members)
      ? `Publishers get an ack only if they reach its leader. ${IF_CUT_OFF}`
      : mayHaveQuorumElsewhere(members)
        ? `Publishers get an ack only if they reach its leader. ${IF_MAJORITY_RUNS}`
        : isLost
          ? `It has ${members.length - away} of ${members.length} replicas, which is no quorum, so it takes no messages until a server is back.`
          : 'Publishers get an ack only if they reach its leader.',
    ways: reviveAll(members),
  };
  return { findings: [silent], checks };
}
