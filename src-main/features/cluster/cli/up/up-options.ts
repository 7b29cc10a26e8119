import type { Host } from '#features/contracts.ts';

/**
 * The options of `jetlab up`. The workspace remembers the ports and the kind of storage, so leaving out such an option
 * keeps the earlier choice.
 */
export interface UpOptions {
  detach?: boolean;
  /** The first port of the lab. `null` selects the setting Automatic. */
  portBase?: number | null;
  ephemeral?: boolean;
  persistent?: boolean;
  /** In a project, also updates or deletes the lab's assets that differ from the project's files. */
  apply?: boolean;
  /** The names that the user has given to confirm changes that cannot be undone. */
  confirm?: string[];
  /** In a project, also starts its programs. Only `jetlab up` itself sets it. */
  programs?: boolean;
  /** A lab for tests, with a workspace and ports of its own. */
  temporary?: boolean;
  /** Speeds up elections. Only for a temporary lab: in other labs, users want to see how long an election takes. */
  quickElections?: boolean;
}

/** Saves the options as settings for the next start of the lab. */
export async function applyOptions(host: Host, options: UpOptions): Promise<void> {
  if (options.portBase !== undefined) await host.call('settings.update', { portBase: options.portBase });
  if (options.ephemeral) await host.call('lab.setPersistence', { persistence: 'ephemeral' });
  if (options.persistent) await host.call('lab.setPersistence', { persistence: 'persistent' });
}
