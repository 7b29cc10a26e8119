import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { NO_LISTENERS } from '#broker/cluster/link/model/listeners.ts';
import type { FromSetUp, ProjectSettings } from '#broker/embed/project-protocol.ts';
import { NEW_CONNECTION } from '#features/connection/model/own-connection.ts';
import { ConnectionRegistry } from '#features/connection/service/connection-registry.ts';
import { openConnection } from '#features/connection/service/open-connection.ts';
import { TARGET_EXTENSIONS } from '#features/target-extensions.ts';
import type { AccountEditor } from '#features/target/service/account-editor.ts';
import type { CoreEntries } from '#platform/workspace/entries.ts';
import { linkProject } from '#platform/workspace/project-folder.ts';
import { formatOutsideRead } from '../../model/set-up.ts';
import { allowNamedFiles } from '../outside/allow-named-files.ts';
import { projectGuard } from '../outside/allowed-files.ts';
import { SetUpAccess } from '../outside/set-up-access.ts';
import type { Project } from '../read-project.ts';
import { remarksOn } from '../remarks.ts';
import { Secrets } from '../request/secrets.ts';
import { SetUpProgress } from '../set-up/progress.ts';
import { SetUpRecord } from '../set-up/record.ts';
import { SetUpRun } from '../set-up/set-up-run.ts';
import { setUpContents } from '../set-up/set-up.ts';

interface TestCluster {
  /** A server's direct address, as `host:port`. */
  address: string;
  nodes: ProjectSettings['nodes'];
  account: AccountEditor;
}

/** A test cluster needs no login, so the user's keychain is not opened. */
const NO_KEYCHAIN = { read: async () => null, write: async () => undefined, remove: async () => undefined };

/**
 * Runs the set-up of `jetlab up` on a test cluster without streams, through a connection in a temporary workspace.
 * Closes the connection and deletes the workspace afterwards, so that the test sees no connection of Jetlab.
 */
export async function setUpTestCluster(
  project: Project,
  cluster: TestCluster,
  entries: CoreEntries,
): Promise<FromSetUp> {
  using workspace = temporaryWorkspace();
  const { root } = workspace;
  linkProject(root, project.file);
  // Files outside the project's folder may be read, because naming the project in a test grants the same permission as
  // typing `jetlab up`.
  const access = new SetUpAccess(root, project.folder, { readsOutside: true });
  for (const name of allowNamedFiles(root, project)) access.read.add(name);

  const registry = new ConnectionRegistry({ dir: root, env: { XDG_CONFIG_HOME: root }, keychain: NO_KEYCHAIN });
  const own = { ...NEW_CONNECTION, name: 'test', url: `nats://${cluster.address}` };
  const { id } = await registry.served['connection.save'].handler(
    { own, secret: null, replaces: null },
    { actor: 'cli' },
  );
  await using opened = await openConnection({
    id,
    registry,
    workspaceDir: root,
    entries,
    extensions: TARGET_EXTENSIONS,
    extras: cluster.account,
    // The address is that of the cluster which this process has started.
    isLabServer: async () => true,
  });

  const run = new SetUpRun('missing');
  const progress = new SetUpProgress(root, { isReadOnly: true });
  progress.beginMessages();
  run.remark(...remarksOn(project, projectGuard(root, project.folder)));
  await setUpContents({
    host: opened.host,
    project,
    run,
    streams: new Set(),
    access,
    progress,
    record: new SetUpRecord(root, { isReadOnly: true }),
    secrets: new Secrets(root, process.env, NO_KEYCHAIN),
    settings: () => ({ shape: cluster.nodes, server: 'default', config: '', listeners: NO_LISTENERS }),
  });

  const { failures, differs } = run.result;
  const [first] = failures;
  if (first === undefined) return { is: 'done', notes: [...differs, ...[...access.read].map(formatOutsideRead)] };
  return { is: 'failed', code: first.code, message: failures.map(({ message }) => message).join('\n') };
}

function temporaryWorkspace(): Disposable & { root: string } {
  const root = mkdtempSync(join(tmpdir(), 'jetlab-set-up-'));
  const remove = (): void => {
    process.off('exit', remove);
    rmSync(root, { recursive: true, force: true, maxRetries: 5 });
  };
  process.once('exit', remove);
  return { root, [Symbol.dispose]: remove };
}
