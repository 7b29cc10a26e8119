import type { Figure } from '#basics/check/check-result.ts';
import { formatFew } from '#basics/text/count.ts';
import type { NextDelivery } from '#features/consumer/model/next-delivery.ts';
import { backgroundFacts, backgroundGaps, hasWholeHistory } from '../background.ts';
import { consumerBalance } from '../balance/consumer-balance.ts';
import { isApplication, nameOfClient } from '../clients.ts';
import type { Verdict } from '../finding.ts';
import { ago } from '../format.ts';
import { verdictOf } from '../rule.ts';
import { consumerSettings, streamSettings } from '../settings.ts';
import { hasWaitingClient, isWaiting, nameOf, nextOf, standsStill, type ConsumerCase } from './case.ts';
import { judgeConsumer } from './rules.ts';

/** Diagnoses a consumer: its findings, its message counts (the balance), and related facts. */
export function diagnoseConsumer(context: ConsumerCase): Verdict {
  const { flow, background, config, now } = context;
  const { findings, checks } = judgeConsumer(context);
  return verdictOf({
    about: nameOf(context),
    at: now,
    balance: consumerBalance(context),
    findings,
    facts: [
      { label: 'Consumer', value: consumerSettings(config) },
      ...creation(context),
      ...receivers(context),
      ...(flow ? [{ label: 'Stream', value: streamSettings(flow.config) }] : []),
      ...(background ? backgroundFacts(background, now) : []),
    ],
    next: forecast(context),
    checks: [...checks, ...(background ? backgroundGaps(background) : [])],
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
