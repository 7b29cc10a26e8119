import { commandError } from '#basics/errors/command-errors.ts';
import { labError } from '#broker/cluster/lab/model/errors.ts';
import { version } from '#core/version.ts';
import type { Host, InputOf, ParamsOf, TopicName, ValueOf } from '#features/contracts.ts';
import { connectControl } from '#platform/control/connect-control.ts';
import { linkProject } from '#platform/workspace/project-folder.ts';
import type { Cli } from './cli.ts';

/** How long a command waits for the first value after subscribing to one of the host's topics. */
const VALUE_MS = 10_000;

/** A command's connection to the host of the running lab. */
export interface Lab {
  host: Host;
  /** Rejects when the connection is lost, or when a subscription is refused. */
  lost: Promise<never>;
  /** Rejects when remote servers refuse to list their streams, so that no value will arrive. */
  refused?: Promise<never>;
}

/**
 * Runs a command against the lab of the workspace, or against the servers of the chosen connection.
 *
 * @throws JetlabError `lab-not-running`
 */
export function withLab<T>(cli: Cli, run: (lab: Lab) => Promise<T>): Promise<T> {
  return connect(cli, run, { version });
}

/** Like `withLab`, also for a lab that another version of Jetlab has started. Only to stop it. */
export function withAnyLab<T>(cli: Cli, run: (lab: Lab) => Promise<T>): Promise<T> {
  return connect(cli, run, {});
}

/**
 * Like `withLab`, for a command whose work must not outlive it. When the command exits or is killed, the host stops the
 * faults, load, experiment and mocks that it started.
 */
export function withOwnedWork<T>(cli: Cli, run: (lab: Lab) => Promise<T>): Promise<T> {
  return connect(cli, run, { version, ownsWork: true });
}

async function connect<T>(
  cli: Cli,
  run: (lab: Lab) => Promise<T>,
  options: { version?: string; ownsWork?: boolean },
): Promise<T> {
  if (cli.context !== null) return withConnection(cli, cli.context, run);
  const client = await connectControl(cli.workspaceDir, { as: cli.actor, ...options });
  const lost = Promise.withResolvers<never>();
  lost.promise.catch(() => undefined);
  client.onConnection((isConnected) => {
    if (!isConnected) lost.reject(commandError('host-disconnected', {}));
  });
  // A refused subscription rejects the promise `lost`. Such a subscription never delivers a value, so the command would
  // otherwise wait forever.
  const host: Host = {
    call: (name, input) => client.call(name, input),
    watch: (name, params, onValue) => client.watch(name, params, onValue, lost.reject),
    follow: (name, params, onBatch) => client.follow(name, params, onBatch, lost.reject),
  };
  try {
    return await run({ host, lost: lost.promise });
  } finally {
    client.close();
  }
}

/** Runs a command against the servers of a connection. This needs no running lab: the services run in this process. */
async function withConnection<T>(cli: Cli, name: string, run: (lab: Lab) => Promise<T>): Promise<T> {
  const { openConnection } = await import('#features/connection/service/open-connection.ts');
  const { TARGET_EXTENSIONS: extensions } = await import('#features/target-extensions.ts');
  const { withSecret } = await import('./ask-secret.ts');
  const { chosenConnection, openRegistry } = await import('./local-connections.ts');
  const { workspaceDir, install } = cli;
  // Links the project to its workspace, because the services find the project's schemas through the workspace. The link
  // may be missing if the lab has never run.
  if (cli.project !== null) linkProject(workspaceDir, cli.project);
  const registry = await openRegistry(cli);
  const { id } = chosenConnection(cli, registry.list.value, name);
  const isLabServer = (server: InputOf<'lab.hasServer'>): Promise<boolean> =>
    withLab({ ...cli, context: null }, ({ host }) => host.call('lab.hasServer', server)).catch(() => false);
  await using opened = await withSecret(
    cli,
    () => openConnection({ id, registry, workspaceDir, extensions, entries: install.entries, isLabServer }),
    (secret) => registry.giveSecret(id, secret),
  );
  for (const notice of opened.notices) cli.out.remark(notice);
  return await run({ host: opened.host, refused: opened.refused, lost: new Promise<never>(() => undefined) });
}

/**
 * Makes the lab poll its streams, consumers, buckets and Raft groups now, so that the command prints current data. Does
 * nothing with `--context`: each command then opens a new connection to the servers, so its data is current.
 */
export async function pollLab(lab: Lab, cli: Cli): Promise<void> {
  if (cli.context === null) await lab.host.call('lab.lookAgain', null);
}

/**
 * Like `pollLab`, for a command that prints a list. The host outlives its servers, and its lists are then empty
 * although the data is still there.
 *
 * @throws JetlabError `lab-not-running` if the lab was stopped, or has failed and has no server left
 */
export async function refreshLists(lab: Lab, cli: Cli): Promise<void> {
  if (cli.context !== null) return;
  const [{ phase, nodes }] = await Promise.all([valueOf(lab, 'lab.snapshot', null), pollLab(lab, cli)]);
  const hasNoServer = phase === 'off' || (phase === 'failed' && nodes.every(({ state }) => state.at !== 'ready'));
  if (hasNoServer) throw labError('lab-not-running', { workspace: cli.workspaceDir });
}

/** Subscribes to one of the host's topics, and returns its current value. */
export function valueOf<K extends TopicName>(lab: Lab, name: K, params: ParamsOf<K>): Promise<ValueOf<K>> {
  return waitFor(lab, name, params, () => true, { what: `The answer to ${name}`, withinMs: VALUE_MS });
}

/**
 * Subscribes to one of the host's topics, and returns the first value for which `fits` is true.
 *
 * @throws JetlabError `not-ready-in-time`, `host-disconnected`
 */
export async function waitFor<K extends TopicName>(
  lab: Lab,
  name: K,
  params: ParamsOf<K>,
  fits: (value: ValueOf<K>) => boolean,
  wait: { what: string; withinMs: number; lastSeen?: (value: ValueOf<K>) => string },
): Promise<ValueOf<K>> {
  let lastSeen = 'nothing';
  let stop = (): void => undefined;
  let timer: NodeJS.Timeout | undefined;
  const seen = new Promise<ValueOf<K>>((resolve, reject) => {
    timer = setTimeout(() => {
      const seconds = wait.withinMs / 1_000;
      reject(labError('not-ready-in-time', { what: wait.what, seconds, lastSeen }));
    }, wait.withinMs);
    stop = lab.host.watch(name, params, (value) => {
      lastSeen = wait.lastSeen?.(value) ?? 'a value';
      if (fits(value)) resolve(value);
    });
  });
  try {
    return await Promise.race([seen, lab.lost, ...(lab.refused ? [lab.refused] : [])]);
  } finally {
    clearTimeout(timer);
    stop();
  }
}
