import type { LabSite } from '../../lab/model/lab-shape.ts';
import type { Pair } from '../evidence/no-route.ts';
import type { FaultTarget } from '../fault.ts';
import { linksAcross, nodesOf } from '../link-aims.ts';
import { faultError } from '../model/fault-errors.ts';

/**
 * Returns the `FaultTarget` of a network partition: the links to cut so that the two nodes of each pair are separated.
 *
 * @throws JetlabError `fault-impossible` if there is no link to cut
 */
export function onPairs(pairs: readonly Pair[], sites: readonly LabSite[], title: string): FaultTarget {
  const links = linksAcross(pairs, sites);
  if (links.length === 0) {
    throw faultError('fault-impossible', { fault: 'A split', reason: 'the groups have no link between them' });
  }
  return { title, resolved: links.map((link) => link.id), nodes: nodesOf(links), links };
}
