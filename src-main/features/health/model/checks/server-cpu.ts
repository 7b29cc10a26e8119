import { formatPercent } from '#basics/text/count.ts';
import { ofServers, passes, type Check } from '../check.ts';

const MAX_PERCENT = 90;

export const serverCpu: Check = {
  code: 'SERVER_003',
  title: 'Servers without free CPU',
  why: 'A busy server answers late. Then it loses its leaders.',
  how: 'It uses over 90 % of all cores for 10 s.',
  severity: 'critical',
  mustLast: true,
  judge: ofServers(({ cpu, cores }, { name }) => {
    const used = cpu / Math.max(1, cores);
    if (used <= MAX_PERCENT) return passes({ cpu: formatPercent(cpu), cores });
    return {
      cause: `${name} uses ${formatPercent(used)} of ${cores} cores.`,
      evidence: { cpu: formatPercent(cpu), cores },
      effect: 'Publishes and deliveries take longer, and elections can follow.',
      ways: ['Spread the clients and the leaders over the servers', 'Give the server more cores'],
    };
  }),
};
