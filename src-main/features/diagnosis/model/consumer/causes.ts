import type { Figure } from '#domain/check-result.ts';
import { compareVersions } from '#domain/config/config-field.ts';
import { formatFew } from '#domain/text/count.ts';
import { formatLength } from '#domain/text/elapsed.ts';
import type { NextDelivery } from '#features/consumer/model/next-delivery.ts';
import { backgroundFacts, backgroundGaps, dropped, hasWholeHistory, writeFailed } from '../background.ts';
import { consumerBalance } from '../balance/consumer-balance.ts';
import { isApplication, nameOfClient } from '../clients.ts';
import { damaged, unreadable } from '../damaged.ts';
import { memoryLost, wiped } from '../emptied.ts';
import type { Finding, Verdict } from '../finding.ts';
import { ago, command } from '../format.ts';
import { withNoCauseLast } from '../no-cause.ts';
import { purged } from '../purged.ts';
import { judgeBy, verdictOf, type Rule } from '../rule.ts';
import { consumerSettings, streamSettings } from '../settings.ts';
import { accountFull, serverFull } from '../storage-full.ts';
import { equalMessages, storedTwice } from '../stored-twice.ts';
import { streamFull, subjectsFull } from '../stream-full.ts';
import { withForecast } from '../unsure-forecast.ts';
import * as access from './access.ts';
import * as acks from './acks.ts';
import { isWaiting, nextOf, standsStill, type ConsumerCase } from './case.ts';
import { expiring } from './expiring.ts';
import { figures, outstanding } from './facts.ts';
import * as filtering from './filtering.ts';
import { flowControlAcks } from './flow-control-acks.ts';
import { gaveUp } from './giving-up.ts';
import * as holding from './holding-back.ts';
import * as listening from './listening.ts';
import * as losses from './losses.ts';
import * as position from './position.ts';
import * as pulling from './pulling.ts';
import * as repeats from './repeats.ts';
import { scheduled, scheduleRemoved } from './scheduled.ts';
import * as servers from './servers.ts';

/**
 * The rules, in the order in which a server decides whether to deliver. The order matters, because a later rule may see
 * only the effects of an earlier cause.
 */
const RULES: readonly Rule<ConsumerCase>[] = [
  servers.noQuorum,
  servers.losesQuorum,
  access.paused,
  expiring,
  flowControlAcks,
  access.denied,
  access.inboxDenied,
  listening.wrongKind,
  listening.otherGroup,
  listening.cut,
  listening.cutEarlier,
  listening.noSubscriber,
  pulling.nobodyReceives,
  acks.backoff,
  acks.poison,
  acks.full,
  pulling.pullRefused,
  holding.pinned,
  holding.overflow,
  holding.prioritized,
  holding.slowed,
  holding.stalled,
  pulling.unserved,
  pulling.noPuller,
  acks.waitsForAcks,
  servers.copyTooLarge,
  servers.mirrorOrSourceBehind,
  servers.sourceGaps,
  servers.leaderBehind,
  position.notSignalled,
  position.futureStart,
  position.futureTime,
  gaveUp,
  acks.lateAcks,
  repeats.repeated,
  repeats.hiddenRepeats,
  repeats.unheardNaks,
  losses.acksAll,
  repeats.sharedSubject,
  repeats.fannedOut,
  losses.deletedUnacked,
  losses.maybeDeletedUnacked,
  losses.terminated,
  repeats.recreated,
  repeats.startedOver,
  repeats.movedBack,
  losses.skippedStored,
  losses.earlierFilter,
  losses.pacedLoss,
  losses.missed,
  losses.maybeMissed,
  losses.shortWatch,
  losses.rolledUpForIt,
  filtering.idleFilter,
  storedTwice,
  equalMessages,
  wiped,
  memoryLost,
  purged,
  unreadable,
  writeFailed,
  dropped,
  damaged,
  streamFull,
  subjectsFull,
  accountFull,
  serverFull,
  scheduled,
  scheduleRemoved,
  // `passedOver` and `lost` can both match. `passedOver` must come first, because only its finding offers a remedy.
  position.passedOver,
  position.lost,
  filtering.takenByOthers,
  filtering.matchesNothing,
  pulling.crowded,
  pulling.pullsExpire,
  servers.replicaBehind,
  position.streamEmpty,
  position.onlyNew,
  position.busy,
  holding.shared,
  position.nothingLeft,
  holding.headersOnly,
];

/** Findings that do not explain why waiting messages are not delivered. */
const MINOR = new Set(
  [
    expiring,
    servers.replicaBehind,
    listening.cutEarlier,
    gaveUp,
    acks.lateAcks,
    position.lost,
    holding.headersOnly,
    repeats.repeated,
    losses.acksAll,
    repeats.sharedSubject,
    repeats.fannedOut,
    losses.deletedUnacked,
    losses.terminated,
    repeats.recreated,
    repeats.startedOver,
    repeats.movedBack,
    losses.skippedStored,
    losses.missed,
    losses.maybeMissed,
    losses.rolledUpForIt,
    filtering.idleFilter,
    servers.copyTooLarge,
    storedTwice,
    equalMessages,
    wiped,
    memoryLost,
    purged,
    unreadable,
    writeFailed,
    dropped,
    damaged,
    streamFull,
    subjectsFull,
    accountFull,
    serverFull,
    scheduled,
    scheduleRemoved,
  ].map(({ code }) => code),
);
/**
 * The codes of findings that explain why deliveries repeat. Any of them replaces the generic finding `repeated`, unless
 * its severity is only `info`.
 */
const EXPLAIN_REPEATS = new Set(
  [pulling.nobodyReceives, acks.poison, acks.lateAcks, acks.backoff, gaveUp].map(({ code }) => code),
);

/**
 * The codes of findings that can explain missing or repeated messages, even with the severity `info`. If one of them is
 * present, the verdict must not say "No cause found".
 */
const POSSIBLE_CAUSES = new Set(
  [
    listening.cutEarlier,
    losses.missed,
    losses.maybeMissed,
    losses.deletedUnacked,
    losses.terminated,
    repeats.recreated,
    holding.headersOnly,
    repeats.startedOver,
    losses.skippedStored,
    losses.rolledUpForIt,
    filtering.idleFilter,
    gaveUp,
    memoryLost,
    purged,
    damaged,
    subjectsFull,
    scheduled,
    scheduleRemoved,
  ].map(({ code }) => code),
);

/** Diagnoses a consumer: its message counts (the balance), the causes that explain them, and related facts. */
export function diagnoseConsumer(context: ConsumerCase): Verdict {
  const { flow, background, config, now } = context;
  const judged = judgeBy(RULES, context);
  const isRepeatExplained = judged.findings.some(
    ({ code, severity }) => EXPLAIN_REPEATS.has(code) && severity !== 'info',
  );
  const has = (rule: Rule<ConsumerCase>): boolean => judged.findings.some(({ code }) => code === rule.code);
  const isTroubled = judged.findings.some(({ code, severity }) => severity !== 'info' || POSSIBLE_CAUSES.has(code));
  const findings = judged.findings.filter(
    ({ code }) =>
      !(isRepeatExplained && code === repeats.repeated.code) &&
      !(has(servers.noQuorum) && code === servers.replicaBehind.code) &&
      !((has(acks.poison) || has(pulling.nobodyReceives)) && code === acks.lateAcks.code) &&
      !(has(scheduled) && code === filtering.matchesNothing.code) &&
      !(has(position.lost) && code === losses.missed.code) &&
      !((has(position.lost) || has(losses.missed)) && code === losses.maybeMissed.code) &&
      !(isTroubled && code === position.nothingLeft.code),
  );
  const isPaused = findings[0]?.code === access.paused.code;
  const isKnown = judged.isExplained || findings.some(({ code }) => !MINOR.has(code));
  // Lower the other findings of a paused consumer to `info`: a pause is intentional, and the user may have stopped the
  // clients too. Findings about lost or repeated messages keep their severity.
  const lowered = findings.map((finding) =>
    isPaused && finding.code !== access.paused.code && !MINOR.has(finding.code)
      ? { ...finding, severity: 'info' as const }
      : finding,
  );
  const next = forecast(context);
  const all = [
    ...lowered.map((finding) => withForecast(finding, next, now)),
    ...(isKnown ? [] : [standstill(context)]),
  ];
  // What stops the deliveries comes first even if it is only a note, such as a pause.
  const isAside = ({ code, severity }: Finding): number => Number(severity === 'info' && MINOR.has(code));
  return verdictOf({
    about: `${context.stream}/${context.consumer}`,
    at: now,
    balance: consumerBalance(context),
    findings: withNoCauseLast(all.toSorted((a, b) => isAside(a) - isAside(b))),
    facts: [
      { label: 'Consumer', value: consumerSettings(config) },
      ...creation(context),
      ...receivers(context),
      ...(flow ? [{ label: 'Stream', value: streamSettings(flow.config) }] : []),
      ...(background ? backgroundFacts(background, now) : []),
    ],
    next,
    checks: [...judged.checks, ...(background ? backgroundGaps(background) : [])],
  });
}

/**
 * Returns the consumer's creation time as a fact if Jetlab's history has gaps. The consumer's age is then the
 * only sign that it was recreated.
 */
function creation({ created, background, now }: ConsumerCase): Figure[] {
  if (created === null || hasWholeHistory(background)) return [];
  const value = `${ago(created, now)}; the counters have nothing of an earlier consumer of this name`;
  return [{ label: 'Created', value }];
}

/** Names all who subscribe to the deliver subject of a push consumer, also with a wildcard. */
function receivers({ config, listeners, second }: ConsumerCase): Figure[] {
  if (!config.deliver_subject || listeners === null) return [];
  const clients = listeners
    .filter(isApplication)
    .map(
      (one) => `${nameOfClient(one)} to ${one.subject}${one.queue === null ? '' : ` in the queue group ${one.queue}`}`,
    );
  if (clients.length > 0) return [{ label: 'Subscribed', value: formatFew([...new Set(clients)], 3) }];
  const value = `no client that Jetlab sees. The server also counts a stream with the subject ${config.deliver_subject}, which stores each delivery and acks none`;
  return second.push_bound && listeners.length === 0 && config.ack_policy !== 'flow_control'
    ? [{ label: 'Subscribed', value }]
    : [];
}

/**
 * Predicts the next delivery to a new client. The result is `unknown` if other clients are active, because they may
 * take the available messages first, or ack the messages that block delivery.
 */
function forecast(context: ConsumerCase): NextDelivery {
  const next = nextOf(context);
  const { max_waiting: most = 0, deliver_group: group, priority_groups: groups } = context.config;
  if (most > 0 && context.second.num_waiting >= most && isWaiting(context, 'nothing-left', 'held'))
    return { gets: 'unknown', because: 'the server refuses its requests while max_waiting is reached' };
  if (next.gets === 'messages' && context.config.flow_control === true && context.second.push_bound)
    return { gets: 'unknown', because: 'the server may wait for its subscriber to answer flow control' };
  const hasRivals = next.gets === 'messages' && (hasWaitingClient(context) || !standsStill(context));
  const isTransient = !standsStill(context) && isWaiting(context, 'held', 'window');
  if (hasRivals || isTransient) return { gets: 'unknown', because: 'other clients have asked for its messages too' };
  if (context.second.push_bound && !group && isWaiting(context, 'nothing-left', 'held'))
    return { gets: 'unknown', because: 'it has a subscriber and no deliver_group, so client libraries refuse to bind' };
  return next.gets === 'messages' && groups?.length ? { ...next, groups } : next;
}

const hasWaitingClient = ({ second }: ConsumerCase): boolean => second.num_waiting > 0 || second.push_bound === true;

const SHORT_PAUSE =
  'After a resume or a change of its filter, the server may wait for the next publish. Let a short pause run out';

function standstill(context: ConsumerCase): Finding {
  const canPause = context.serverVersion === undefined || compareVersions(context.serverVersion, '2.11') >= 0;
  // A client that works in batches has no request open when the next messages arrive.
  const isBetweenBatches =
    context.first.num_pending === 0 && context.second.num_pending > 0 && !hasWaitingClient(context);
  return {
    code: 'consumer.unknown',
    severity: isBetweenBatches ? 'info' : 'warning',
    cause: `No cause found. ${outstanding(context)}, and none was delivered in ${formatLength(context.apartMs)}.`,
    since: null,
    evidence: figures(context),
    effect: 'Look at the errors of the client, and at the log of its server.',
    ways: [
      ...(hasWaitingClient(context) && canPause
        ? [command(SHORT_PAUSE, 'consumer', 'pause', context.stream, context.consumer, '--until', '2s')]
        : []),
      ...(context.denied === null ? [] : [command('Read the logs', 'logs', '--level', 'WRN')]),
    ],
  };
}
