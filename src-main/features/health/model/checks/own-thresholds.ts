import { formatUptime } from '#basics/text/elapsed.ts';
import { ofConsumers, ofStreams, passes, type Check } from '../check.ts';
import { keyTrouble, ownLimit, ownTrouble } from '../monitor-keys.ts';

const how = (what: string): string =>
  `Thresholds in the metadata of the ${what} (io.nats.monitor.*), compared as the nats tools do. They replace the usual ones.`;

export const streamThresholds: Check = {
  code: 'JETSTREAM_004',
  title: 'Streams over their own thresholds',
  why: 'The owner of a stream knows best what is normal for it.',
  how: how('stream'),
  severity: 'critical',
  covers: ['JETSTREAM_017', 'JETSTREAM_018', 'JETSTREAM_022', 'JETSTREAM_023'],
  judge: ofStreams(({ name, config, detail }) => {
    const limit = (key: Parameters<typeof ownLimit<'stream'>>[2]): number => ownLimit('stream', config, key);
    if (limit('enabled') === 0) return passes({ Thresholds: 0 });
    const { mirror, sources, cluster, state } = detail;
    const copies = [mirror ?? [], sources].flat();
    const peers = cluster?.replicas ?? [];
    const maxOf = (values: number[]): number => Math.max(0, ...values);
    const above = (key: Parameters<typeof limit>[0], value: number, isHit: boolean, isTime = false) => ({
      key,
      isSet: limit(key) > 0,
      isHit,
      value: isTime ? formatUptime(value) : value,
      limit: isTime ? formatUptime(limit(key)) : limit(key),
    });
    const lag = maxOf(copies.map((copy) => copy.lag));
    const seen = maxOf(copies.map(({ active }) => (active < 0 ? Number.MAX_SAFE_INTEGER : active / 1e6)));
    const peerLag = maxOf(peers.map((peer) => peer.lag));
    const peerSeen = maxOf(peers.map(({ active }) => active / 1e6));
    const isMany = limit('subjects-warn') < limit('subjects-critical');
    const subjects = (key: 'subjects-warn' | 'subjects-critical') =>
      above(key, state.num_subjects, isMany ? state.num_subjects >= limit(key) : state.num_subjects <= limit(key));
    return ownTrouble(name, [
      above('lag-critical', lag, lag >= limit('lag-critical')),
      above('seen-critical', seen, copies.length > 0 && seen >= limit('seen-critical'), true),
      above('min-sources', sources.length, sources.length < limit('min-sources')),
      above('max-sources', sources.length, sources.length > limit('max-sources')),
      above('peer-expect', peers.length + 1, peers.length + 1 !== limit('peer-expect')),
      above('peer-lag-critical', peerLag, peerLag > limit('peer-lag-critical')),
      above('peer-seen-critical', peerSeen, peerSeen > limit('peer-seen-critical'), true),
      above('msgs-critical', state.messages, state.messages <= limit('msgs-critical')),
      { ...above('msgs-warn', state.messages, state.messages <= limit('msgs-warn')), severity: 'warning' },
      subjects('subjects-critical'),
      { ...subjects('subjects-warn'), severity: 'warning' },
    ]);
  }),
};

export const consumerThresholds: Check = {
  code: 'JETSTREAM_005',
  title: 'Consumers over their own thresholds',
  why: 'The owner of a consumer knows best what is normal for it.',
  how: how('consumer'),
  severity: 'critical',
  covers: ['CONSUMER_008', 'CONSUMER_009', 'CONSUMER_011', 'CONSUMER_012'],
  judge: ofConsumers(({ stream, name, config, detail }, { at }) => {
    const limit = (key: Parameters<typeof ownLimit<'consumer'>>[2]): number => ownLimit('consumer', config, key);
    if (limit('enabled') === 0) return passes({ Thresholds: 0 });
    const count = (key: Parameters<typeof limit>[0], value: number) => ({
      key,
      value,
      limit: limit(key),
      isSet: limit(key) > 0,
      isHit: value >= limit(key),
    });
    const age = (key: Parameters<typeof limit>[0], last: string | null | undefined) => {
      const ms = last ? at - Date.parse(last) : null;
      return {
        key,
        value: ms === null ? 'not reported' : formatUptime(ms),
        limit: formatUptime(limit(key)),
        isSet: limit(key) > 0,
        isHit: ms === null || ms >= limit(key),
      };
    };
    const isPinned =
      detail.priority_groups.length > 0 && detail.priority_groups.every((group) => group.pinned_client_id);
    return ownTrouble(`${stream}/${name}`, [
      count('outstanding-ack-critical', detail.num_ack_pending),
      count('waiting-critical', detail.num_waiting),
      count('unprocessed-critical', detail.num_pending),
      count('redelivery-critical', detail.num_redelivered),
      age('last-delivery-critical', detail.delivered?.last_active),
      age('last-ack-critical', detail.ack_floor?.last_active),
      {
        key: 'pinned',
        limit: 'true',
        value: config.priority_policy ?? 'no policy',
        isSet: limit('pinned') > 0,
        isHit: config.priority_policy !== 'pinned_client' || !isPinned,
      },
    ]);
  }),
};

const keys = {
  title: 'Thresholds that no tool can read',
  why: 'One wrong value makes the nats tools skip all thresholds of the asset.',
  how: 'A value of io.nats.monitor.* is not of the type of its key, or io.nats.monitor.enabled is missing.',
  severity: 'warning',
} as const;

export const streamKeys: Check = {
  ...keys,
  code: 'JETLAB_STREAM_KEYS',
  title: 'Thresholds of streams that no tool can read',
  judge: ofStreams(({ name, config }) => keyTrouble('stream', name, config)),
};

export const consumerKeys: Check = {
  ...keys,
  code: 'JETLAB_CONSUMER_KEYS',
  title: 'Thresholds of consumers that no tool can read',
  judge: ofConsumers(({ stream, name, config }) => keyTrouble('consumer', `${stream}/${name}`, config)),
};
