import { isBucketStream } from '#basics/nats/bucket-stream.ts';
import { formatBytes } from '#basics/text/bytes.ts';
import { formatUptime } from '#basics/text/elapsed.ts';
import { valueOf } from '#cli/lab.ts';
import {
  checkStreamConfig,
  diffStreamConfig,
  discardOldWarning,
  estimateStream,
  lossOf,
  permanentChanges,
  streamFields,
  type StreamChange,
  type StreamConfig,
  type Traffic,
} from '#features/config/model/stream/index.ts';
import { addedEntries, originsOf } from '#features/stream/model/arrivals.ts';
import type { StreamDetail } from '#features/stream/model/stream.ts';
import { refuseReserved } from '../../model/consent-kind.ts';
import { wireValues } from '../../model/plain-config.ts';
import type { Call } from '../call.ts';
import { lossesByLimits, UNLIMITED } from '../losses.ts';
import { unless } from '../unless.ts';
import { acceptsFix, reviewOf, serversOf, type Plan } from './plan.ts';

/**
 * Changing one of these fields makes a bucket's stream store additional messages, which can overwrite the bucket's keys
 * and objects.
 */
const INTAKE_FIELDS = ['subjects', 'subject_transform', 'sources'];

export async function streamPlan(wanted: { name: string }, call: Call, traffic?: Traffic): Promise<Plan> {
  const lab = await call.freshLab();
  const given = wireValues(wanted, streamFields) as StreamConfig;
  const { name } = given;
  refuseReserved(given.republish?.dest);
  for (const origin of originsOf(given)) {
    refuseReserved(origin.consumer?.deliver_subject);
    refuseReserved(origin.external?.deliver);
  }
  const [now, cluster, existing] = await Promise.all([
    unless('stream-not-found', lab.host.call('stream.get', { name })),
    serversOf(lab, call),
    valueOf(lab, 'stream.list', null),
  ]);
  const config = { ...(now?.config ?? { num_replicas: Math.min(3, cluster.servers), allow_direct: true }), ...given };
  const checkContext = {
    ...cluster,
    account: await lab.host.call('site.account', null).catch(() => undefined),
    existing: existing.filter((item) => item.name !== name),
    ...(now && { now: now.config, holds: now.state }),
  };
  const changes = now && diffStreamConfig(now.config, config, now.state);
  const estimate = traffic && estimateStream(config, traffic);
  const isNewOrigin = (origin: string) =>
    originsOf(config).some((item) => item.name === origin) &&
    !originsOf(now?.config ?? { name }).some((item) => item.name === origin);
  // Find the user's streams that a new mirror or source would empty. A mirror or source reads its origin through a
  // consumer, and interest and work-queue streams delete a message once it is consumed.
  const drained = existing.filter(
    (item) => item.retention !== 'limits' && isNewOrigin(item.name) && !call.session.owns(item.name, item.created),
  );
  const entries = addedEntries(now?.config, config);
  const displaced = await lossesByLimits(call, { entries, planned: config, ...UNLIMITED });
  const accepts = (stored: StreamConfig | undefined) =>
    acceptsFix<StreamConfig>(config, stored, {
      check: (config, before) => checkStreamConfig(config, { ...checkContext, ...(before && { now: before }) }),
      diff: diffStreamConfig,
    });
  return {
    name,
    isNew: now === null,
    isOwn: now !== null && call.session.owns(name, now.created) && drained.length + displaced.length === 0,
    harm: [
      ...(now && changes ? harmOf(now, config, changes) : []),
      ...displaced,
      ...drained.map(
        (item) => `${item.name} has ${item.retention} retention, and can delete the messages that ${name} copies.`,
      ),
    ],
    review: (moment) => ({
      ...reviewOf(
        checkStreamConfig(config, checkContext),
        changes,
        streamFields,
        accepts(moment === 'applied' ? config : now?.config),
      ),
      growth: estimate && {
        perDay: formatBytes(estimate.bytesPerDay),
        limit: estimate.limit,
        whenFull: estimate.whenFull,
        ...(estimate.fullAfter !== null && {
          fullAfter: formatUptime(estimate.fullAfter * 1_000),
          size: formatBytes(estimate.bytes),
          sizeOfAllReplicas: formatBytes(estimate.bytesOnAll),
        }),
      },
    }),
    async apply() {
      if (now) return (await lab.host.call('stream.update', { config, revision: now.revision })).created;
      await lab.host.call('stream.create', config);
      return (await lab.host.call('stream.get', { name })).created;
    },
  };
}

/**
 * Returns a warning for each stream change that loses data or cannot be undone. It also warns of limits that will
 * delete messages only later, because the assistant sets the limit and the user would not know of it.
 */
function harmOf(now: StreamDetail, config: StreamConfig, changes: readonly StreamChange[]): string[] {
  if (changes.some(({ refused }) => refused !== undefined)) return [];
  const feedsBucket = isBucketStream(config.name) && changes.some(({ field }) => INTAKE_FIELDS.includes(field));
  const discards = discardOldWarning(now.config, config);
  return [
    ...new Set([
      ...permanentChanges(now.config, config, now.state, Date.now()).map(({ text }) => text),
      ...changes.flatMap((change) => lossOf(change) ?? []),
      ...(discards === null ? [] : [discards]),
      ...(feedsBucket ? ['Other messages can then replace what the bucket has.'] : []),
    ]),
  ];
}
