import { natsError } from '#basics/errors/nats-errors.ts';
import type { Actor, NodeName } from '#broker/cluster/lab/model/node.ts';
import type { ConfigChange } from '#broker/index.ts';
import { untilApiAnswers } from './api-answers.ts';
import type { LabService } from './lab-service.ts';

interface Change {
  change: ConfigChange;
  /** The values that `change` replaces. */
  before: ConfigChange;
  by: Actor;
  acceptsLoss: boolean | undefined;
}

/**
 * Applies a change that the servers cannot reload. The ready nodes restart one by one, so that replicated streams stay
 * available.
 *
 * @param keep saves the change. It is called as soon as all nodes have it, also if a stream in memory is not restored
 * @throws JetlabError `invalid-config` if a node does not start with the change; all nodes then return to `before`.
 * Also like `LabMemory.across`
 */
export function restartInTurn(lab: LabService, change: Change, keep: () => void): Promise<void> {
  return lab.memory.across({ stops: 'in-turn', acceptsLoss: change.acceptsLoss }, async () => {
    await restartEach(lab, change);
    keep();
  });
}

async function restartEach(lab: LabService, { change, before, by }: Change): Promise<void> {
  const { cluster } = lab.run;
  await cluster.rewrite(change).catch(async (error: unknown) => {
    await cluster.rewrite(before);
    throw error;
  });
  const changed: NodeName[] = [];
  for (const node of lab.status.allNodes.filter((node) => lab.status.state(node).at === 'ready')) {
    // If clients are not blocked, they can have created a stream in memory since the first node restarted.
    const state = await lab.memory.across({ stops: { node }, acceptsLoss: true }, async () => {
      await cluster.restartNode(node, by).catch(() => undefined);
      return lab.status.whenSettled(node);
    });
    if (state.at === 'ready') {
      changed.push(node);
      continue;
    }
    await cluster.rewrite(before);
    // Use a restart and not a plain start, because Jetlab may already be starting the crashed node again.
    await cluster.restartNode(node, by);
    for (const item of changed) {
      await cluster.restartNode(item, by);
      await lab.status.whenSettled(item);
    }
    const reason = `${node} did not start${state.at === 'crashed' && state.fatal ? `: ${state.fatal}` : ''}`;
    const advice = 'The servers have their former configuration again.';
    throw natsError('invalid-config', { field: null, reason, advice });
  }
  // If every node has restarted, wait until the JetStream API answers. Jetlab's own connection may not have reconnected
  // yet when the last node is ready, for example in a lab with a single server.
  if (changed.length === lab.status.allNodes.length) await untilApiAnswers(lab.run.account, lab.run.over.signal);
}
