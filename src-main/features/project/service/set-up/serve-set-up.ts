import { SerialQueue } from '#broker/cluster/lab/serial-queue.ts';
import { NO_LISTENERS } from '#broker/cluster/link/model/listeners.ts';
import { DEFAULT_VERSIONS } from '#broker/cluster/server/model/server-version.ts';
import type { CoreServices } from '#core/feature.ts';
import { INTERRUPTED_SYNC } from '#features/config/model/asset-change.ts';
import { streamNames } from '#features/stream/service/stream-names.ts';
import { serve, type Caller, type Served } from '#platform/rpc/serve.ts';
import { setUp as contract } from '../../contract/set-up.ts';
import { projectError } from '../../model/errors.ts';
import type { SetUp, SetUpOptions } from '../../model/set-up.ts';
import { allowNamedFiles } from '../outside/allow-named-files.ts';
import { projectGuard } from '../outside/allowed-files.ts';
import { SetUpAccess } from '../outside/set-up-access.ts';
import { readProject, type Project } from '../read-project.ts';
import { remarksOn } from '../remarks.ts';
import { Secrets } from '../request/secrets.ts';
import { variablesOf } from './first-messages.ts';
import { SetUpProgress } from './progress.ts';
import { SetUpRecord } from './record.ts';
import { SetUpRun } from './set-up-run.ts';
import { setUp } from './set-up.ts';

interface SetUpHooks {
  /** Resolves when the data of an opened case has been loaded into the lab. */
  ready(): Promise<unknown>;
  /** Called after a set-up, which may have allowed the host to read more files. */
  onDone(): void;
}

/** Serves the set-up of a project's lab, and its preview. They run one at a time. */
export function serveSetUp(services: CoreServices, hooks: SetUpHooks): Served<typeof contract> {
  const { project: file, workspace, router, lab } = services;
  const { root } = workspace.files;
  const queue = new SerialQueue();
  let lastReads: string[] = [];

  function read(): Project {
    if (file === null) throw projectError('project-missing', { folder: root });
    return readProject(file);
  }

  async function perform(run: SetUpRun, actor: Caller['actor'], variables?: SetUpOptions['variables']): Promise<SetUp> {
    await hooks.ready();
    const isReadOnly = run.mode === 'preview';
    const host = router.hostFor(actor);
    const progress = new SetUpProgress(root, { isReadOnly });
    const streams = new Set(await streamNames(lab.run.account));
    // If the lab has no streams, mark the project's initial messages as pending before reading jetlab.yaml, which can
    // throw. Otherwise the lab might get streams before the next set-up, which would then never send those messages.
    if (streams.size === 0) progress.beginMessages();
    const project = read();
    const readsOutside = actor === 'cli' && !isReadOnly;
    const access = new SetUpAccess(root, project.folder, { readsOutside });
    if (readsOutside) for (const name of allowNamedFiles(root, project)) access.read.add(name);
    run.remark(...remarksOn(project, projectGuard(root, project.folder)));
    try {
      await setUp({
        host,
        project,
        run,
        streams,
        access,
        progress,
        record: new SetUpRecord(root, { isReadOnly }),
        secrets: new Secrets(root, variables),
        settings: () => ({
          shape: lab.status.shape,
          server: (workspace.setup.read('versions') ?? DEFAULT_VERSIONS).all,
          config: workspace.setup.read('own-config') ?? '',
          listeners: workspace.setup.read('listeners') ?? NO_LISTENERS,
        }),
      });
    } finally {
      if (!isReadOnly) lastReads = [...access.read];
    }
    const { result } = run;
    if (!isReadOnly && result.changes.length === 0 && result.failures.length === 0) {
      lab.status.notices.dismiss(INTERRUPTED_SYNC);
      lab.status.publish();
    }
    return result;
  }

  return serve(contract, {
    'project.plan': async (_, { actor }) => {
      const { changes, remarks, failures } = await queue.run(() => perform(new SetUpRun('preview'), actor));
      return { changes, remarks, failures };
    },
    'project.setUp': (options, { actor }) =>
      queue.run(() => {
        lastReads = [];
        const run = new SetUpRun(options?.apply ? 'all' : 'missing', options?.confirm);
        return perform(run, actor, options?.variables).finally(hooks.onDone);
      }),
    'project.outsideReads': () => lastReads,
    'project.variables': (_, { actor }) => (actor === 'cli' ? variablesOf(read()) : []),
  });
}
