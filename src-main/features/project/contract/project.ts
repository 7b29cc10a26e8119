import { z } from 'zod';
import { command, topic } from '#platform/protocol/contract.ts';
import { KnownProject, ProjectView } from '../model/project.ts';

/** The contract for the workspace's project, as its `jetlab.yaml` describes it, and for switching to other projects. */
export const project = {
  /** The workspace's project; `null` if it has none. */
  'project.value': topic({ past: 'live', remoteValue: null, params: z.null(), value: ProjectView.nullable() }),
  /**
   * Lists the known projects, sorted by name. The first entry is the default lab, which has no project. Projects whose
   * folder is gone are left out.
   */
  'project.known': command({ effect: 'local', input: z.null(), output: z.array(KnownProject) }),
  /**
   * Starts Jetlab for a workspace of `project.known`, unless it is already running. With `how: 'here'`, returns an
   * address that a browser page can navigate to. With `how: 'window'`, opens a window and returns `null`.
   */
  'project.open': command({
    effect: 'local',
    input: z.object({
      workspace: z.string(),
      how: z.enum(['here', 'window']),
      /** The route of the screen to show in the opened workspace. */
      path: z.string().regex(/^\/[^\s#?]*$/),
    }),
    output: z.object({ url: z.string().nullable() }),
  }),
};
