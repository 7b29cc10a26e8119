import { LOCALHOST } from '#broker/cluster/link/model/listeners.ts';

/** A user imported from a Compose file or a server configuration, in the form of `logins.users` in jetlab.yaml. */
export interface TakenUser {
  name: string;
  publish?: object;
  subscribe?: object;
  allow_responses?: boolean;
}

/** What a project imports from a Compose file or a server configuration. */
export interface TakenSetUp {
  nodes: 1 | 3 | 5;
  server?: string;
  ports?: number;
  /** Lines for the configuration of every server. */
  config: string[];
  /** The blocks of the server configuration that become listeners of the lab. */
  listeners?: ('websocket' | 'mqtt')[];
  /** The origins of web pages that may connect by WebSocket, besides localhost. */
  origins?: string[];
  /** The value for `lab.limits` in jetlab.yaml, with each limit spelled as in the imported file. */
  limits?: Record<string, string>;
  users: TakenUser[];
  needsLogin: boolean;
  /** What was not imported, each with its location and the reason. */
  left: string[];
}

export const NOTHING_TAKEN: TakenSetUp = { nodes: 3, config: [], users: [], needsLogin: false, left: [] };
/** The file into which `jetlab init` writes the imported server settings (`TakenSetUp.config`). */
export const CONFIG_FILE = 'jetlab-server.conf';

/**
 * Converts an imported client port to the `ports` setting of jetlab.yaml, which is the lab's first port. If the port is
 * not usable, passes the reason to `leave`.
 */
export function firstPort(
  written: string | null,
  leave: (what: string, reason: string) => void,
): Pick<TakenSetUp, 'ports'> {
  const port = Number(written ?? 4_222);
  if (port >= 1_024 && port <= 4_992) return port === 4_222 ? {} : { ports: port };
  leave(`the port ${written}`, Number.isNaN(port) ? 'it is not a number' : '`ports` in jetlab.yaml takes 1024 to 4992');
  return {};
}

/** Returns the text of the `jetlab.yaml` that `jetlab init` writes. It is short, and has a comment for each line. */
export function firstProject(name: string, found: { design: string | null }, taken = NOTHING_TAKEN): string {
  return `jetlab: project
name: ${JSON.stringify(name)}

${labLines(taken)}

${loginLines(taken)}

# Streams and consumers. \`jetlab design discover --out design.yaml\` writes one from a running lab.
${found.design === null ? '# design: design.yaml' : `design: ${JSON.stringify(found.design)}`}

# buckets:
#   - { bucket: settings, history: 5, ttl: 7d, keys: settings.json } # with its first keys

# objectStores:
#   - { bucket: images, files: images } # with the files of a folder

# messages: [first] # requests that are sent once to a new lab

# schemas: # what payloads must be, besides what the design says
#   - { subject: orders.*.created, file: order.schema.json } # or a .proto file

# \`jetlab request run --env staging\` works on the connection of that name.
# environments:
#   staging: { context: staging, variables: { customer: test } }
`;
}

function labLines({ nodes, server, ports, config, listeners = [], origins = [], limits = {} }: TakenSetUp): string {
  const websocket = origins.length === 0 ? 'true' : `{ origins: ${JSON.stringify([LOCALHOST, ...origins])} }`;
  const ownLimits = Object.keys(limits).length === 0 ? '' : `\n  limits: ${JSON.stringify(limits)}`;
  const off = (isSet: boolean): string => (isSet ? '' : '# ');
  return `lab:
  nodes: ${nodes} # 1, 3 or 5
  ${off(server !== undefined)}server: '${server ?? '2.12'}' # the version of nats-server that your production has
  ${off(ports !== undefined)}ports: ${ports ?? 4_322} # the first client port; without it, the next free ones from 4222 on
  ${off(config.length > 0)}config: ${CONFIG_FILE} # lines for every server, such as max_payload: 2MB
  ${off(listeners.includes('websocket'))}websocket: ${websocket} # for browser apps on localhost
  ${off(listeners.includes('mqtt'))}mqtt: true
  # network: true # for containers and other devices, with a login${ownLimits}`;
}

function loginLines({ users, needsLogin }: TakenSetUp): string {
  const example = users.length === 0;
  const lines = [
    'logins:',
    `  mode: ${needsLogin || example ? 'users' : 'open'} # a password is the name of its user`,
    '  users:',
    ...(example ? ['{ name: web, publish: { allow: [orders.>] } }'] : users.map((user) => JSON.stringify(user))).map(
      (user) => `    - ${user}`,
    ),
  ];
  return lines.map((line) => (example ? `# ${line}` : line)).join('\n');
}
