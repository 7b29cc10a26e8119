import type { LabShape } from '#broker/cluster/lab/model/lab-shape.ts';
import type { Listeners } from '#broker/cluster/link/model/listeners.ts';
import type { Host } from '#features/contracts.ts';
import type { SetUpAccess } from '../outside/set-up-access.ts';
import type { Project } from '../read-project.ts';
import type { Secrets } from '../request/secrets.ts';
import type { SetUpProgress } from './progress.ts';
import type { SetUpRecord } from './record.ts';
import type { SetUpRun } from './set-up-run.ts';

/** How long to wait for the streams to have leaders: longer than two elections. */
export const LEADERS_WAIT = { timeoutMs: 20_000, everyMs: 100 };

/** The settings of the lab that a project can describe. */
export interface LabSettings {
  shape: LabShape;
  /** The version of nats-server that is chosen for all nodes. */
  server: string;
  /** The lines that the user has added to the configuration file of every server. */
  config: string;
  listeners: Listeners;
}

/** The services and state that all steps of a set-up share. */
export interface SetUpContext {
  host: Host;
  project: Project;
  run: SetUpRun;
  settings(): LabSettings;
  /** The streams that the lab had when the set-up began, also those without a leader. */
  streams: ReadonlySet<string>;
  secrets: Secrets;
  access: SetUpAccess;
  progress: SetUpProgress;
  record: SetUpRecord;
}
