import { formatCount } from '#basics/text/count.ts';
import { holds, unknown, type Invariant } from '../invariant.ts';

export const readBack: Invariant = {
  id: 'read-back',
  title: 'Jetlab could read the whole stream after the run',
  kind: 'validity',
  check({ history: { replicas, stream } }) {
    const missing = replicas.flatMap(({ node, read }) => (read.state === 'partial' ? `${node}: ${read.reason}` : []));
    if (replicas.length < stream.replicas)
      missing.unshift(`${replicas.length} of ${stream.replicas} replicas were read`);
    if (missing.length > 0) return unknown(`Jetlab could not read everything: ${missing.join('; ')}.`);
    return holds(`${replicas.map(({ node, stored }) => `${node} ${formatCount(stored.length)}`).join(', ')} messages.`);
  },
};
