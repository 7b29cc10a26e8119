import type { Injection } from '#broker/cluster/fault/model/fault.ts';
import type { NodeName } from '#broker/cluster/lab/model/node.ts';

/** Builds an `Injection` like the one that the fault service reports when it has just begun to kill a node. */
export function madeKill(node: NodeName, more: Partial<Injection> = {}): Injection {
  return {
    id: `kill-${node}`,
    recipe: { kind: 'node.kill', aim: { by: 'node', node } },
    title: `${node} killed`,
    resolved: [node],
    nodes: [node],
    by: 'app',
    startedAt: Date.now(),
    boundMs: null,
    proof: { state: 'pending', evidence: '', at: null, tookMs: null },
    endedAt: null,
    endedBy: null,
    healed: null,
    undo: 'one-way',
    facts: {},
    ...more,
  };
}
