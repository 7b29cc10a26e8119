import { notChecked, ruledOut } from '#basics/check/check-result.ts';
import { formatCountOf } from '#basics/text/count.ts';
import { formatLength } from '#basics/text/elapsed.ts';
import { formatHeard, MAX_HEARD, type Pull } from '../clients.ts';
import { advice, duration, waiting, type Evidence } from '../format.ts';
import type { Cause } from '../rule.ts';
import { isFull, isPush, lastDelivery, nextOf, owed, seenOf, standsStill, type ConsumerCase } from './case.ts';
import { blocking, figures, outstanding, pullers } from './facts.ts';
import { createAgain } from './remedies.ts';
import type { ConsumerRule } from './rule.ts';

/** The time within which a server answers a pull request if it has a message to deliver. */
const SERVED_MS = 500;
/** The minimum length of a delivery's ack subject in bytes, not counting the stream name and the consumer name. */
const ACK_SUBJECT_BYTES = '$JS.ACK...1.1.1.1700000000000000000.0'.length;

/** Returns the size of the next delivery, because a request with a lower `max_bytes` is refused without a trace. */
export function nextDelivery(context: ConsumerCase): Evidence {
  const size = nextSize(context);
  return size === null
    ? []
    : [{ label: 'Next new message', value: `needs a max_bytes of at least ${size}, if a request sets one` }];
}

/** Returns why the server refuses a pull request at once; `null` if it accepts it. */
function refusal(
  context: ConsumerCase,
  pull: Pull,
): { asked: string; because: string; way?: string | undefined } | null {
  const { config } = context;
  const { max_batch: batch = 0, max_expires: expires = 0, max_bytes: bytes = 0, priority_groups: groups } = config;
  const over = (asked: number | null, max: number) => max > 0 && (asked ?? 0) > max;
  const size = nextSize(context);
  // The consumer's max_bytes limits only the pull requests that set max_bytes themselves.
  const beyondConsumer = over(size, bytes)
    ? `Leave max_bytes out of the request, or raise it in both the consumer and the request: the next message has at least ${size} bytes`
    : undefined;
  const broken = [
    over(pull.batch, batch) && { asked: `batch ${pull.batch}`, because: `max_batch is ${batch}` },
    over((pull.expires ?? 0) * 1e6, expires) && {
      asked: `expires ${pull.expires} ms`,
      because: `max_expires is ${duration(expires)}`,
    },
    over(pull.maxBytes, bytes) && { asked: `max_bytes ${pull.maxBytes}`, because: `max_bytes is ${bytes}` },
    (groups ?? []).length > 0 &&
      !groups?.includes(pull.group ?? '') && {
        asked: pull.group === null ? 'no group' : `group ${pull.group}`,
        because: `the groups are ${groups?.join(', ')}`,
      },
  ].filter((limit) => limit !== false);
  if (broken.length > 0)
    return {
      asked: broken.map(({ asked }) => asked).join(' and '),
      because: broken.map(({ because }) => because).join(' and '),
      way: broken.length === 1 && over(pull.maxBytes, bytes) ? beyondConsumer : undefined,
    };
  if (!over(size, pull.maxBytes ?? 0)) return null;
  const because = `the next message has at least ${size} bytes with its subject and ack subject`;
  return {
    asked: `max_bytes ${pull.maxBytes}`,
    because,
    way: beyondConsumer ?? 'Raise max_bytes in the request of the client',
  };
}

/**
 * The minimum size of the next delivery in bytes. `null` if the size cannot explain anything: the consumer has
 * `headers_only`, other messages were delivered, or the server is not trying to deliver.
 */
function nextSize(context: ConsumerCase): number | null {
  const { config, next, stream, consumer, second } = context;
  const isHeld = second.paused || isFull(context);
  if (next === null || config.headers_only === true || !standsStill(context) || isHeld) return null;
  return next.size + ACK_SUBJECT_BYTES + stream.length + consumer.length;
}

/** Finds pull requests that get no message although one is waiting, whether or not Jetlab knows why. */
export const unserved: ConsumerRule = {
  code: 'consumer.pulls-unserved',
  isFor: (context) => !isPush(context) && (context.askedForMs ?? 0) > SERVED_MS && standsStill(context),
  judge(context) {
    const { first, second, pulls, apartMs } = context;
    const wasThere = first.num_pending > 0 ? !isFull({ ...context, second: first }) : first.num_ack_pending > 0;
    if (!wasThere || second.num_waiting > 0 || nextOf(context).gets !== 'messages') return null;
    // If no message was pending in the first sample, report only if a redelivery was already due then. One that became
    // due later may have become due after the pull request.
    const dueAt = Math.min(...(context.held ?? []).map(({ due }) => due));
    if (first.num_pending === 0 && dueAt > context.now - apartMs) return null;
    const refused = refusedEarlier(context);
    if (refused !== null) return refused;
    const requested = (field: string, valueOf: (pull: Pull) => number | null): Evidence => {
      const values = [...new Set((pulls ?? []).flatMap((pull) => valueOf(pull) || []))];
      const written = values.map((value) => (Number.isSafeInteger(value) ? value : `about ${value.toPrecision(3)}`));
      return values.length === 0 ? [] : [{ label: `${field} of the requests`, value: written.join(', ') }];
    };
    return {
      severity: 'critical',
      cause: `Clients asked ${pulls?.length === 1 ? 'once' : `${formatHeard(pulls ?? [])} times`} in ${formatLength(apartMs)} and got nothing, although the consumer has a message to deliver.`,
      since: null,
      evidence: [
        ...requested('batch', ({ batch }) => batch),
        ...requested('max_bytes', ({ maxBytes }) => maxBytes),
        ...pullers(context),
        ...figures(context),
      ],
      effect:
        'Only the client sees the answer of the server. It refuses a request that it cannot parse, whose max_bytes is below the next delivery, or whose heartbeat is above half its expiry, and drops one whose inbox has no subscriber.',
      ways: [advice('Look at the status that the client gets for its request')],
    };
  },
};

/** Whether all deliveries between the two samples were redeliveries, and the counters show no ack in that time. */
function onlyRepeats({ first, second }: ConsumerCase): boolean {
  return (
    second.delivered.consumer_seq > first.delivered.consumer_seq &&
    second.delivered.stream_seq === first.delivered.stream_seq &&
    second.ack_floor.stream_seq === first.ack_floor.stream_seq &&
    second.num_ack_pending >= first.num_ack_pending
  );
}

/**
 * Finds deliveries that reach no subscriber. A server with leaf nodes or gateways delivers to an inbox before it knows
 * of a subscriber. If there is no subscriber, the server takes the delivery back and repeats it at the next request,
 * and `num_redelivered` stays 0 (`didNotDeliver` in server/consumer.go).
 */
export const nobodyReceives: ConsumerRule = {
  code: 'consumer.nobody-receives',
  replaces: ['consumer.late-acks', 'consumer.repeats'],
  isFor: (context) => !isPush(context) && context.naks.length === 0 && onlyRepeats(context),
  judge(context) {
    const { first, second, apartMs } = context;
    if (first.num_redelivered + second.num_redelivered > 0 || second.num_ack_pending === 0) return null;
    const deliveries = second.delivered.consumer_seq - first.delivered.consumer_seq;
    return {
      severity: 'critical',
      cause: `In ${formatLength(apartMs)}, the consumer counted ${formatCountOf(deliveries, 'delivery', 'deliveries')} of earlier messages, but no ack and no redelivered message.`,
      since: null,
      evidence: [...blocking(context), ...pullers(context), ...figures(context)],
      effect: `A server leaves these figures when nobody subscribes to the inbox of a request. ${outstanding(context)}.`,
      ways: [
        advice(
          'Check that the client subscribes to its inbox, and may do so: look for “Violation” in the log of its server',
        ),
      ],
    };
  },
};

const KEEP_WITHIN_LIMITS =
  'Change the request in the client, so that it keeps within the limits of the consumer, or raise those';

export const pullRefused: ConsumerRule = {
  code: 'consumer.pull-refused',
  isFor: (context) => !isPush(context),
  judge(context) {
    if (context.pulls?.length === 0) return refusedEarlier(context);
    if (context.pulls === null)
      return notChecked(
        'What clients ask for',
        context.isBehindPrefix
          ? 'Jetlab reaches JetStream through a domain or an API prefix, and their requests can take another way'
          : 'this login may not listen to their requests',
      );
    const refused = context.pulls.flatMap((pull) => refusal(context, pull) ?? []);
    const [first] = refused;
    if (first === undefined)
      return ruledOut('The requests that were heard keep within the limits in its settings.', {
        requests: context.pulls.length,
      });
    const kinds = [...Map.groupBy(refused, ({ because }) => because).values()].flatMap((same) => same.slice(0, 1));
    const others = kinds.slice(1).map(({ asked, because }) => ` Other requests have ${asked}, but ${because}.`);
    return {
      severity: refused.length === context.pulls.length ? 'critical' : 'warning',
      cause: `Clients ask with ${first.asked}, but ${first.because}, so the server refuses.${others.join('')}`,
      since: null,
      evidence: [
        {
          label: 'Refused requests',
          value: `${context.pulls.length < MAX_HEARD ? '' : 'at least '}${refused.length} in ${Math.round(context.apartMs)} ms`,
        },
        ...pullers(context),
        ...figures(context),
      ],
      effect: `They get an error (409 or 400) instead of messages. ${waiting(context.second.num_pending)}.`,
      ways: [...new Set(kinds.map(({ way }) => way ?? KEEP_WITHIN_LIMITS))].map((way) => advice(way)),
    };
  },
};

/** Finds in the call log that the last pull was refused. A client can pause for long after that, or give up. */
function refusedEarlier(context: ConsumerCase): Cause | null {
  const { second } = context;
  const [{ program, pull } = { program: '', pull: null }] = seenOf(context)?.workers ?? [];
  if (
    !pull?.refusal ||
    second.num_waiting > 0 ||
    owed(context) === 0 ||
    !standsStill(context) ||
    pull.at < (lastDelivery(context) ?? 0)
  )
    return null;
  return {
    severity: 'critical',
    cause: `The server refused the last pull of ${program}: “${pull.refusal}”.`,
    since: pull.at,
    evidence: [{ label: 'batch', value: String(pull.batch) }, ...nextDelivery(context), ...figures(context)],
    effect: `It got that error instead of messages. ${outstanding(context)}.`,
    ways: [
      advice(`Change that part of the pull in ${program}, or raise the limit of the consumer that the error names`),
    ],
  };
}

export const crowded: ConsumerRule = {
  code: 'consumer.crowded',
  role: 'partial',
  isFor: (context) => !isPush(context) && (context.config.max_waiting ?? 0) > 0,
  judge(context) {
    const { max_waiting: most = 0 } = context.config;
    const { num_waiting: requests } = context.second;
    if (requests < most) return ruledOut('More requests may wait.', { num_waiting: requests, max_waiting: most });
    const isRefusing = (context.pulls ?? []).length > endedRequests(context);
    return {
      severity: isRefusing ? 'warning' : 'info',
      cause: `${formatCountOf(context.second.num_waiting, 'request')} wait${context.second.num_waiting === 1 ? 's' : ''}. That is the limit, so the server refuses any other client.`,
      since: null,
      evidence: [{ label: 'max_waiting', value: String(most) }, ...pullers(context), ...figures(context)],
      effect: 'A further client gets “409 Exceeded MaxWaiting” and no messages.',
      ways: [
        createAgain(
          context,
          'Let each client keep fewer requests open, or create the consumer again with a larger max_waiting',
        ),
      ],
    };
  },
};

/**
 * Estimates how many requests can have ended during the watch, by a delivery or by expiry. Each made room for another.
 */
function endedRequests({ first, second, pulls, apartMs }: ConsumerCase): number {
  const shortest = Math.min(...(pulls ?? []).map(({ expires }) => expires || Infinity));
  const expired = shortest > apartMs ? 0 : second.num_waiting * Math.ceil(apartMs / shortest);
  return (
    second.delivered.consumer_seq - first.delivered.consumer_seq + expired + second.num_waiting - first.num_waiting
  );
}

/** A pull request with a shorter expiry can end before a message arrives. */
const SHORT_MS = 100;

export const pullsExpire: ConsumerRule = {
  code: 'consumer.pulls-expire',
  role: 'partial',
  isFor: (context) => !isPush(context) && (context.pulls ?? []).length > 0,
  judge(context) {
    // The server treats an expiry of 0 as no expiry.
    const isShort = (context.pulls ?? []).every(({ expires, noWait }) => (expires ? expires < SHORT_MS : noWait));
    // Tolerate one waiting pull request, because the client's latest one may not have expired yet.
    if (!isShort || context.second.num_waiting > 1 || context.second.paused || isFull(context) || !standsStill(context))
      return null;
    const [{ expires } = { expires: null }] = context.pulls ?? [];
    // A message that is pending only in the second sample may have arrived after the last pull request.
    const wasThere = Math.min(context.first.num_pending, context.second.num_pending) > 0;
    // A request with no_wait gets a message that is there, so then the cause is another one.
    if (wasThere && !expires) return null;
    return {
      severity: wasThere ? 'critical' : 'info',
      cause: `Clients ask, but ${expires ? `wait only ${expires} ms for a message` : 'do not wait for a message'}.`,
      since: null,
      evidence: [
        { label: 'Requests', value: `${formatHeard(context.pulls ?? [])} in ${Math.round(context.apartMs)} ms` },
        ...pullers(context),
        ...figures(context),
      ],
      effect: 'Such a request ends with “no messages” or a timeout unless a message is there at once.',
      ways: [advice('Let the client wait longer: set expires to some seconds')],
    };
  },
};
