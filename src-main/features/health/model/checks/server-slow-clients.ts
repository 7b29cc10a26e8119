import { formatCountOf } from '#basics/text/count.ts';
import { formatUptime } from '#basics/text/elapsed.ts';
import { ofServers, passes, unreported, type Check } from '../check.ts';

const RECENT_MS = 10 * 60_000;

export const serverSlowClients: Check = {
  code: 'SERVER_004',
  title: 'Slow consumers',
  why: 'A server closes the connection of a client that reads too slowly. What waited for it is lost, unless a consumer sends it again.',
  how: 'slow_consumers of a server is over 0. After 10 min without a new one it is only a note.',
  severity: 'warning',
  covers: ['ACCOUNTS_002'],
  judge: ofServers(({ slow_consumers: count }, { name, slow }, view) => {
    const { at } = view;
    if (count === 0) return passes({ slow_consumers: 0 });
    if (slow === null) return unreported(view, '/connz');
    const cut = slow.flatMap(({ closedAt, ...one }) => (closedAt === null ? [] : [{ ...one, closedAt }]));
    const last = Math.max(0, ...cut.map(({ closedAt }) => closedAt));
    const names = new Set(cut.map((item) => item.name ?? `connection ${item.cid}`));
    return {
      severity: at - last < RECENT_MS ? 'warning' : 'info',
      cause: `${name} counts ${formatCountOf(count, 'slow consumer')}: a connection did not take its data in time.`,
      evidence: {
        slow_consumers: count,
        ...(last === 0 ? {} : { Last: `${formatUptime(at - last)} ago`, Clients: [...names].join(', ') }),
      },
      effect:
        'If it closes such a connection, core messages that waited for it are lost. It counts routes and leaf nodes too.',
      ways: ['Let the client do slow work outside its callback', 'Ask for smaller batches, or run more clients'],
    };
  }),
};
