import { labError } from '../lab/model/errors.ts';
import { membersOf, nodesOf, sitesOf } from '../lab/model/lab-shape.ts';
import type { NodeName } from '../lab/model/node.ts';
import { protocolsOf } from '../link/model/listeners.ts';
import { describeHolder, isPortFree } from '../ports/index.ts';
import { portBlock, portsOf } from '../ports/model/port-block.ts';
import { type ChangeRun } from './change-run.ts';
import { withNewMember } from './model/lab-members.ts';
import type { Survey } from './model/survey.ts';

const JOIN_MS = 60_000;
/** How long the meta leader may take to list a new node, before that node is restarted. It usually takes under 4 s. */
const STUCK_MS = 15_000;

/**
 * Starts the node that a change adds to the cluster, and resolves when the meta leader can place replicas on that node.
 */
export async function join(run: ChangeRun, node: NodeName): Promise<string> {
  const { cluster } = run.lab;
  if (!cluster.layout.nodes.includes(node)) {
    // Wait for a meta leader before the new node starts. Otherwise the new node and a wiped one could elect each other,
    // and form a meta group that knows no stream.
    await run.led();
    await addMember(run, node);
  }
  const { at } = cluster.node(node).state;
  if (at === 'paused') await cluster.resumeNode(node, run.options.by);
  if (at === 'stopped' || at === 'crashed') await cluster.startNode(node, run.options.by);

  const hasJoined = ({ meta, connected }: Survey): boolean =>
    connected.includes(node) && (meta.leader === node || meta.current.includes(node));
  const { meta, connected } = await run.watch(hasJoined, STUCK_MS);
  // On a busy machine, a new node of nats-server 2.10 sometimes has all its routes, but the meta leader never hears
  // from it. Restarting the node fixes this, but a new meta leader does not. The restart is safe, because the node has
  // no replicas yet.
  const isStuck = connected.includes(node) && meta.leader !== null && !meta.members.includes(node);
  if (isStuck) await cluster.restartNode(node, run.options.by);
  const survey = await run.watch(hasJoined, JOIN_MS - STUCK_MS);
  if (hasJoined(survey)) {
    await run.placingLeader();
    const restart = isStuck ? ` Jetlab restarted ${node}, because the meta leader did not hear from it.` : '';
    return `The meta group has ${survey.meta.members.join(', ')}.${restart}`;
  }
  throw run.failure(
    `${node} has not joined the meta group within ${JOIN_MS / 1_000} s`,
    `Read its log with \`jetlab logs ${node}\`. \`jetlab node remove ${node}\` takes it out again.`,
  );
}

/**
 * Opens the links of a new node and saves the node in the lab's list of members. This happens before its server starts
 * for the first time.
 */
async function addMember({ lab, plan: { change }, options }: ChangeRun, node: NodeName): Promise<void> {
  const { cluster } = lab;
  const before = membersOf(lab.shape());
  if (before === null) throw new Error('the members of this lab cannot change');
  const replacing = change.kind === 'replace' ? change.node : undefined;
  const members = withNewMember(before, replacing);

  const { block } = cluster.layout;
  const protocols = protocolsOf(cluster.listeners);
  const used = portsOf(block, protocols);
  for (const port of portsOf(portBlock(block.base, nodesOf(members), sitesOf(members)), protocols)) {
    if (used.includes(port) || (await isPortFree(port))) continue;
    throw labError('port-in-use', { port, holder: await describeHolder(port), node });
  }
  await lab.prepare?.(node, replacing);
  await cluster.useMembers(members, options.by);
  try {
    // Deletes any old data, because a lab that was resized or restored can have had a node of this name.
    await cluster.wipeNode(node);
    lab.keep(members);
  } catch (error) {
    await cluster.useMembers(before, options.by);
    throw error;
  }
}
