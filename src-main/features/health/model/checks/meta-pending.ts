import { formatCount } from '#basics/text/count.ts';
import { absentNodes, ofCluster, passes, unreported, type Check } from '../check.ts';

const MAX_PENDING = 500;

export const metaPending: Check = {
  code: 'META_008',
  title: 'Changes that wait for the meta group',
  why: 'New streams and consumers wait behind them.',
  how: 'pending of meta_cluster in /jsz is over 500 on a server.',
  severity: 'warning',
  judge: ofCluster((view) => {
    const { running } = view;
    const answers = running.flatMap(({ name, jsz, isOfLeaders }) => (jsz === null || isOfLeaders ? [] : { name, jsz }));
    if (answers.length === 0) return unreported(view, '/jsz');
    // A single server has no meta group, so count its pending requests as 0.
    const reported = answers.map(({ name, jsz }) => ({ name, pending: jsz.meta_cluster?.pending ?? 0 }));
    const late = reported.filter(({ pending }) => pending > MAX_PENDING);
    if (late.length === 0 && answers.length < running.length + absentNodes(view).length)
      return unreported(view, '/jsz');
    if (late.length === 0)
      return passes(Object.fromEntries(reported.map(({ name, pending }) => [`pending on ${name}`, pending])));
    return {
      cause: `${late.map(({ name, pending }) => `${formatCount(pending)} changes wait on ${name}`).join(', ')}.`,
      evidence: Object.fromEntries(late.map(({ name, pending }) => [name, pending])),
      effect: 'Requests to create or change something are slow, or time out.',
      ways: ['Find the client that creates many consumers', 'Check the disks of the servers'],
    };
  }),
};
