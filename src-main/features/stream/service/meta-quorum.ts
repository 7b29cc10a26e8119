import { setTimeout as delay } from 'node:timers/promises';
import type { RaftGroup } from '#broker/cluster/raft/model/raft.ts';
import type { Target } from '#features/target/service/target.ts';
import { streamError } from '../model/errors.ts';

/** How long to wait for missing routes. A busy node can report its routes late, but a real partition lasts longer. */
const ROUTES_LATE_MS = 4_000;

/**
 * Returns the state of the meta group, so that the caller can refuse a change at once if there is no quorum. If enough
 * nodes are running and only their routes are missing, first waits up to `ROUTES_LATE_MS` for the routes.
 */
export async function settledMeta({ status, runOrNull }: Target): Promise<RaftGroup | null> {
  const until = performance.now() + ROUTES_LATE_MS;
  for (;;) {
    const meta = status.group('meta');
    const running = status.nodes.filter((node) => ['joining', 'ready'].includes(status.state(node).at));
    const isLate = meta !== null && !meta.quorum.held && running.length >= meta.quorum.needed;
    if (!isLate || performance.now() > until) return meta;
    runOrNull?.pollNow();
    await delay(200);
  }
}

/**
 * Refuses at once if the meta group has no quorum. The servers would not answer for many seconds.
 *
 * @param meta the known state of the meta group; `null` (unknown, or a single server) refuses nothing
 * @throws JetlabError `no-quorum`
 */
export function requireMetaQuorum(meta: RaftGroup | null): void {
  if (meta === null || meta.quorum.held) return;
  throw streamError('no-quorum', {
    group: meta.label,
    online: meta.quorum.online,
    needed: meta.quorum.needed,
  });
}
