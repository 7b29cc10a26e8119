import { formatBytes } from '#basics/text/bytes.ts';
import { ofServers, passes, type Check } from '../check.ts';

const MAX_RATIO = 1.5;
/** Below this many bytes, a difference in memory use is not significant. */
const MUCH = 1024 ** 3;

export const clusterMemory: Check = {
  code: 'CLUSTER_001',
  title: 'Servers with much more memory than the others',
  why: 'Work is not spread evenly, or a server keeps something that it should not.',
  how: 'mem in /varz is over 1.5 times the mean of the cluster, and over 1 GiB, for 10 s.',
  severity: 'warning',
  mustLast: true,
  judge: ofServers(({ mem }, { name }, { running }) => {
    const all = running.flatMap(({ varz }) => varz?.mem ?? []);
    const mean = all.reduce((sum, item) => sum + item, 0) / all.length;
    if (mem < MUCH || mem <= mean * MAX_RATIO) return passes({ mem: formatBytes(mem), Mean: formatBytes(mean) });
    return {
      cause: `${name} uses ${formatBytes(mem)} of memory, and the mean is ${formatBytes(mean)}.`,
      evidence: { mem, Mean: Math.round(mean) },
      effect: 'It can be the first one that the system ends.',
      ways: ['Move leaders and clients to other servers', 'Compare its connections and subscriptions with the others'],
    };
  }),
};
