import { SERVER_LINES } from '#broker/cluster/server/model/server-version.ts';
import { flagsOf, publishedPort, servicesOf, type ComposeTexts, type Service } from './compose-services.ts';
import { firstPort, type TakenSetUp } from './first-project.ts';
import type { ServerSetUp } from './from-server-conf.ts';

/** Matches the official NATS image, from any registry, and captures its tag. */
const NATS_IMAGE = /^(?:.*\/)?nats(?::([^@]*))?(?:@.*)?$/;
/** Matches the image of the NATS tools, with which Compose files commonly create their streams. */
const TOOLS_IMAGE = /(?:^|\/)nats-box(?:[:@]|$)/;
/**
 * Matches the flags that are not imported, because the lab has its own JetStream, monitoring, ports, names and routes.
 */
const OWN_FLAGS = /^(?:js|jetstream|sd|store_dir|m|http_port|p|port|n|name|server_name|cluster|cluster_name|routes)$/;
/** Where the official images read their configuration. */
const USUAL_CONFIGS = ['/etc/nats/nats-server.conf', '/nats-server.conf'];

/** Whether a Compose file has a NATS server. */
export function hasServers(texts: ComposeTexts): boolean {
  return servicesOf(texts).some(([, { image }]) => NATS_IMAGE.test(image));
}

/**
 * Converts the NATS servers of a Compose file to the settings of a project. Returns `null` if the file has no NATS
 * server, or is not valid YAML.
 *
 * @param readConfig reads the configuration file of the first server. Its argument is the file's path on this computer,
 *   as the Compose file's mount gives it
 */
export function fromCompose(
  file: string,
  texts: ComposeTexts,
  readConfig: (path: string) => ServerSetUp,
): TakenSetUp | null {
  const all = servicesOf(texts).filter(([, { image }]) => NATS_IMAGE.test(image));
  const usual = all.filter(([, { profiles }]) => profiles.length === 0);
  const started = usual.length > 0 ? usual : all;
  const clustered = started.filter(([, service]) => mayJoinCluster(service));
  const servers = clustered.length > 1 ? clustered : started.slice(0, 1);
  const [[name, first] = []] = servers;
  if (first === undefined) return null;
  const left = all
    .filter((own) => !servers.includes(own))
    .map(([other]) => `${file}, service ${other}: it is not started in one cluster with ${name}.`);
  for (const [other] of servicesOf(texts).filter(([, { image }]) => TOOLS_IMAGE.test(image)))
    left.push(
      `${file}, service ${other}: its commands: streams and consumers go into a design, buckets into jetlab.yaml.`,
    );
  const leave = (what: string, reason: string): void => void left.push(`${file}, service ${name}: ${what}: ${reason}.`);
  const nodes = servers.length >= 5 ? 5 : servers.length >= 2 ? 3 : 1;
  if (nodes !== servers.length) leave(`${servers.length} servers`, `a lab has 1, 3 or 5, so it gets ${nodes}`);
  const tag = NATS_IMAGE.exec(first.image)?.[1] ?? '';
  const server = SERVER_LINES.find((line) => tag === line || tag.startsWith(`${line}.`) || tag.startsWith(`${line}-`));
  if (server === undefined && /^\d+\.\d|\$/.test(tag))
    leave(`the version ${tag}`, `Jetlab runs ${SERVER_LINES.join(', ')}`);

  const flags = flagsOf(first);
  const [user, config] = [flags.get('user'), flags.get('c') ?? flags.get('config')];
  for (const flag of flags.keys()) {
    if (flag === 'pass') leave('the password', 'in the lab it is the name of the user');
    else if (!OWN_FLAGS.test(flag) && !['user', 'c', 'config'].includes(flag))
      leave(`the flag ${flag}`, 'Jetlab does not take it');
  }
  const configFile = configFileOf(first);
  if (config !== undefined && configFile === null) leave(config, 'no volume says where this file is');
  if ('environment' in first || 'env_file' in first) leave('its environment', 'Jetlab does not take it');
  const { port: configured, ...ofServer } = configFile === null ? { port: undefined } : readConfig(configFile);
  const taken: Omit<ServerSetUp, 'port'> = { config: [], users: [], needsLogin: false, left: [], ...ofServer };
  const inContainer = flags.get('p') ?? flags.get('port') ?? configured ?? '4222';
  const published = publishedPort(first, inContainer);
  if (published === null && first.ports.length > 0) leave('its ports', `none leads to the client port ${inContainer}`);
  const ports = firstPort(published, leave);
  const isNamed = user !== undefined && !user.includes('$');
  if (user !== undefined && !isNamed) leave('the user', 'its name comes from the environment');
  return {
    ...taken,
    ...ports,
    nodes,
    ...(server !== undefined && { server }),
    users: [...(isNamed ? [{ name: user }] : []), ...taken.users],
    needsLogin: isNamed || taken.needsLogin,
    left: [...left, ...taken.left],
  };
}

/** Whether the server may have routes, which are set by flags or in a configuration file. */
function mayJoinCluster(service: Service): boolean {
  return (
    configFileOf(service) !== null ||
    [...flagsOf(service).keys()].some((flag) => /^(?:c|config|cluster|routes)$/.test(flag))
  );
}

function configFileOf(service: Service): string | null {
  const flags = flagsOf(service);
  const config = flags.get('c') ?? flags.get('config');
  return (config === undefined ? USUAL_CONFIGS : [config]).flatMap((path) => mountedAt(service, path) ?? [])[0] ?? null;
}

/**
 * Maps the path of a file in the container to the path on this computer from which it is mounted; `null` if it is not
 * mounted from a path.
 */
function mountedAt({ volumes }: Service, path: string): string | null {
  for (const volume of volumes) {
    const [source = '', target = ''] = typeof volume === 'string' ? volume.split(':') : [volume.source, volume.target];
    const folder = target.replace(/\/$/, '');
    if (/^[./]/.test(source) && (path === target || path.startsWith(`${folder}/`)))
      return source.replace(/\/$/, '') + path.slice(folder.length);
  }
  return null;
}
