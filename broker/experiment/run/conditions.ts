import { formatCount, formatCountOf } from '#basics/text/count.ts';
import type { NodeName, NodeState } from '#broker/cluster/lab/model/node.ts';
import type { ConsumerDetail } from '#broker/cluster/monitor/index.ts';
import type { ClientStatus } from '../client/protocol.ts';
import type { FaultRecord } from '../history/history.ts';
import type { Condition } from '../model/experiment-file.ts';

/**
 * A snapshot of everything that the conditions in an experiment's steps can test. Times are milliseconds since the
 * start of the run.
 */
export interface Facts {
  now: number;
  /** When the step began. */
  since: number;
  status: ClientStatus | null;
  publishers: readonly { name: string; rate: number }[];
  consumers: readonly { name: string; detail: ConsumerDetail | null }[];
  leader: NodeName | null;
  /** The stream's leader at the time when acks first flowed steadily for all publishers. */
  steadyLeader: NodeName | null;
  /** For how long all publishers have had acks without interruption. */
  steadyForMs: number;
  wholeness: { isWhole: boolean; evidence: string };
  faults: readonly FaultRecord[];
  /** Consumers for which the server reported a message that reached max_deliver. */
  gaveUp: ReadonlySet<string>;
  /** Finds the node that has the role; `null` if no node has it. */
  nodeOf(aim: Extract<Condition, { node: unknown }>['node']): NodeName | null;
  stateOf(node: NodeName): NodeState;
}

export interface Judged {
  holds: boolean;
  evidence: string;
}

/**
 * A publisher counts as silent after this long without an ack. With a shorter time, a publisher of a few messages per
 * second would count as silent by mistake.
 */
const SILENT_MS = 2_000;
export const STEADY_MS = 2_000;

/**
 * How long an assertion may wait for its condition. `publishing` needs the ack of a message that is sent after the step
 * began, so it may wait up to `SILENT_MS`. Any other condition must hold at once.
 */
export function assertionWaitMs(condition: Condition): number {
  const state = typeof condition === 'object' && 'publisher' in condition ? condition.is : condition;
  return state === 'publishing' ? SILENT_MS : 0;
}

/** Tests a condition against the facts. Returns whether the condition holds, and the evidence as text. */
export function judge(condition: Condition, facts: Facts): Judged {
  if (typeof condition === 'string') return judgeSimple(condition, facts);
  if ('publisher' in condition) {
    const index = facts.publishers.findIndex((publisher) => publisher.name === condition.publisher);
    return condition.is === 'publishing' ? isPublishing(facts, [index]) : isSilent(facts, [index]);
  }
  if ('node' in condition) return judgeNode(condition, facts);
  if ('leader' in condition) {
    const leads = facts.leader === condition.leader;
    return { holds: leads === (condition.is === 'leading'), evidence: formatLeads(facts) };
  }
  if ('fault' in condition) return judgeFault(condition, facts);
  return judgeConsumer(condition, facts);
}

function judgeSimple(condition: Extract<Condition, string>, facts: Facts): Judged {
  const everyone = facts.publishers.map((_, index) => index);
  const leads = formatLeads(facts);
  switch (condition) {
    case 'steady': {
      const seconds = (facts.steadyForMs / 1_000).toFixed(1);
      const holds = facts.steadyForMs >= STEADY_MS && facts.wholeness.isWhole;
      return { holds, evidence: `steady for ${seconds} s, ${facts.wholeness.evidence}` };
    }
    case 'publishing':
      return isPublishing(facts, everyone);
    case 'silent':
      return isSilent(facts, everyone);
    case 'leader':
      return { holds: facts.leader !== null, evidence: leads };
    case 'new-leader':
      return { holds: facts.leader !== null && facts.leader !== facts.steadyLeader, evidence: leads };
    case 'no-leader':
      return { holds: facts.leader === null, evidence: leads };
    case 'whole':
      return { holds: facts.wholeness.isWhole, evidence: facts.wholeness.evidence };
  }
}

function formatLeads({ leader }: Facts): string {
  return leader === null ? 'no leader' : `${leader} leads`;
}

function judgeFault(condition: Extract<Condition, { fault: string }>, { faults }: Facts): Judged {
  const fault = faults.find(({ id }) => id === condition.fault);
  if (!fault) return { holds: false, evidence: 'it was not injected' };
  const holds = condition.is === 'over' ? fault.endedAt !== null : fault.proof.state === 'proved';
  return { holds, evidence: fault.proof.evidence || 'no proof yet' };
}

function isPublishing(facts: Facts, indices: readonly number[]): Judged {
  // Only acks of messages that were sent after the step began count.
  const sentAt = (index: number): number => facts.status?.publishers[index]?.ackedSentAt ?? -1;
  const without = indices.filter((index) => sentAt(index) <= facts.since);
  const names = without.map((index) => facts.publishers[index]?.name);
  if (without.length > 0) return { holds: false, evidence: `no ack yet for ${names.join(', ')}` };
  return { holds: true, evidence: `acks after ${((facts.now - facts.since) / 1_000).toFixed(1)} s` };
}

function isSilent(facts: Facts, indices: readonly number[]): Judged {
  const quietMs = Math.min(...indices.map((index) => facts.now - (lastAckOf(facts, index) ?? 0)));
  return { holds: quietMs >= SILENT_MS, evidence: `last ack ${(quietMs / 1_000).toFixed(1)} s ago` };
}

function lastAckOf({ status }: Facts, index: number): number | null {
  return status?.publishers[index]?.lastAckAt ?? null;
}

function judgeNode(condition: Extract<Condition, { node: unknown }>, facts: Facts): Judged {
  const node = facts.nodeOf(condition.node);
  if (node === null) return { holds: false, evidence: 'no node has this role' };
  const { at } = facts.stateOf(node);
  const holds = condition.is === 'ready' ? at === 'ready' : at === 'stopped' || at === 'crashed';
  return { holds, evidence: `${node} is ${at}` };
}

function judgeConsumer(
  condition: Extract<Condition, { consumer: string }>,
  { consumers, status, since, gaveUp }: Facts,
): Judged {
  const index = consumers.findIndex((consumer) => consumer.name === condition.consumer);
  const figures = status?.consumers[index];
  if ('redeliveries' in condition) {
    const seen = figures?.redeliveries ?? 0;
    return { holds: seen >= condition.redeliveries, evidence: formatCountOf(seen, 'redelivery', 'redeliveries') };
  }
  switch (condition.is) {
    case 'gave-up':
      return gaveUp.has(condition.consumer)
        ? { holds: true, evidence: 'the server sent the advisory MAX_DELIVERIES' }
        : { holds: false, evidence: 'the server has not sent the advisory yet' };
    case 'consuming':
      return (figures?.lastDeliveryAt ?? -1) > since
        ? { holds: true, evidence: formatCountOf(figures?.deliveries ?? 0, 'delivery', 'deliveries') }
        : { holds: false, evidence: 'no delivery yet' };
    case 'idle': {
      const detail = consumers[index]?.detail;
      if (!detail) return { holds: false, evidence: 'its leader does not answer' };
      const { num_pending: pending, num_ack_pending: ackPending } = detail;
      return {
        holds: pending + ackPending === 0,
        evidence: `${formatCount(pending)} to deliver, ${formatCount(ackPending)} to ack`,
      };
    }
  }
}
