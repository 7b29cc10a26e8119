import { LAB_ACCOUNT } from '../../access/model/access.ts';
import type { LabSite } from '../../lab/model/lab-shape.ts';
import type { NodeName } from '../../lab/model/node.ts';
import { confText, type ConfMap } from '../conf-text.ts';
import { compose } from './compose.ts';
import { helmValues } from './helm.ts';
import { accountsOf, joinsOf, UPSTREAM, type ProductionFile, type Shape } from './shape.ts';
import { unit } from './systemd.ts';

/**
 * The tool that runs the exported servers: Docker Compose on one machine, systemd with one machine per server, or Helm
 * on Kubernetes.
 */
export type Deployment = 'compose' | 'systemd' | 'helm';

/**
 * Returns the files that deploy a cluster like the lab in production. They contain no passwords: those come from
 * environment variables.
 */
export function productionFiles(shape: Shape, target: Deployment): ProductionFile[] {
  if (target === 'helm') {
    return shape.sites.map((site) => ({
      path: shape.sites.length === 1 ? 'values.yaml' : `values-${site.name}.yaml`,
      text: helmValues(shape, site),
    }));
  }
  const folder = target === 'compose' ? '/data' : '/var/lib/nats';
  const servers = shape.sites.flatMap((site) =>
    site.nodes.map((node) => ({ path: `${node}/nats-server.conf`, text: serverText(shape, site, node, folder) })),
  );
  const rest =
    target === 'compose'
      ? { path: 'compose.yaml', text: compose(shape) }
      : { path: 'nats-server.service', text: unit(shape) };
  return [rest, ...servers];
}

function serverText(shape: Shape, site: LabSite, node: NodeName, folder: string): string {
  const { domain, others, hasEdges, upstream } = joinsOf(shape, site);
  // The server does not expand a variable inside quotes, so the quotes around these references are removed below.
  const variable = (name: string): string => `\${${name}}`;
  const map: ConfMap = {
    server_name: node,
    server_tags: [`node:${node}`],
    listen: '0.0.0.0:4222',
    http: '0.0.0.0:8222',
    jetstream: { store_dir: folder, ...(domain !== undefined && { domain }) },
    // With a gateway, JetStream starts only if there is a `cluster` block, so even a single server gets one.
    ...((site.nodes.length > 1 || others.length > 0) && {
      cluster: {
        name: site.name,
        listen: '0.0.0.0:6222',
        routes: site.nodes.map((other) => `nats-route://${other}:6222`),
      },
    }),
    ...(others.length > 0 && {
      gateway: {
        name: site.name,
        listen: '0.0.0.0:7222',
        reject_unknown_cluster: true,
        gateways: others.map(({ name, nodes }) => ({ name, urls: nodes.map((other) => `nats://${other}:7222`) })),
      },
    }),
    ...(hasEdges && { leafnodes: { listen: '0.0.0.0:7422' } }),
    ...(upstream && { leafnodes: { remotes: [{ urls: [variable(UPSTREAM)], account: LAB_ACCOUNT }] } }),
    ...accountsOf(shape, variable),
  };
  const own = shape.additions(node).trim();
  return [
    `# ${node}, with the streams' account of the lab. Unlike there, every client needs a user and a password.`,
    '# Let only the other servers reach the ports 6222, 7222 and 7422, and only your monitoring port 8222.',
    '# Add a tls block before clients come from other networks. Without max_file_store, JetStream uses up to three quarters of',
    '# the free disk.',
    ...(map['cluster'] === undefined
      ? []
      : [
          '# Keep one address for each server under routes and gateways, this one included. At its first start, a server counts',
          '# them to know how many servers decide together. With too few, a cut can split the cluster and delete streams.',
        ]),
    confText(map)
      .replaceAll(/"\$\{(\w+)\}"/g, '$$$1')
      .trimEnd(),
    ...(own === '' ? [] : ['', '# Your additions', own]),
    '',
  ].join('\n');
}
