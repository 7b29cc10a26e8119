import { z } from 'zod';
import { Injection } from '#broker/cluster/fault/model/fault.ts';
import { NodeName } from '#broker/cluster/lab/model/node.ts';

/** Poison messages that Jetlab must delete. */
export const POISON_MESSAGES_KEY = {
  name: 'poison-messages',
  schema: z.array(z.object({ stream: z.string(), sequence: z.number().int(), mark: z.string() })),
};

/**
 * `injections` are the active and recent faults. `touched` are the nodes whose stored data a fault has changed, and
 * that have not recovered since.
 */
export const FAULTS_KEY = {
  name: 'faults',
  schema: z.object({ injections: z.array(Injection), touched: z.array(NodeName) }),
};
