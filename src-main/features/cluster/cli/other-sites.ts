import type { LabSnapshot } from '#broker/cluster/lab/model/lab.ts';
import { clientUrls } from '../model/client-urls.ts';

/**
 * Formats one line for each site after the first, with the URLs at which applications connect to it. The URLs are
 * listed per site, because an edge has its own streams and so cannot share a URL list with the cluster.
 */
export function otherSites(lab: LabSnapshot): string[] {
  const [, ...others] = lab.sites ?? [];
  return others.map((site) => {
    const what = site.kind === 'edge' ? 'edge, with a JetStream of its own' : 'region';
    return `${site.name} (${what}): ${clientUrls(lab, site).join(',')}`;
  });
}
