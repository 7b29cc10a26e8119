import { notChecked } from '#basics/check/check-result.ts';
import { changeFacts } from '#features/diagnosis/model/background.ts';
import type { Verdict } from '#features/diagnosis/model/finding.ts';
import { RECENT_MS } from '#features/diagnosis/service/changes/recent-changes.ts';
import type { Past } from '#features/diagnosis/service/past.ts';
import { optional } from '#features/diagnosis/service/servers.ts';
import type { Target } from '#features/target/service/target.ts';
import type { ClusterSnapshot } from '../model/cluster-snapshot.ts';
import { diagnoseServer } from './diagnose-server.ts';

const CHANGE = /^(?:node\.(?:crashed|kill|lame-duck|pause|restart|resume|start|stop|wipe)|fault\..+)$/;

/** The figures of a node of the lab, what was done to it lately, and the results of the health checks about it. */
export async function nodeFacts(
  snapshot: ClusterSnapshot,
  { target, past }: { target: Target; past: Past },
  node: string,
): Promise<Pick<Verdict, 'facts' | 'checks'>> {
  const now = Date.now();
  const changes = (await past.events({ from: now - RECENT_MS, to: now }))
    .filter((event) => event.node === node && CHANGE.test(event.kind))
    .map(({ at, kind, title }) => ({
      at,
      text: `${title}.`,
      kind: 'other' as const,
      ...(kind.endsWith('.wipe') && { isStorageLoss: true as const }),
    }))
    .toSorted((a, b) => b.at - a.at);
  // Ask again, because the lab polls /varz only now and then.
  const monitor = target.status.state(node).at === 'ready' ? target.run.monitorOf(node) : null;
  const varz = monitor && (await optional(monitor.varz(), null));
  const nodes = snapshot.nodes.map((one) => (one.name === node ? { ...one, varz } : one));
  const unseen = notChecked('Its health, load and limits', monitor ? 'it did not answer' : 'it is not ready');
  const facts = varz ? diagnoseServer({ ...snapshot, nodes }, node).facts : [];
  // The findings are those of the last poll, so the checks must be too.
  const checks = varz ? diagnoseServer(snapshot, node).checks : [{ code: 'node.unseen', ...unseen }];
  return { facts: [...facts, ...changeFacts(changes, now)], checks };
}
