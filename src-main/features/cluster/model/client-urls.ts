import type { LabSite } from '#broker/cluster/lab/model/lab-shape.ts';
import type { LabSnapshot } from '#broker/cluster/lab/model/lab.ts';

/**
 * Returns the URLs at which applications connect to a site, sorted by port. The URLs must stay valid when members
 * change. So they include the ports inherited from removed nodes, but not the temporary port of a replacement node.
 * `site` defaults to the first region.
 */
export function clientUrls(lab: LabSnapshot, site: LabSite | undefined = lab.sites?.[0]): string[] {
  const nodes = lab.nodes.filter(({ name }) => site === undefined || site.nodes.includes(name));
  return nodes
    .flatMap(({ ports: { client, inherited = [] }, replacing }) => (replacing ? inherited : [client, ...inherited]))
    .sort((a, b) => a - b)
    .map((port) => `nats://127.0.0.1:${port}`);
}

/**
 * Returns the URL of the first running node, or of the first node if none runs. One URL is enough, because a client
 * discovers the other nodes after it has connected.
 */
export function reachableUrl(lab: LabSnapshot): string {
  const running = clientUrls({ ...lab, nodes: lab.nodes.filter(({ state }) => state.at === 'ready') });
  return running[0] ?? clientUrls(lab)[0] ?? '';
}
