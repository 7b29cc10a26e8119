import { notChecked } from '#basics/check/check-result.ts';
import type { PublishOutcome } from '#features/message/model/publish-outcome.ts';
import { deniedCheck } from '../denied-request.ts';
import type { Finding, Verdict } from '../finding.ts';
import { action, advice, ago, duration } from '../format.ts';
import { describeDuplicates, describeRefusals } from '../from-calls.ts';
import { describeLoggedError } from '../logged-error.ts';
import { isAway } from '../replicas.ts';
import { judgeBy, verdictOf, type Rule } from '../rule.ts';
import { PUBLISHER_CUT_OFF } from '../unsure-forecast.ts';
import type { PublishCase, TakenCase } from './case.ts';
import { deletesOlder } from './deletes-older.ts';
import { formatOutcome } from './format-outcome.ts';
import * as limits from './limits.ts';
import { predictPublish } from './predict.ts';
import * as refusals from './refusals.ts';
import * as place from './routing-checks.ts';
import * as schedules from './schedules.ts';
import * as stored from './stored.ts';

/** The routing rules, in the order in which they apply to a message. */
const ROUTING_RULES: readonly Rule<PublishCase>[] = [
  limits.overMaxPayload,
  place.denied,
  place.mapped,
  place.mirror,
  place.unread,
  place.unanswered,
  place.noStream,
];
const IN_THE_STREAM: readonly Rule<TakenCase>[] = [
  place.offline,
  place.losesQuorum,
  { code: 'stream.write-failed', role: 'partial', judge: ({ stream }) => describeLoggedError(stream.loggedError) },
  {
    code: 'stream.duplicates',
    role: 'partial',
    judge: ({ stream, calls, now }) => (calls ? describeDuplicates(stream.config, calls, now) : null),
  },
  stored.traceOnly,
  place.otherStream,
  refusals.sealed,
  refusals.headerRefused,
  refusals.noIncrement,
  limits.tooLarge,
  refusals.duplicate,
  refusals.wrongLast,
  limits.full,
  limits.accountFull,
  limits.serverFull,
  refusals.headerInvalid,
  stored.staged,
  stored.unsure,
  stored.noInterest,
  stored.noWorker,
  stored.tooLargeToKeep,
  stored.noAck,
  stored.longerTtl,
  schedules.neverFires,
  schedules.endsSchedule,
  deletesOlder,
  place.subscribed,
  place.several,
  stored.transformed,
  stored.inboxDenied,
  {
    code: 'stream.refused-publishes',
    role: 'partial',
    judge: ({ stream, calls, now }) => (calls ? describeRefusals(stream.config, calls, now) : null),
  },
];

/** Explains why a message on a subject is not stored, or what a stream does with it. */
export function diagnosePublish(context: PublishCase): Verdict {
  const predicted = predictPublish(context);
  const routed = judgeBy(ROUTING_RULES, context);
  const isAtEdge = predicted.at === 'stored' && predicted.edge !== undefined;
  const edge = context.edges.find((edge) => !isAtEdge || edge.edge === predicted.edge);
  const stream = (isAtEdge ? null : context.stream) ?? edge?.stream ?? null;
  const account = stream === context.stream ? context.account : null;
  const outcome = stream === null ? predicted : withCaveats({ ...context, stream, account, outcome: predicted });
  const facts = context.isDeniedToLogin
    ? [{ label: 'This login', value: `may not publish to ${context.subject}` }]
    : [];
  const about = { about: context.subject, at: context.now, outcome, facts };
  if (stream === null || routed.isExplained) {
    const unread = deniedCheck(
      'publish.denied-request',
      'The settings and limits of the stream',
      context.unread?.request,
    );
    return verdictOf({
      ...about,
      findings: routed.findings,
      checks: [...routed.checks, ...unread, ...headerGaps(context)],
    });
  }
  const taken = { ...context, stream, account, outcome };
  const inside = judgeBy(IN_THE_STREAM, taken);
  const isDenied = routed.findings.some(({ code }) => code === place.denied.code);
  const findings = [...routed.findings, ...inside.findings, ...(inside.isExplained || isDenied ? [] : [fine(taken)])];
  return verdictOf({
    ...about,
    findings: [
      ...ifIdIsNew(context, outcome).filter(({ code }) => !findings.some((one) => one.code === code)),
      ...findings,
    ],
    checks: [
      ...routed.checks,
      ...inside.checks,
      ...laterChecks(taken),
      ...deniedCheck('publish.denied-request', 'What depends on a denied request', stream.deniedRequest),
      ...headerGaps(context),
    ],
  });
}

/** Returns the problems that an unknown outcome would hide, if only the server knows whether the id is a duplicate. */
function ifIdIsNew(context: PublishCase, outcome: PublishOutcome): Finding[] {
  if (outcome.at !== 'unknown' || !context.stream?.mayForgetId) return [];
  return diagnosePublish({ ...context, stream: { ...context.stream, mayForgetId: false } })
    .findings.filter(({ code }) => code !== 'publish.fine')
    .map((finding) => ({ ...finding, effect: `${finding.effect} That is so unless its id is a duplicate.` }));
}

/** Says that the forecast has stopped before the last of the server's checks. */
function laterChecks({ outcome, stream, denied }: TakenCase): Verdict['checks'] {
  const gap = (text: string, because: string) => [{ code: 'publish.later-checks', ...notChecked(text, because) }];
  if (outcome.at === 'refused')
    return gap('What else would stop it', 'a server ends its checks at the first refusal. Ask again after a change');
  if (outcome.at === 'stored' && denied === null)
    return gap('Whether the server can write it', 'Jetlab has not read its log');
  if (outcome.at !== 'unknown' || stream.mayForgetId) return [];
  return gap('Whether a limit refuses it, or no consumer wants it', 'the outcome is unknown before these checks');
}

function headerGaps({ unknownHeaders = [] }: PublishCase): Verdict['checks'] {
  if (unknownHeaders.length === 0) return [];
  const text = `What the server does with ${unknownHeaders.join(', ')}`;
  return [
    {
      code: 'publish.unknown-header',
      ...notChecked(text, 'Jetlab has no rule for such a header, and letter case counts'),
    },
  ];
}

/** Adds `unless` to a prediction: what can make it wrong, and could not be checked. */
function withCaveats({ outcome, stream, account, mapped, isRelayed }: TakenCase): PublishOutcome {
  if (outcome.at === 'duplicate') return { ...outcome, unless: ['its duplicate_window was shorter before'] };
  if (outcome.at !== 'stored') return outcome;
  const unless = [
    stream.replicas.some((replica) => isAway(replica) && !replica.isDown) && PUBLISHER_CUT_OFF,
    stream.loggedError !== undefined && 'its server still fails to write',
    stream.store === null && 'the server is full',
    account === null && 'the account is full',
    stream.config.retention === 'interest' && stream.isWanted === null && 'no consumer wants it',
    mapped === null && 'a mapping moves it',
    isRelayed === true && 'a leaf node connection refuses its subject or its size',
  ].filter((clause) => clause !== false);
  return unless.length === 0 ? outcome : { ...outcome, unless };
}

function fine({ stream: { config, state, lastAt }, outcome, subject, headers, now }: TakenCase): Finding {
  const ofIds =
    headers['Nats-Msg-Id'] === undefined
      ? 'an id that was used within the duplicate_window stores nothing (ask with --message-id)'
      : 'the id of a deleted message still counts for the duplicate_window';
  return {
    code: 'publish.fine',
    severity: 'info',
    cause: formatOutcome(outcome),
    since: null,
    evidence: [
      { label: 'stream', value: config.name },
      { label: 'last_seq', value: `${state.last_seq}${lastAt === null ? '' : `, stored ${ago(lastAt, now)}`}` },
      { label: 'messages', value: String(state.messages) },
      // Show retention and max_age, because both can delete messages that were stored.
      { label: 'retention', value: config.retention ?? 'limits' },
      { label: 'max_age', value: duration(config.max_age) },
    ],
    effect: `Only an ack proves that a message is stored: a core publish has none${config.duplicate_window ? `, and ${ofIds}` : ''}. A request on this subject can get that ack as its answer, also if a service subscribes.`,
    ways: [
      action('publish.open', { subject }, advice('Follow one message through the servers: publish it with a trace')),
    ],
  };
}
