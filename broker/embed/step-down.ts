import { natsError } from '#basics/errors/nats-errors.ts';
import { pollUntil } from '#basics/node/wait/index.ts';
import { jetStreamOn } from '#broker/cluster/jetstream/ask-once.ts';
import type { NodeName } from '#broker/cluster/lab/model/node.ts';
import type { RaftGroup } from '#broker/cluster/raft/model/raft.ts';

const ELECTION_MS = 10_000;

/**
 * Asks the leader of a stream or consumer to step down, and returns the old leader (`from`) and the new one (`to`).
 * `to` is `null` if no other node was elected.
 */
export async function stepDown(
  group: RaftGroup,
  options: { portOf(node: NodeName): number; groups(): Promise<RaftGroup[]> },
): Promise<{ from: NodeName; to: NodeName | null }> {
  const from = group.leader;
  if (from === null) throw natsError('no-leader', { asset: group.label });
  if (group.members.length < 2) {
    throw natsError('stepdown-impossible', { group: group.label, reason: 'it has only one replica' });
  }
  const api = jetStreamOn(options.portOf(from));
  const context = { request: `the stepdown of ${group.label}`, group: group.label };
  const stream = group.stream ?? '';
  await (group.consumer === null
    ? api.streamStepDown(stream, context)
    : api.consumerStepDown(stream, group.consumer, context));
  const leader = async () => (await options.groups()).find(({ id }) => id === group.id)?.leader ?? null;
  const to = await pollUntil(leader, (node) => node !== null && node !== from, { timeoutMs: ELECTION_MS, everyMs: 50 });
  if (to !== null && to !== from) return { from, to };
  return { from, to: null };
}
