import { LAB_ACCOUNT } from '../../access/model/access.ts';
import type { LabSite } from '../../lab/model/lab-shape.ts';
import type { ConfMap, ConfValue } from '../conf-text.ts';
import { accountsOf, joinsOf, leftOut, PASSWORD_ADVICE, passwordVariables, UPSTREAM, type Shape } from './shape.ts';

const SECRET = 'nats-passwords';
const ADDITIONS = 'nats-additions';
const SERVER_TAG = 'SERVER_TAG';

/** Writes a reference to an environment variable. The Helm chart removes the quotes from values between << and >>. */
const variable = (name: string): string => `<< $${name} >>`;
const when = (isSo: boolean, ...lines: string[]): string[] => (isSo ? lines : []);

/**
 * Returns the values file of one site for the official Helm chart `nats/nats`. Each site is a separate Helm release.
 * The chart generates nats.conf itself, and the `merge` keys in the values add settings to that file.
 */
export function helmValues(shape: Shape, site: LabSite): string {
  const { sites, version, additions } = shape;
  const { domain, others, hasEdges, upstream } = joinsOf(shape, site);
  const [node = 'n1'] = site.nodes;
  const isOnly = sites.length === 1;
  const passwords = passwordVariables(shape);
  const own = additions(node).trim();
  const hasOwn = own !== '';
  const ownMap = isOnly ? ADDITIONS : `${site.name}-additions`;
  const gateways = others.map(({ name, nodes }) => ({
    name,
    urls: nodes.map((_, i) => `nats://${name}-nats-${i}.${name}-nats-headless:7222`),
  }));
  const remotes = upstream && { leafnodes: { remotes: [{ urls: [variable(UPSTREAM)], account: LAB_ACCOUNT }] } };
  return [
    '# Values for the official Helm chart of NATS.',
    '#   helm repo add nats https://nats-io.github.io/k8s/helm/charts/',
    `#   kubectl create secret generic ${SECRET} ${passwords.map((name) => `--from-literal=${name}=…`).join(' ')}`,
    `#   helm install ${isOnly ? 'nats nats/nats --values values' : `${site.name} nats/nats --values values-${site.name}`}.yaml`,
    `# Passwords: ${PASSWORD_ADVICE.toLowerCase()} Unlike in the lab, every client needs a user and a password.`,
    ...leftOut(shape),
    'config:',
    ...when(
      site.nodes.length > 1 || others.length > 0,
      '  cluster:',
      '    enabled: true',
      `    replicas: ${site.nodes.length}`,
      // The cluster gets the site's name, so that a stream's placement can refer to it.
      `    merge: { name: ${site.name} }`,
    ),
    ...when(
      others.length > 0,
      '  # The other regions. If they are in another Kubernetes cluster, write the addresses that lead there: one for each server.',
      '  # At its first start, a server counts them to know how many servers decide together. With too few, a cut can split the',
      '  # regions and delete streams. Install all regions before you wait for one: JetStream starts when most servers are there.',
      '  gateway:',
      '    enabled: true',
      '    merge:',
      ...yamlLines({ name: site.name, reject_unknown_cluster: true, gateways }, 6),
    ),
    ...when(hasEdges, '  leafnodes:', '    enabled: true'),
    '  jetstream:',
    '    enabled: true',
    '    # For streams in memory. The container needs more memory than this.',
    '    memoryStore: { enabled: true, maxSize: 256Mi }',
    ...when(domain !== undefined, `    merge: { domain: ${domain} }`),
    '    fileStore:',
    '      pvc:',
    '        size: 10Gi',
    '        # Storage class: take one with local or block storage on SSDs that can grow. Each message waits for the disk, and a',
    '        # network file system is slow. Without this line it is the default class of your cluster.',
    '        # storageClassName: fast-ssd',
    '  merge:',
    '    # Streams can be placed by these tags: node:nats-0, node:nats-1 and so on.',
    ...yamlLines({ server_tags: [variable(SERVER_TAG)], ...accountsOf(shape, variable), ...remotes }, 4),
    ...when(hasOwn, `    zz$include: ../${ADDITIONS}/additions.conf`),
    'container:',
    '  image:',
    `    tag: ${version}-alpine`,
    '  env:',
    ...passwords.flatMap((name) => [
      `    ${name}:`,
      `      valueFrom: { secretKeyRef: { name: ${SECRET}, key: ${name} } }`,
    ]),
    `    ${SERVER_TAG}: '"node:$(POD_NAME)"'`,
    // Kubernetes expands `$(PASSWORD_LAB)` only if that variable is defined earlier. That is the case here, because the
    // chart sorts the variables by name.
    ...when(
      upstream !== undefined,
      `    # ${upstream?.name} in the same Kubernetes cluster. For an edge elsewhere, write the address that leads to its port 7422.`,
      `    ${UPSTREAM}: '"nats-leaf://lab:$(PASSWORD_LAB)@${upstream?.name}-nats:7422"'`,
    ),
    ...when(
      hasOwn,
      '  patch:',
      `    - { op: add, path: /volumeMounts/-, value: { name: additions, mountPath: /etc/${ADDITIONS} } }`,
    ),
    '  # Probes: the chart asks /healthz. A server that has to catch up gets 15 minutes for its start; with much data, give it',
    '  # more under merge.startupProbe.failureThreshold.',
    'podTemplate:',
    '  # One server on each machine, so that one broken machine costs one replica.',
    '  topologySpreadConstraints:',
    '    kubernetes.io/hostname: { maxSkew: 1, whenUnsatisfiable: DoNotSchedule }',
    '  merge:',
    '    spec:',
    '      # Termination: the chart gives a server 30 s to move its clients and leaders away. Kubernetes kills it after this',
    '      # time, so raise both together.',
    '      terminationGracePeriodSeconds: 60',
    ...when(
      hasOwn,
      '  patch:',
      `    - { op: add, path: /spec/volumes/-, value: { name: additions, configMap: { name: ${ownMap} } } }`,
    ),
    '# Disruption budget: while machines are drained, only one server may be down. A stream with three replicas needs two.',
    'podDisruptionBudget:',
    '  enabled: true',
    ...when(others.length > 0, 'service:', '  ports:', '    gateway:', '      enabled: true'),
    '# The chart’s box with tools has no login for these accounts.',
    'natsBox:',
    '  enabled: false',
    ...when(
      hasOwn,
      `# Your additions, as ${node} has them in the lab. Open new ports under service.ports too.`,
      'extraResources:',
      '  - apiVersion: v1',
      '    kind: ConfigMap',
      `    metadata: { name: ${ownMap} }`,
      '    data:',
      '      additions.conf: |',
      ...own.split('\n').map((line) => `        ${line}`.trimEnd()),
    ),
    '',
  ].join('\n');
}

/**
 * Renders a map as YAML lines. Strings are written as JSON strings, which are valid YAML, so that none is read as a
 * number or a boolean.
 */
function yamlLines(map: ConfMap, indent: number): string[] {
  const space = ' '.repeat(indent);
  return Object.entries(map).flatMap(([key, value]) => {
    const name = /^\w+$/.test(key) ? key : JSON.stringify(key);
    if (typeof value !== 'object' || isSmall(value)) return [`${space}${name}: ${JSON.stringify(value)}`];
    if (!Array.isArray(value)) return [`${space}${name}:`, ...yamlLines(value, indent + 2)];
    return [`${space}${name}:`, ...value.map((item) => `${space}  - ${JSON.stringify(item)}`)];
  });
}

/** Whether the value fits on one line. */
function isSmall(value: ConfValue): boolean {
  return JSON.stringify(value).length < 60;
}
