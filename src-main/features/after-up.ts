import type { Cli } from '#cli/cli.ts';
import { startProjectPrograms } from '#features/project/cli/start-programs.ts';
import type { UpOptions } from './cluster/cli/up/up-options.ts';
import type { Host } from './contracts.ts';
import { checkProject } from './project/cli/check-project.ts';
import { hideOwnSecrets } from './project/cli/hide-own-secrets.ts';
import { renewServerSettings } from './project/cli/renew-server-settings.ts';
import { setUpProject } from './project/cli/set-up-project.ts';

/** The checks that features run before `jetlab up` starts a lab. If one throws, nothing is started. */
export const BEFORE_UP: readonly ((cli: Cli) => Promise<void>)[] = [checkProject];

/** The repairs that features try after a server has failed to start. If one returns `true`, `jetlab up` tries again. */
export const AFTER_FAILED_UP: readonly ((cli: Cli) => Promise<boolean>)[] = [renewServerSettings];

/** The hooks that features run when `jetlab up` has a ready lab. */
export const AFTER_UP: readonly ((cli: Cli, host: Host, options: UpOptions) => Promise<void>)[] = [
  setUpProject,
  startProjectPrograms,
];

/** The hooks that features run before a command exports stored data with its secrets masked. */
export const BEFORE_EXPORT: readonly ((cli: Cli, host: Host) => Promise<void>)[] = [hideOwnSecrets];
