import { basename, dirname } from 'node:path';
import { commandError } from '#basics/errors/command-errors.ts';
import { isJetlabError, JetlabError } from '#basics/errors/errors.ts';
import { NO_LISTENERS } from '#broker/cluster/link/model/listeners.ts';
import { DEFAULT_VERSIONS } from '#broker/cluster/server/model/server-version.ts';
import type { Feature, CoreServices } from '#core/feature.ts';
import type { InputOf } from '#features/contracts.ts';
import { Cell } from '#platform/rpc/cell.ts';
import { serve } from '#platform/rpc/serve.ts';
import { pageUrl } from '#platform/workspace/run-file.ts';
import { project as part } from '../contract/project.ts';
import { projectError } from '../model/errors.ts';
import { listenersOf } from '../model/lab-listeners.ts';
import { serviceSamples } from '../model/micro/service-samples.ts';
import type { ProjectView } from '../model/project.ts';
import { Arrival } from './case/arrival.ts';
import { serveCases } from './case/serve-cases.ts';
import { knownProjects } from './known-projects.ts';
import { addProject, browse } from './open-folder.ts';
import { runningHost, startWebHost } from './other-host.ts';
import { projectGuard, setAllowedFiles } from './outside/allowed-files.ts';
import { OutsideValues } from './outside/outside-values.ts';
import { programSpecs } from './program-specs.ts';
import { linkDesign } from './project-folders.ts';
import { readProject, type Project } from './read-project.ts';
import { remarksOn } from './remarks.ts';
import { serveSetUp } from './set-up/serve-set-up.ts';
import { foldersOf, setUpPaths, versionOf, watchFolders } from './watch-project.ts';

/**
 * How long a Prometheus scrape waits for the statistics of the NATS services (`$SRV`). With this limit, the scrape
 * still gets the nodes' metrics if one node delays those statistics.
 */
const SERVICES_MS = 2_500;

/** The feature for projects: the lab of a folder with a `jetlab.yaml`, switching to other projects, and cases. */
export const project: Feature = (services) => {
  const { project: file, workspace, router, lab, metrics, runner, options, ends } = services;
  const { root } = workspace.files;
  // Clear the list of files outside the project that the host may read, because that permission lasts only until the
  // host restarts.
  setAllowedFiles(root, []);
  linkDesign(root);
  let setUps = 0;
  const arrival = new Arrival(services, () => notify());
  if (file !== null && !workspace.setup.hasRun && workspace.setup.isKnown) prepare(file);

  /** Applies the project's lab settings (shape, server version, listeners, ports) to a lab that has never run. */
  function prepare(path: string): void {
    const read = tryRead(path);
    if (read instanceof JetlabError) return;
    const { nodes, shape, server, ports } = read.lab;
    const size = shape ?? nodes;
    if (size !== undefined) lab.shapes.use(size);
    if (server !== undefined) workspace.setup.write('versions', { ...DEFAULT_VERSIONS, all: server });
    // Enable the WebSocket and MQTT listeners now, to avoid a restart later. Extra WebSocket origins and the network
    // listener are left to the project's set-up, which first checks that the user has allowed them.
    const { websocket, mqtt } = listenersOf({ websocket: Boolean(read.lab.websocket), mqtt: read.lab.mqtt });
    if (websocket !== null || mqtt) workspace.setup.write('listeners', { ...NO_LISTENERS, websocket, mqtt });
    // Ignore the ports in jetlab.yaml if the project was unpacked from a case. The lab of the original project may be
    // running on those ports.
    if (ports !== undefined && arrival.state === null)
      services.stores.settings.update({ portBase: ports === 'auto' ? null : ports });
  }

  const value = new Cell<ProjectView | null>(null, { onWatched: (isWatched) => isWatched && notify() });

  function notify(): void {
    if (file === null) return;
    const design = linkDesign(root);
    runner.refresh();
    if (value.isWatched)
      value.set({
        ...viewOf(root, file),
        design,
        version: versionOf(setUpPaths(root, file)),
        setUps,
        arrival: arrival.state,
      });
  }

  runner.use(() => {
    const read = file === null ? null : tryRead(file);
    const jetlab = [process.execPath, options.entries.cli, '--workspace', root];
    return read === null || read instanceof JetlabError ? [] : programSpecs(read, jetlab);
  });
  function onDone(): void {
    setUps += 1;
    notify();
  }

  // Watch the project's files even without a window, because switching the git branch can change the design.
  if (file !== null) ends.defer(watchFolders(() => foldersOf(setUpPaths(root, file)), notify));
  metrics.alsoRead(async () => {
    const found = await router.hostFor('app').call('service.look', { withinMs: SERVICES_MS });
    return found.problem === null ? serviceSamples(found.services) : [];
  });
  router.onAnswered(({ name, answer }) => {
    if (name !== 'lab.reset' || !answer.ok) return;
    // After a reset, clear the record of the outside values (environment variables, secrets, files) that were sent to
    // the lab. Keep the record if a saved state exists, because restoring that state could bring the values back.
    router
      .hostFor('app')
      .watch('labState.list', null, ({ states }) => states.length === 0 && new OutsideValues(root).clear())();
  });
  router.add({
    ...serve(part, {
      'project.value': () => value,
      'project.known': () => knownProjects(root),
      'project.browse': ({ folder }) => browse(folder),
      'project.add': (wanted) => addProject(root, wanted),
      'project.open': async (wanted) => ({ url: await open(services, wanted) }),
    }),
    ...serveSetUp(services, { ready: () => arrival.over, onDone }),
    ...serveCases(services),
  });
};

/** @throws JetlabError `project-missing`, `not-allowed` */
async function open(
  { workspace, options, ends }: CoreServices,
  { workspace: other, path }: InputOf<'project.open'>,
): Promise<string> {
  if (!knownProjects(workspace.files.root).some((known) => known.workspace === other))
    throw projectError('project-missing', { folder: other });
  let run = runningHost(other);
  if (run === null) {
    const started = await startWebHost(other, { entries: options.entries, opensBrowser: false });
    // Stop the other project's host when this one stops, because it has no terminal in which the user could stop it.
    ends.defer(started.end);
    run = started.run;
  }
  if (run.servesPages) return pageUrl(run).replace('/#', () => `${path}#`);
  throw commandError('not-allowed', {
    reason: 'the desktop app has this project open',
    wayOut: 'Go to its window.',
  });
}

function tryRead(file: string): Project | JetlabError {
  try {
    return readProject(file);
  } catch (error) {
    return error instanceof JetlabError ? error : projectError('project-missing', { folder: dirname(file) });
  }
}

function viewOf(workspace: string, file: string): Omit<ProjectView, 'design' | 'version' | 'setUps' | 'arrival'> {
  const read = tryRead(file);
  if (!(read instanceof JetlabError))
    return { name: read.name, file, problems: [], remarks: remarksOn(read, projectGuard(workspace, read.folder)) };
  const whole = [{ line: 1, column: 1, text: read.message.replace(/\.$/, '') }];
  const problems = isJetlabError(read, 'project-file-invalid') ? read.details.problems : whole;
  return { name: basename(dirname(file)), file, problems, remarks: [] };
}
