import type { LabSite } from '#domain/lab/lab-shape.ts';
import type { LabSnapshot } from '#domain/lab/lab.ts';

/**
 * Returns the URLs at which applications connect to a site, one for each node, sorted by port. `site` defaults to the
 * first region.
 */
export function clientUrls(lab: LabSnapshot, site: LabSite | undefined = lab.sites?.[0]): string[] {
  const nodes = lab.nodes.filter(({ name }) => site === undefined || site.nodes.includes(name));
  return nodes
    .map(({ ports }) => ports.client)
    .sort((a, b) => a - b)
    .map((port) => `nats://127.0.0.1:${port}`);
}

/** The URL of the first node that runs, else of the first node. A client learns the others from the one that it reaches. */
export function reachableUrl(lab: LabSnapshot): string {
  const running = clientUrls({ ...lab, nodes: lab.nodes.filter(({ state }) => state.at === 'ready') });
  return running[0] ?? clientUrls(lab)[0] ?? '';
}
