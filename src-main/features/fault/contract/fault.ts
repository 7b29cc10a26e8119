import { z } from 'zod';
import { LONGEST_BOUND_MS } from '#broker/cluster/fault/model/fault-bound.ts';
import { FaultRecipe, Injection, NodeAim } from '#broker/cluster/fault/model/fault.ts';
import { NodeName } from '#broker/cluster/lab/model/node.ts';
import { command, topic } from '#platform/protocol/contract.ts';

const nothing = z.null();

export const fault = {
  /** The active faults and the last 100 that ended, oldest first. */
  'fault.injections': topic({ past: 'recorded', remoteValue: [], params: z.null(), value: z.array(Injection) }),
  /** Injects a fault, and returns when it is active. `fault.injections` reports its proof later. */
  'fault.inject': command({
    effect: 'write',
    input: z.object({
      recipe: FaultRecipe,
      /** How long the fault lasts; 60 s by default. Ignored for faults that do not need to be cleared. */
      boundMs: z.number().int().min(1_000).max(LONGEST_BOUND_MS).optional(),
      /** Confirms a fault that deletes stored data: the names of the affected nodes, separated by spaces. */
      confirm: z.string().optional(),
      /** `touch` allows a storage fault on a second node, which can lose acked messages. */
      secondReplica: z.enum(['refuse', 'touch']).optional(),
    }),
    output: Injection,
  }),
  /** Resolves a role, such as the leader of a stream, to the node that has it now. */
  'fault.nodeOf': command({ effect: 'read', input: z.object({ aim: NodeAim }), output: z.object({ node: NodeName }) }),
  /** Clears the fault, and starts the nodes that it stopped. */
  'fault.clear': command({ effect: 'write', input: z.object({ id: z.string() }), output: Injection }),
  /** Clears every fault, from any state. Returns those that were active. */
  'fault.clearAll': command({ effect: 'write', input: nothing, output: z.array(Injection) }),
};
