import { MonitorError, type NodeMonitor } from '../monitor/index.ts';

/** The stages that a starting server reaches, in order. */
export type Evidence =
  | { at: 'silent'; lastSeen: string }
  /** The new process answers, but its JetStream has not caught up yet. `reason` is the server's own explanation. */
  | { at: 'answers'; serverId: string; metaLeader: string | null; reason: string }
  /** The server is healthy and, if it is in a cluster, knows a meta leader. */
  | { at: 'ready'; serverId: string; metaLeader: string | null };

interface EvidenceOptions {
  monitor: NodeMonitor;
  /**
   * The server id of the node's previous process. An answer with this id does not count as an answer of the new
   * process.
   */
  previousServerId: string | null;
  /** Server id of this process; `null` until it has answered. */
  ownServerId: string | null;
  /** True if the server is part of a cluster, and so must know a meta leader to be ready. */
  isClustered: boolean;
}

/** The same text as in the server's own /healthz. */
const NO_META_LEADER = 'JetStream has not established contact with a meta leader';

/**
 * Checks once which stage a starting server has reached. Rejects only if something other than a NATS monitoring
 * endpoint responds on the monitor port. Makes few requests, because it is called often during a start. /healthz is
 * requested last, because an unhealthy server logs a warning for each such request.
 */
export async function gatherEvidence(options: EvidenceOptions): Promise<Evidence> {
  let serverId = options.ownServerId;
  if (serverId === null) {
    const varz = await answerOf(options.monitor.varz());
    if (varz instanceof MonitorError) return { at: 'silent', lastSeen: varz.message };
    if (varz.server_name !== options.monitor.node) {
      return { at: 'silent', lastSeen: `another server answers on this port, "${varz.server_name}"` };
    }
    if (varz.server_id === options.previousServerId) {
      return { at: 'silent', lastSeen: 'the old server process still answers' };
    }
    serverId = varz.server_id;
  }

  let metaLeader: string | null = null;
  const waiting = (reason: string): Evidence => ({ at: 'answers', serverId, metaLeader, reason });
  if (options.isClustered) {
    const jsz = await answerOf(options.monitor.jsz('summary'));
    if (jsz instanceof MonitorError) return waiting(jsz.message);
    metaLeader = jsz.meta_cluster?.leader || null;
    if (metaLeader === null) return waiting(NO_META_LEADER);
  }
  const health = await answerOf(options.monitor.healthz());
  if (health instanceof MonitorError) return waiting(health.message);
  return health.ok ? { at: 'ready', serverId, metaLeader } : waiting(health.reason);
}

/** Milliseconds until the next check: short at first, longer when the start is slow. */
export function nextPollMs(waitedMs: number): number {
  if (waitedMs < 3_000) return 25;
  return waitedMs < 20_000 ? 100 : 500;
}

async function answerOf<T>(answer: Promise<T>): Promise<T | MonitorError> {
  return answer.catch((error: unknown) => {
    if (error instanceof MonitorError) return error;
    throw error;
  });
}
