import { setTimeout as delay } from 'node:timers/promises';
import { NO_GUESTS } from '#broker/cluster/access/model/guests.ts';
import type { LabService } from '#features/cluster/service/lab-service.ts';
import { reloadConfig } from '#features/cluster/service/reload-config.ts';

/** How many times to try the configuration reload. A server that has just restarted does not respond at once. */
const TRIES = 10;
const PAUSE_MS = 1_000;

/**
 * Removes the experiment's temporary users from the running servers. A server that starts later has only the lab's
 * logins anyway.
 *
 * @throws JetlabError if a server refuses the new configuration
 */
export async function removeGuests(lab: LabService): Promise<void> {
  for (let tries = 1; ; tries += 1) {
    const run = lab.runOrNull;
    // A stopping lab drops the temporary users by itself.
    if (run === null || lab.status.intent !== 'running' || run.cluster.guests === NO_GUESTS) return;
    try {
      await reloadConfig(lab, { guests: NO_GUESTS });
    } catch (error) {
      if (tries === TRIES) throw error;
      await delay(PAUSE_MS);
    }
  }
}
