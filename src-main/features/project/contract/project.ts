import { z } from 'zod';
import { command, topic } from '#platform/protocol/contract.ts';
import { KnownProject, ProjectView } from '../model/project.ts';

const Folder = z.string().min(1).max(4_096);

/** The contract for the workspace's project, as its `jetlab.yaml` describes it, and for switching to other projects. */
export const project = {
  /** The workspace's project; `null` if it has none. */
  'project.value': topic({ past: 'live', remoteValue: null, params: z.null(), value: ProjectView.nullable() }),
  /**
   * Lists the known projects, sorted by name. The first entry is the default lab, which has no project. Projects whose
   * folder is gone are left out.
   */
  'project.known': command({ effect: 'local', input: z.null(), output: z.array(KnownProject) }),
  /** The folders in a folder, for a browser, which has no dialog for that. `null` is the home folder. */
  'project.browse': command({
    effect: 'local',
    input: z.object({ folder: Folder.nullable() }),
    output: z.object({ folder: z.string(), parent: z.string().nullable(), folders: z.array(z.string()) }),
  }),
  /**
   * Returns the workspace of the project that a folder belongs to, which `project.known` then lists. `null` if there is
   * no such project, unless `creates` is set: that writes a `jetlab.yaml`, as `jetlab init` does.
   */
  'project.add': command({
    effect: 'local',
    input: z.object({ folder: Folder, creates: z.boolean() }),
    output: z.object({ workspace: z.string(), isCurrent: z.boolean() }).nullable(),
  }),
  /** Starts Jetlab for a workspace of `project.known`, unless it is running. Returns the address for a browser. */
  'project.open': command({
    effect: 'local',
    input: z.object({
      workspace: z.string(),
      /** The route of the screen to show in the opened workspace. */
      path: z.string().regex(/^\/[^\s#?]*$/),
    }),
    output: z.object({ url: z.string() }),
  }),
};
