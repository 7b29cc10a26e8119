import { randomBytes } from 'node:crypto';
import { existsSync } from 'node:fs';
import { basename, join } from 'node:path';
import { keptAccess, OPEN_ACCESS, shownAccess } from '#broker/cluster/access/model/lab-access.ts';
import { namedHosts } from '#broker/cluster/config/loopback.ts';
import { DEFAULT_SIZE, LabSize } from '#broker/cluster/lab/model/lab-shape.ts';
import { NO_LIMITS, requireLimits } from '#broker/cluster/limits/model/limit-text.ts';
import type { ProjectSettings } from '#broker/embed/project-protocol.ts';
import { checkAccess } from '#features/access/model/check-access.ts';
import { withValues } from '#features/limits/model/change.ts';
import { isLoopback } from '#features/monitor/model/listeners.ts';
import { projectError } from '../../model/errors.ts';
import { listenersOf } from '../../model/lab-listeners.ts';
import { declaredItems } from '../../model/logins.ts';
import { sourceOf } from '../../model/set-up.ts';
import { readText } from '../read-file.ts';
import { readProject, type Project } from '../read-project.ts';

/** Reads the project of a folder, or a project file. Unlike a command, it does not search the folders above. */
export function projectIn(path: string): Project {
  const file = basename(path) === 'jetlab.yaml' ? path : join(path, 'jetlab.yaml');
  if (!existsSync(file)) throw projectError('test-project-missing', { file });
  return readProject(file);
}

/**
 * Converts a project to the settings of a test cluster's servers.
 *
 * @param wantedNodes the number of nodes that the test asks for; `null` for the project's
 * @throws JetlabError `test-project-refused`
 */
export function settingsOf(project: Project, wantedNodes: number | null): ProjectSettings {
  const { nodes, shape, server, ports, config, websocket, limits = {}, ...others } = project.lab;
  const notes: string[] = [];
  const leaveOut = (path: PropertyKey[], what: string): void =>
    void notes.push(`${sourceOf(project.sourceOf(...path))}: a test cluster leaves out ${what}.`);

  if (shape !== undefined && wantedNodes === null) {
    throw projectError('test-project-refused', {
      source: sourceOf(project.sourceOf('lab', 'shape')),
      reason: 'a test cluster has no regions or edges',
      remedy: 'Give the option `nodes` to run the project on one cluster.',
    });
  }
  if (shape !== undefined) leaveOut(['lab', 'shape'], 'lab.shape');
  if (typeof ports === 'number') leaveOut(['lab', 'ports'], 'lab.ports. It has ports of its own');
  // Report all remaining settings as left out, so that a future setting of jetlab.yaml is never dropped silently.
  for (const [field, value] of Object.entries<unknown>(others))
    if (value !== undefined && value !== false) leaveOut(['lab', field], `lab.${field}`);

  const { account, access } = loginsOf(project, leaveOut);
  return {
    nodes: LabSize.parse(wantedNodes ?? nodes ?? DEFAULT_SIZE),
    version: server === undefined || server === 'default' ? null : server,
    config: config === undefined ? null : configOf(project, config),
    websocket: listenersOf({ websocket }).websocket,
    account,
    access: { ...access, limits: withValues(NO_LIMITS, requireLimits(limits), { from: 'project' }) },
    notes,
  };
}

function configOf({ folder }: Project, file: string): ProjectSettings['config'] {
  const text = readText(join(folder, file));
  const host = namedHosts(text).find((named) => !isLoopback(named));
  if (host === undefined) return { file, text };
  throw projectError('test-project-refused', {
    source: file,
    reason: `a listener has the host ${host}, and a project cannot open a test cluster to the network`,
    remedy: 'Leave out the host, and the listener uses 127.0.0.1.',
  });
}

function loginsOf(
  project: Project,
  leaveOut: (path: PropertyKey[], what: string) => void,
): Pick<ProjectSettings, 'account' | 'access'> {
  const { mode = 'open', encryption = 'none' } = project.logins ?? {};
  if (mode !== 'open') leaveOut(['logins', 'mode'], `the login mode ${mode}. It also lets in clients without a login`);
  if (encryption !== 'none') leaveOut(['logins', 'encryption'], 'the encryption');
  let access = shownAccess({ mappings: [], roles: [] }, OPEN_ACCESS);
  for (const { kind, name, values, path, putInto } of declaredItems(project.logins)) {
    if (values['login'] === 'nkey') {
      leaveOut(['logins', ...path], `the ${kind} ${name}, who logs in with an NKey`);
      continue;
    }
    access = putInto(access);
    const problem = checkAccess(access);
    if (problem === null) continue;
    throw projectError('test-project-refused', {
      source: sourceOf(project.sourceOf('logins', ...path)),
      reason: `${problem.field}: ${problem.reason}`,
      remedy: 'Correct the file.',
    });
  }
  return keptAccess(access, { ...OPEN_ACCESS, root: randomBytes(32).toString('base64url') });
}
