import { formatBytes } from '#basics/text/bytes.ts';
import { formatPercent } from '#basics/text/count.ts';
import { absentNodes, passes, unreported, type Check, type Judged } from '../check.ts';

const MAX_SHARE = 0.5;

export const connectionPending: Check = {
  code: 'JETLAB_CONNECTION_PENDING',
  title: 'Clients that read too slowly',
  why: 'The server closes a connection when too much waits for it.',
  how: 'pending_bytes of a connection is over 50 % of max_pending of its server.',
  severity: 'warning',
  judge: (view) => [
    ...absentNodes(view),
    ...view.running.flatMap(({ name: node, varz, slow }): Judged[] => {
      if (varz === null || slow === null) return [[{ kind: 'node', node }, unreported(view, '/connz')]];
      const largest = Math.max(0, ...slow.map(({ pending }) => pending ?? 0));
      if (largest <= varz.max_pending * MAX_SHARE)
        return [[{ kind: 'node', node }, passes({ 'Largest pending_bytes': largest, max_pending: varz.max_pending })]];
      return slow
        .filter(({ pending }) => (pending ?? 0) > varz.max_pending * MAX_SHARE)
        .map(({ cid, name, pending }) => {
          const trouble = {
            cause: `${formatBytes(pending)} wait for ${name ?? `connection ${cid}`} on ${node}.`,
            evidence: {
              pending_bytes: pending ?? 0,
              max_pending: varz.max_pending,
              Share: formatPercent((100 * (pending ?? 0)) / varz.max_pending),
            },
            effect: 'The server closes the connection at max_pending, or after write_deadline.',
            ways: ['Let the client do slow work outside its callback', 'Subscribe to less'],
          };
          return [{ kind: 'connection', node, cid }, trouble] as const;
        });
    }),
  ],
};
