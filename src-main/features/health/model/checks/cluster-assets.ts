import { formatCount } from '#basics/text/count.ts';
import { ofServers, passes, type Check } from '../check.ts';

const MAX_ASSETS = 1_000;

export const clusterAssets: Check = {
  code: 'CLUSTER_003',
  title: 'Servers with too many replicated assets',
  why: 'Each replicated stream and consumer has an own Raft group, which costs CPU also at rest.',
  how: 'ha_assets in /varz is over 1,000.',
  severity: 'warning',
  judge: ofServers(({ jetstream }, { name }) => {
    const count = jetstream?.stats?.ha_assets ?? 0;
    if (count <= MAX_ASSETS) return passes({ ha_assets: count });
    return {
      cause: `${name} has ${formatCount(count)} replicated streams and consumers.`,
      evidence: { ha_assets: count },
      effect: 'Elections take longer, and a restart can take minutes.',
      ways: ['Use one replica where a loss does no harm', 'Put small streams together', 'Add servers'],
    };
  }),
};
