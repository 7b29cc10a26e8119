import { isJetlabError } from '#basics/errors/errors.ts';
import { membersOf } from '../lab/model/lab-shape.ts';
import type { NodeName } from '../lab/model/node.ts';
import { peerIdOf } from '../lab/peer-id.ts';
import { isUnanswered, type ChangeRun } from './change-run.ts';
import { withLeaving, withoutMember, type LabMembers } from './model/lab-members.ts';
import { removeServer, stepDownMeta } from './model/requests.ts';
import type { Survey } from './model/survey.ts';

/** How long to wait for the effect of a request before it is sent again. */
const EFFECT_MS = 3_000;
const TRIES = 5;
/**
 * The error codes after which the request to remove a node is retried: the server is not a member (10044), and another
 * change of the members is in progress (10202).
 */
const TRANSIENT_CODES = new Set([10044, 10202]);

/**
 * Makes sure that a node that is paused, cut off or crashed stays down: kills its process, or cancels its pending
 * restart.
 */
export async function fence({ lab: { cluster }, options: { by } }: ChangeRun, node: NodeName): Promise<string> {
  const { state } = cluster.node(node);
  if ('pid' in state) await cluster.killNode(node, by);
  else if (state.at === 'crashed') await cluster.stopNode(node, by);
  return `${node} has no process.`;
}

/** Keeps the servers from placing new streams on `node`, and waits until the meta leader knows of it. */
export async function exclude(run: ChangeRun, node: NodeName): Promise<string> {
  await run.lab.cluster.excludeFromPlacement(node, true).catch((error: unknown) => {
    const reason = error instanceof Error ? error.message : String(error);
    throw run.failure(
      `${node} did not reload its configuration (${reason})`,
      `${node} was not removed. Use \`jetlab restart ${node}\`, and do it again.`,
    );
  });
  await run.placingLeader();
  return `${node} has reloaded its configuration.`;
}

/** Lets the servers place streams on `node` again, if a change has excluded it and then failed to remove it. */
export async function includeAgain({ lab, operation }: ChangeRun, node: NodeName): Promise<void> {
  const { cluster } = lab;
  const wasExcluded = operation.steps.some(({ kind, startedAt }) => kind === 'exclude' && startedAt !== null);
  if (!wasExcluded || !cluster.layout.nodes.includes(node)) return;
  // Skip a node whose removal has begun, because the servers may have removed it already. A reload would then turn its
  // JetStream on again, without its data.
  if (membersOf(lab.shape())?.leaving === node) return;
  // Ignore a failed reload: a node that is down cannot reload, but it starts without the `!jetstream` tag.
  await cluster.excludeFromPlacement(node, false).catch(() => undefined);
}

/** Moves the meta leadership from `node` to another node. Returns `null` if `node` is not the meta leader. */
export async function handOver(run: ChangeRun, node: NodeName): Promise<string | null> {
  let { leader } = (await run.led()).meta;
  if (leader !== node) return null;
  for (let tries = 0; leader === node && tries < TRIES; tries += 1) {
    await run.askMetaLeader(stepDownMeta().request);
    await run.watch(({ meta }) => meta.leader !== null && meta.leader !== node, EFFECT_MS);
    ({ leader } = (await run.led()).meta);
  }
  return `${leader} leads the meta group.`;
}

/**
 * Removes a node from the meta group, and reads the group's members to confirm it, because the meta leader may remove
 * the node without responding.
 */
export async function takeOut(run: ChangeRun, node: NodeName): Promise<string> {
  const { lab } = run;
  const isOut = ({ meta }: Survey): boolean => meta.leader !== null && !meta.members.includes(node);
  const { request } = removeServer(node);
  // Adds the node's peer id to the request, because a meta leader that has restarted since the node went down no longer
  // knows the node's name.
  const byId = { ...request, body: { ...request.body, peer_id: peerIdOf(node) } };
  await run.placingLeader();
  let survey: Survey = await run.led();
  lab.keep(withLeaving(membersNow(run), node));
  for (let tries = 0; !isOut(survey); tries += 1) {
    if (tries === TRIES) {
      const wayOut = `Use \`jetlab node remove ${node}\` again. The next start of the lab finishes the removal too.`;
      throw run.failure(`the meta group still has ${node}`, wayOut);
    }
    await run.send(byId, (await run.led()).meta.leader).catch((error: unknown) => {
      if (
        isUnanswered(error) ||
        (isJetlabError(error) && TRANSIENT_CODES.has(Number(Reflect.get(error.details, 'serverCode'))))
      )
        return;
      if (tries === 0) lab.keep(withLeaving(membersNow(run), null));
      throw error;
    });
    survey = await run.watch(isOut, EFFECT_MS);
  }
  return `The meta group has ${survey.meta.members.join(', ')}.`;
}

/** Stops a node that the servers have removed, deletes its data, and gives its client ports to another node. */
export async function retire(run: ChangeRun, node: NodeName): Promise<string> {
  const { lab, options } = run;
  const { cluster } = lab;
  const port = cluster.layout.block.nodes[node]?.client ?? 0;
  const ready = cluster.layout.nodes.filter((name) => cluster.node(name).state.at === 'ready');
  const members = withLeaving(withoutMember(membersNow(run), node, ready), null);
  await cluster.useMembers(members, options.by);
  lab.keep(members);
  const [heir] = Object.entries(cluster.layout.block.nodes).flatMap(([name, { client, inherited = [] }]) =>
    [client, ...inherited].includes(port) ? [name] : [],
  );
  return `Its data is deleted.${heir === undefined ? '' : ` Port ${port} now leads to ${heir}.`}`;
}

function membersNow({ lab }: ChangeRun): LabMembers {
  const members = membersOf(lab.shape());
  if (members === null) throw new Error('the members of this lab cannot change');
  return members;
}
