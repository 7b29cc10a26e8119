import type { ClusterTimings } from '#broker/index.ts';
import type { AppLog } from '#platform/workspace/app-log.ts';
import type { Workspace } from '#platform/workspace/workspace.ts';
import type { LabListener } from './lab-listener.ts';

export interface LabServiceOptions {
  workspace: Workspace;
  log: AppLog;
  entry: string;
  cacheDir: string;
  bundledDir?: string | undefined;
  env: Record<string, string | undefined>;
  /** Returns the first port that the user chose; `null` for Automatic. */
  fixedPort: () => number | null;
  /** The first port to try if the port setting is Automatic. */
  firstPort?: number | undefined;
  timings?: Partial<ClusterTimings> | undefined;
  /**
   * `quick`: while the lab runs, a group that loses its leader gets a new one at once. For tests that are not about
   * elections.
   */
  elections?: 'quick' | undefined;
  listener?: LabListener;
}
