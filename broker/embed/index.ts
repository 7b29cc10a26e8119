/** Entry point of `jetlab/cluster`: clusters for the tests of any project. `api.d.ts` documents its public API. */
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { LabListeners, LOCALHOST, NO_LISTENERS } from '#broker/cluster/link/model/listeners.ts';
import { cacheDir, resolveServerProgram } from '#broker/cluster/provision/index.ts';
import type * as api from './api.d.ts';
import { ClusterError, explained } from './cluster-error.ts';
import { ProjectProcess } from './project-process.ts';
import { RunningCluster } from './running-cluster.ts';

export { ClusterError };

const TEXT_OPTIONS = {
  server: 'Give the path of nats-server',
  keepLogs: 'Give the path of a folder',
  config: "Give lines of a server configuration, such as 'max_payload: 8MB'",
  project: 'Give the path of the folder with jetlab.yaml',
};
const OPTIONS = ['nodes', 'port', 'elections', 'websocket', ...Object.keys(TEXT_OPTIONS)];

export const startCluster: typeof api.startCluster = (options = {}) =>
  explained(async () => {
    const { nodes, server, port, keepLogs, config = '', elections = 'server' } = options;
    if (nodes !== undefined && ![1, 3, 5].includes(nodes)) throw refused(`nodes is ${nodes}`, 'Use 1, 3 or 5');
    if (port !== undefined && !(Number.isInteger(port) && port >= 1_024 && port <= 61_000)) {
      throw refused(`port is ${port}`, 'Use a whole number from 1024 to 61000, or leave it out');
    }
    if (elections !== 'server' && elections !== 'quick') {
      throw refused(`elections is ${String(elections)}`, "Use 'server' or 'quick'");
    }
    for (const [name, help] of Object.entries(TEXT_OPTIONS)) {
      const value: unknown = Reflect.get(options, name);
      if (value !== undefined && typeof value !== 'string') throw refused(`${name} is not a string`, help);
    }
    warnOfUnknown(options);
    const files = entries(fileURLToPath(import.meta.url));
    const project =
      options.project === undefined ? null : await ProjectProcess.open(files.projectSetUp, options.project, nodes);
    const env = server === undefined ? process.env : { ...process.env, JETLAB_NATS_SERVER: server };
    const version = server === undefined ? (project?.settings.version ?? undefined) : undefined;
    try {
      return await RunningCluster.start({
        nodes: Array.from({ length: nodes ?? project?.settings.nodes ?? 3 }, (_, i) => `n${i + 1}`),
        program: await resolveServerProgram({
          cacheDir: cacheDir(env),
          env,
          onProgress: warnOnce(),
          ...(version && { version }),
        }),
        port,
        keepLogs,
        config,
        listeners: listenersOf(options.websocket ?? project?.settings.websocket),
        elections,
        project,
        entries: files,
      });
    } catch (error) {
      await project?.close();
      throw error;
    }
  });

/**
 * Prints a warning about unknown options. They are not an error, because a caller may pass an object that also holds
 * its own options.
 */
function warnOfUnknown(options: api.ClusterOptions): void {
  const unknown = Object.keys(options).filter((name) => !OPTIONS.includes(name));
  if (unknown.length > 0)
    process.stderr.write(
      `jetlab: startCluster ignores ${unknown.join(', ')}. Its options are ${OPTIONS.join(', ')}.\n`,
    );
}

function listenersOf(websocket: api.ClusterOptions['websocket'] | null): LabListeners {
  const given = websocket === true ? { origins: [LOCALHOST] } : websocket || null;
  const { data, error } = LabListeners.safeParse({ ...NO_LISTENERS, websocket: given });
  if (error)
    throw refused(`websocket is ${JSON.stringify(websocket)}`, "Use true, or { origins: ['https://app.example.com'] }");
  return data;
}

function refused(what: string, help: string): ClusterError {
  return new ClusterError('option-invalid', `startCluster: ${what}. ${help}.`);
}

/**
 * Returns a progress listener that prints each message once. A download can take longer than a test's timeout, so the
 * user should see why the test waits.
 */
function warnOnce(): (progress: { text: string }) => void {
  const reported = new Set<string>();
  return ({ text }) => {
    if (!reported.has(text)) process.stderr.write(`jetlab: ${text}\n`);
    reported.add(text);
  };
}

function entries(self: string): { brokerHost: string; faultClient: string; projectSetUp: string } {
  const [folder, isSource] = [dirname(self), self.endsWith('.ts')];
  return isSource
    ? {
        brokerHost: join(folder, '../observe/host/main.ts'),
        faultClient: join(folder, '../cluster/fault-client/main.ts'),
        projectSetUp: join(folder, '../../src-main/features/project/service/test-cluster/main.ts'),
      }
    : {
        brokerHost: join(folder, 'broker-host.js'),
        faultClient: join(folder, 'fault-client.js'),
        projectSetUp: join(folder, 'project-set-up.js'),
      };
}
