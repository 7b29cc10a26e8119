import { formatDuration, nanosFromWire } from '#basics/text/duration.ts';
import { valueOf } from '#cli/lab.ts';
import {
  checkConsumerConfig,
  consumerFields,
  diffConsumerConfig,
  filtersOf,
  redeliverySchedule,
  type ConsumerConfig,
} from '#features/config/model/consumer/index.ts';
import { describeLosses, reasonOfLoss } from '#features/consumer/model/retained.ts';
import { refuseReserved } from '../../model/consent-kind.ts';
import { wireValues } from '../../model/plain-config.ts';
import type { Call } from '../call.ts';
import { lossesByLimits, UNLIMITED } from '../losses.ts';
import { unless } from '../unless.ts';
import { acceptsFix, reviewOf, serversOf, type Plan } from './plan.ts';

interface Wanted {
  stream: string;
  name: string;
  /** How long to pause the consumer, in milliseconds. */
  pause_for?: number | undefined;
}

export async function consumerPlan({ stream, name, pause_for: pauseMs, ...fields }: Wanted, call: Call): Promise<Plan> {
  const lab = await call.freshLab();
  const { host } = lab;
  const given = wireValues(fields, consumerFields) as ConsumerConfig;
  refuseReserved(given.deliver_subject);
  const of = await host.call('stream.get', { name: stream });
  const [now, { version }, siblings] = await Promise.all([
    unless('consumer-not-found', host.call('consumer.get', { stream, name })),
    serversOf(lab, call),
    valueOf(lab, 'consumer.list', { stream }),
  ]);
  const config = merged(now?.config ?? { durable_name: name, ack_policy: 'explicit' }, given);
  const filters = filtersOf(config);
  const matches =
    filters.length > 0 && of.state.messages > 0 ? await host.call('consumer.matches', { stream, filters }) : [];
  const checkContext = {
    stream: of.config,
    version,
    account: await host.call('site.account', null).catch(() => undefined),
    existing: siblings.filter((sibling) => sibling.name !== name && !sibling.untold),
    matches: Object.fromEntries(matches.map(({ filter, messages }) => [filter, messages])),
    ...(now && { now: now.config }),
  };
  const changes = now && diffConsumerConfig(now.config, config);
  const losses = now && (await host.call('consumer.losses', { stream, change: { kind: 'filter', name, filters } }));
  const harm = losses ? [`${stream} deletes ${describeLosses(losses)}. ${reasonOfLoss('filter', name, losses)}`] : [];
  if (changes?.some(({ field, to }) => field === 'inactive_threshold' && Number(to) > 0))
    harm.push('The server deletes the consumer when no client uses it for that time.');
  const [limit, limitBefore] = [config.max_deliver ?? -1, now?.config.max_deliver ?? -1];
  const { retention = 'limits' } = of.config;
  const isOwnConsumer = now === null || call.session.owns(`${stream}/${name}`, now.created);
  if (!isOwnConsumer && limit > 0 && (limitBefore <= 0 || limit < limitBefore) && now.figures.num_ack_pending > 0)
    harm.push('The consumer gives up its unacked messages that have reached the lower max_deliver.');
  if (config.deliver_subject && config.deliver_subject !== now?.config.deliver_subject) {
    // A new deliver subject needs the user's consent. The server pushes the consumer's messages as soon as a client or
    // even a stream listens on that subject.
    if (!isOwnConsumer) harm.push(`Its messages go to ${config.deliver_subject}, and no longer to its clients.`);
    if (retention !== 'limits')
      harm.push(`${stream} has ${retention} retention, and can delete the messages that ${name} pushes.`);
  }
  // Also check whether the pushed messages would displace stored messages: a stream that captures the deliver subject
  // stores everything that the consumer pushes.
  const entries = config.deliver_subject && changes?.length !== 0 ? [{ subject: config.deliver_subject }] : [];
  const displaced = await lossesByLimits(call, { entries, ...UNLIMITED });
  harm.push(...displaced);
  const isOwn = call.session.owns(stream, of.created) && displaced.length === 0;
  const accepts = (stored: ConsumerConfig | undefined) =>
    acceptsFix(config, stored, {
      check: (config, before) => checkConsumerConfig(config, { ...checkContext, ...(before && { now: before }) }),
      diff: diffConsumerConfig,
    });
  const until = pauseMs ? new Date(Date.now() + pauseMs).toISOString() : undefined;
  return {
    // Include the stream in the name, so that `configure` can check whether other clients have added messages or
    // consumers to that stream.
    name: `${stream}/${name}`,
    isNew: now === null,
    isOwn,
    harm,
    review: (moment) => ({
      ...reviewOf(
        checkConsumerConfig(config, checkContext),
        changes,
        consumerFields,
        accepts(moment === 'applied' ? config : now?.config),
      ),
      deletes: harm[0],
      withoutAck: scheduleOf(config),
      pausedUntil: until,
      resumed: pauseMs === 0 || undefined,
    }),
    async apply() {
      const { created } =
        now === null
          ? await host.call('consumer.create', { stream, config })
          : changes?.length === 0
            ? now
            : await host.call('consumer.update', { stream, config, revision: now.revision });
      if (until !== undefined) await host.call('consumer.pause', { stream, name, until });
      else if (pauseMs === 0) await host.call('consumer.resume', { stream, name });
      return created;
    },
  };
}

/**
 * Merges the given fields into the current configuration. A consumer has either one filter or a list of them, so a
 * filter in `given` replaces both `filter_subject` and `filter_subjects`.
 */
function merged(now: ConsumerConfig, given: ConsumerConfig): ConsumerConfig {
  const { filter_subject: _, filter_subjects: __, ...unfiltered } = now;
  return { ...('filter_subject' in given || 'filter_subjects' in given ? unfiltered : now), ...given };
}

/** Describes the redelivery schedule: "Delivered at 0s, 30s, 1m; given up at 1m 30s." */
function scheduleOf(config: ConsumerConfig): string | undefined {
  const schedule = redeliverySchedule(config);
  if (schedule === null) return undefined;
  const words = (at: number) => formatDuration(nanosFromWire(at));
  const { deliveries, end } = schedule;
  const again = deliveries.slice(1, 6).map(({ at }) => words(at));
  const first = again.length === 0 ? 'A message is delivered once' : `A message comes again after ${again.join(', ')}`;
  if (end.what === 'goes-on') return `${first}, and so on without end.`;
  return `${first}${deliveries.length > 6 ? ', …' : ''}. The consumer gives it up after ${words(end.at)}.`;
}
