import { refuseReserved } from '#domain/assistant/leave.ts';
import { wireValues } from '#domain/assistant/plain-config.ts';
import {
  checkStreamConfig,
  diffStreamConfig,
  estimateStream,
  lossOf,
  streamFields,
  type StreamChange,
  type StreamConfig,
  type Traffic,
} from '#domain/stream/config/index.ts';
import { formatBytes } from '#domain/text/bytes.ts';
import { formatUptime } from '#domain/text/elapsed.ts';
import { valueOf } from '../../../lab.ts';
import type { Call } from '../call.ts';
import { unless } from '../unless.ts';
import { reviewOf, serversOf, type Plan } from './plan.ts';

const FOR_EVER = ['deny_delete', 'deny_purge'];

export async function streamPlan(wanted: { name: string }, call: Call, traffic?: Traffic): Promise<Plan> {
  const lab = await call.freshLab();
  const given = wireValues(wanted, streamFields) as StreamConfig;
  const { name } = given;
  refuseReserved(given.republish?.dest);
  const [now, cluster, existing] = await Promise.all([
    unless('stream-not-found', lab.host.call('stream.get', { name })),
    serversOf(lab, call),
    valueOf(lab, 'stream.list', null),
  ]);
  const config = { ...(now?.config ?? { num_replicas: Math.min(3, cluster.servers), allow_direct: true }), ...given };
  const place = {
    ...{ ...cluster, existing: existing.filter((one) => one.name !== name) },
    ...(now && { now: now.config, holds: now.state }),
  };
  const changes = now && diffStreamConfig(now.config, config, now.state);
  const estimate = traffic && estimateStream(config, traffic);
  return {
    ...{ name, isNew: now === null, isOwn: now !== null && call.session.owns(name, now.created) },
    harm: (changes ?? []).flatMap(harmOf),
    told: {
      ...reviewOf(checkStreamConfig(config, place), changes, streamFields),
      growth: estimate && {
        ...{ perDay: formatBytes(estimate.bytesPerDay), limit: estimate.limit, whenFull: estimate.whenFull },
        ...(estimate.fullAfter !== null && {
          ...{ fullAfter: formatUptime(estimate.fullAfter * 1_000), size: formatBytes(estimate.bytes) },
          sizeOfAllReplicas: formatBytes(estimate.bytesOnAll),
        }),
      },
    },
    async apply() {
      if (now) return (await lab.host.call('stream.update', { config, revision: now.revision })).created;
      await lab.host.call('stream.create', config);
      return (await lab.host.call('stream.get', { name })).created;
    },
  };
}

function harmOf(change: StreamChange): string[] {
  if (change.refused !== undefined) return [];
  if (FOR_EVER.includes(change.field)) return [`Nobody can turn ${change.field} off again.`];
  const loss = lossOf(change);
  return loss === null ? [] : [loss];
}
