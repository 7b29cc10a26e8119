import { notChecked } from '#basics/check/check-result.ts';
import { formatFew } from '#basics/text/count.ts';
import { GIVEN_UP, type GivenUp } from '#features/consumer/model/given-up.ts';
import { limitsAtWork } from '../balance/stream-balance.ts';
import type { Remedy } from '../finding.ts';
import { advice, command, messages, type Evidence } from '../format.ts';
import { describeAfterGivingUp, describeGivingUp, givenUpRemedies, INTEREST_MAY_DELETE } from '../given-up-remedies.ts';
import type { Cause } from '../rule.ts';
import { givenUpOf, isSingle, nameOf, seenOf, tally, type ConsumerCase } from './case.ts';
import { figures } from './facts.ts';
import { serversReset } from './remedies.ts';
import type { ConsumerRule } from './rule.ts';
import { whyRepeats } from './why-repeats.ts';

/** Finds messages that have reached `max_deliver`. */
export const gaveUp: ConsumerRule = {
  code: 'consumer.gave-up',
  replaces: ['consumer.repeats'],
  needs: 'counters',
  inList: (_, context) =>
    givenUpOf(context).least > 0 ? { rank: 3, text: `Gave up ${givenUpOf(context).least} or more` } : null,
  role: 'aside',
  // Do not require max_deliver to be set: messages stay given up after it is raised or removed.
  isFor: ({ config }) => config.ack_policy !== 'none',
  judge(context) {
    const gone = givenUpOf(context);
    // An empty work queue has nothing to deliver again. Its messages were probably acked late.
    const isEmptyQueue = context.of.retention === 'workqueue' && context.of.messages === 0;
    if ((gone.least === 0 || isEmptyQueue) && context.givenUp > 0) return gaveUpEarlier(context);
    if (gone.least === 0) {
      const because = gone.unknown?.replace(/^\w/, (first) => first.toLowerCase()).replace(/\.$/, '');
      if (because !== undefined) return notChecked('Whether it has given up messages', because);
      if (mayHaveForgotten(context)) return notChecked('Whether it gave up messages that are gone', FORGETS);
      const { max_deliver: most = -1 } = context.config;
      return most > 0 && tally(context).repeats >= most - 1
        ? notChecked('Whether it gave up messages earlier', 'a server forgets those when the stream is restored')
        : null;
    }
    const { givenUpSeqs: seqs = [] } = context;
    const reason = seenOf(context) && whyRepeats(context);
    return {
      severity: 'warning',
      cause: describeGivingUp(nameOf(context), gone, reason?.because),
      since: null,
      evidence: [
        ...(seqs.length === 0 ? [] : [{ label: 'Stored among them', value: `sequence ${formatRanges(seqs)}` }]),
        maxDeliver(context),
        ...(reason?.evidence ?? []),
        ...exactNumber(context, gone),
        ...figures(context),
      ],
      effect: describeAfterGivingUp(context.of.retention),
      ways: [
        ...(reason && !reason.isOver && !reason.isMinor ? reason.ways.slice(0, 1) : []),
        ...(context.config.max_deliver === 1 && !reason
          ? [advice('If clients ack late, raise ack_wait for later messages')]
          : []),
        ...(isEmptyQueue
          ? []
          : givenUpRemedies({
              ...context,
              retention: context.of.retention,
              stored: context.of.messages,
              canReset: serversReset(context),
              onlyFrom: givenUpFrom(context),
            })),
        ...(seqs.length > 0 || ((context.config.max_deliver ?? -1) > 0 && !isSingle(context))
          ? [findGivenUp(context)]
          : []),
      ],
    };
  },
};

/** Formats sorted sequences: "1 to 40, 52". */
function formatRanges(seqs: readonly number[]): string {
  const starts = seqs.flatMap((seq, at) => (seqs[at - 1] === seq - 1 ? [] : at));
  const ranges = starts.map((start, at) =>
    [...new Set([seqs[start], seqs[(starts[at + 1] ?? seqs.length) - 1]])].join(' to '),
  );
  return formatFew(ranges, MAX_RANGES);
}

const MAX_RANGES = 20;

/** The sequence from which on the consumer has given up every message that it has delivered, if there is one. */
function givenUpFrom({ givenUpSeqs: seqs = [], second }: ConsumerCase): number | undefined {
  const [first] = seqs;
  return first !== undefined && second.delivered.stream_seq - first + 1 === seqs.length ? first : undefined;
}

const FORGETS = 'a server can forget a given-up message once the stream has removed it';

/** Whether the stream may have removed a message that the consumer had given up. */
function mayHaveForgotten(context: ConsumerCase): boolean {
  const { config, second, of, flow, now } = context;
  const { max_deliver: most = -1 } = config;
  if (most <= 0 || second.delivered.consumer_seq < most || tally(context).gone === 0) return false;
  // In a work queue, acks explain that messages are gone.
  return of.retention !== 'workqueue' || (flow !== undefined && limitsAtWork(flow, now).length > 0);
}

/** Returns evidence of why more messages may have been given up than the counters show. */
function exactNumber(context: ConsumerCase, { least, unknown }: GivenUp): Evidence {
  const because = unknown === null ? mayHaveForgotten(context) && `unknown: ${FORGETS}` : `unknown. ${unknown}`;
  const reported = `at least ${messages(context.givenUp)} reached max_deliver since Jetlab began to listen`;
  return [
    ...(because ? [{ label: 'Exact number', value: because }] : []),
    ...(context.givenUp > least ? [{ label: 'Advisories', value: reported }] : []),
  ];
}

function maxDeliver({ config: { max_deliver: most = -1 } }: ConsumerCase): Evidence[number] {
  return { label: 'max_deliver', value: most > 0 ? String(most) : 'no limit now' };
}

/**
 * Returns the remedy for finding the messages that reached `max_deliver`. Outside the lab, their sequences are
 * available only from the advisories.
 */
function findGivenUp({ stream, consumer, givenUpSeqs: seqs = [] }: ConsumerCase): Remedy {
  const [first] = seqs;
  const last = seqs.findLast((seq, at) => seq - at === first);
  if (first !== undefined)
    return command(
      `Read ${last === first ? `message ${first}` : `messages ${first} to ${last}`}`,
      'messages',
      stream,
      '--from',
      String(first),
      '--to',
      String(last),
    );
  const subject = `${GIVEN_UP.maxDeliveries.slice(0, -1)}${stream}.${consumer}`;
  return command('No counter has their sequences. Listen for those that it gives up from now on', 'sub', subject);
}

/**
 * Returns the finding for messages that reached `max_deliver` according to the advisories, but that the consumer's
 * counters do not show.
 */
function gaveUpEarlier(context: ConsumerCase): Cause {
  const { givenUp: count, of } = context;
  return {
    severity: 'info',
    replaces: [],
    cause: `Since Jetlab began to listen, the server has reported ${messages(count)} of ${nameOf(context)} that reached max_deliver.`,
    evidence: [maxDeliver(context)],
    effect:
      of.messages === 0 || context.isMatched === false
        ? 'The stream does not have them now. The counters do not tell whether they were acked late.'
        : `The counters do not tell whether they were acked late, are gone from the stream, or are still stored without an ack.${of.retention === 'interest' ? ` ${INTEREST_MAY_DELETE}` : ''}`,
    ways: [],
  };
}
