import { setTimeout as delay } from 'node:timers/promises';
import type { NodeMonitor } from '../monitor/index.ts';
import { gatherEvidence, nextPollMs, type Evidence } from './readiness.ts';

interface ReadinessWatch {
  monitor: NodeMonitor;
  previousServerId: string | null;
  isClustered: boolean;
  /** Aborted when the process has exited, is paused or is stopping. This ends the watch. */
  signal: AbortSignal;
  /** Called with the result of each check. No call follows the result `ready`. */
  onEvidence(evidence: Evidence, waitedMs: number): void;
}

/** Checks a starting server until it is ready or the watch ends. Has no time limit of its own. */
export async function watchReadiness(options: ReadinessWatch): Promise<void> {
  const startedAt = performance.now();
  const waitedMs = () => performance.now() - startedAt;
  let ownServerId: string | null = null;
  while (!options.signal.aborted) {
    const evidence = await gatherEvidence({ ...options, ownServerId });
    if (options.signal.aborted) return;
    if (evidence.at !== 'silent') ownServerId = evidence.serverId;
    options.onEvidence(evidence, waitedMs());
    if (evidence.at === 'ready') return;
    await delay(nextPollMs(waitedMs()), undefined, { signal: options.signal }).catch(() => undefined);
  }
}
