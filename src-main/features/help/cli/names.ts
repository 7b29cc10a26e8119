import type { Cli } from '#cli/cli.ts';
import { valueOf, withLab, type Lab } from '#cli/lab.ts';

export type NameKind = keyof typeof ON_SERVERS | 'connection';

/**
 * A function for each kind of name that lists those names from the servers. Its parameter `stream` is the stream that
 * the command line has already named, if any.
 */
const ON_SERVERS = {
  stream: streamNames,
  kv: (lab) => bucketNames(lab, 'KV_'),
  object: (lab) => bucketNames(lab, 'OBJ_'),
  'kv/bucket': async (lab) => (await bucketNames(lab, 'KV_')).map((name) => `kv/${name}`),
  consumer: async (lab, stream) => (await valueOf(lab, 'consumer.list', { stream })).map(({ name }) => name),
  'stream/consumer': async (lab) =>
    (await valueOf(lab, 'consumer.list', { stream: null })).map(({ stream, name }) => `${stream}/${name}`),
  node: async (lab) => (await valueOf(lab, 'lab.snapshot', null)).nodes.map(({ name }) => name),
  role: async (lab) => [
    'meta-leader',
    ...(await streamNames(lab)).flatMap((name) => [`leader:${name}`, `follower:${name}`]),
  ],
} satisfies Record<string, (lab: Lab, stream: string | null) => Promise<string[]>>;

/** The names of one kind: saved connections, or what the lab or the servers of `--context` have now. */
export async function namesOf(cli: Cli, kind: NameKind, stream: string | null): Promise<string[]> {
  if (kind === 'connection') {
    const { openRegistry } = await import('#cli/local-connections.ts');
    return (await openRegistry(cli)).list.value.map(({ label }) => label);
  }
  // Only the lab has nodes that a command can name.
  if ((kind === 'node' || kind === 'role') && cli.context !== null) return [];
  return withLab(cli, (lab) => ON_SERVERS[kind](lab, stream));
}

async function streamNames(lab: Lab): Promise<string[]> {
  return (await valueOf(lab, 'stream.list', null)).map(({ name }) => name);
}

async function bucketNames(lab: Lab, prefix: string): Promise<string[]> {
  return (await streamNames(lab)).filter((name) => name.startsWith(prefix)).map((name) => name.slice(prefix.length));
}
