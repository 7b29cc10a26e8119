import { isJetlabError } from '#basics/errors/errors.ts';
import type { FaultRecipe } from '#broker/cluster/fault/model/fault.ts';
import type { ValueOf } from '#features/contracts.ts';
import { teachingError } from '../../../model/errors.ts';
import { nodeMeant } from '../../../model/lesson/read-facts.ts';
import { callOther } from '../other-features.ts';
import type { LessonContext, Performers } from './context.ts';
import { stopLoad } from './on-messages.ts';

const READY_MS = 60_000;
const FAULT_BOUND_MS = 180_000;
const ROLLING_MS = 120_000;
const EXPERIMENT_MS = 150_000;

/** Everything that a lesson can do to nodes and links. */
export const onNodes = {
  'node.kill': ({ node }, context) => nodeCommand('node.kill', node, context),
  'node.stop': ({ node }, context) => nodeCommand('node.stop', node, context),
  'node.start': ({ node }, context) => nodeCommand('node.start', node, context),
  'node.pause': ({ node }, context) => nodeCommand('node.pause', node, context),
  'node.resume': ({ node }, context) => nodeCommand('node.resume', node, context),
  'node.restart': async ({ node, version }, context) => {
    if (version === undefined) return nodeCommand('node.restart', node, context);
    const aim = { by: 'node' as const, node: required(node, context) };
    await inject({ kind: 'node.restart', aim, version }, context);
  },
  'node.wipe': async ({ node: ref }, context) => {
    const node = required(ref, context);
    const preview = await context.host.call('node.previewWipe', { node });
    const only = preview.streams.find(
      ({ name, keptBy }) => keptBy.length === 0 && !context.owns.streams.includes(name),
    );
    if (only) {
      const reason = `${node} has the only copy of ${only.name}, which does not belong to the lesson`;
      throw teachingError('lesson-action', { action: `Wipe ${node}`, reason });
    }
    await context.host.call('node.wipe', { node, confirm: node });
  },
  'nodes.start': (_, context) => startNodes(context),
  'leader.stepDown': async ({ group, to }, context) => {
    const preferred = to === undefined ? null : required(to, context);
    const id = group === 'meta' ? 'meta' : group.includes('/') ? `consumer/${group}` : `stream/${group}`;
    if (
      preferred !== null &&
      preferred === nodeMeant(group === 'meta' ? 'meta leader' : `leader of ${group}`, context.facts())
    )
      return;
    await context.host.call('raft.stepDown', { group: id, ...(preferred === null ? {} : { preferred }) });
  },
  isolate: async ({ node: ref, clients }, context) => {
    const node = required(ref, context);
    const aim = { by: 'node' as const, node };
    await inject({ kind: 'split', groups: [[aim]], how: 'cut' }, context);
    if (clients) await inject({ kind: 'link.cut', link: { client: aim } }, context);
  },
  delay: async ({ node, ms }, context) => {
    const around = { by: 'node' as const, node: required(node, context) };
    await inject({ kind: 'link.latency', link: { around }, direction: 'both', ms, jitterMs: 0, seed: 1 }, context);
  },
  'rolling-restart': async ({ version }, context) => {
    const since = Date.now();
    await inject({ kind: 'cluster.rolling-restart', version }, context);
    const isOver = (): boolean =>
      context
        .facts()
        .injections.some(
          (injection) =>
            injection.recipe.kind === 'cluster.rolling-restart' &&
            injection.startedAt >= since - 1_000 &&
            injection.endedAt !== null,
        );
    await context.waiter.until('The end of the rolling restart', isOver, ROLLING_MS);
  },
  'site.cut': ({ site }, context) => inject({ kind: 'link.cut', link: { site } }, context),
  'faults.clear': async (_, { host }) => {
    await host.call('fault.clearAll', null);
  },
  'experiment.run': async ({ experiment }, context) => {
    const { host, waiter } = context;
    const { text } = await callOther(host, 'experiment.read', { file: `${experiment}.yaml`, from: 'catalogue' });
    const { runId } = await callOther(host, 'experiment.start', { text });
    const isOver = (): boolean => {
      const status = context.facts().experiment;
      return status.at === 'run' && status.run.runId === runId && status.run.at === 'ended';
    };
    await waiter.until(`The verdict of ${experiment}`, isOver, EXPERIMENT_MS);
  },
} satisfies Partial<Performers>;

/** Whether the lab waits for a meta leader. A single server has no meta group, and is ready without one. */
export function lacksMetaLeader(lab: ValueOf<'lab.snapshot'>): boolean {
  return lab.meta.leader === null && lab.phase !== 'ready';
}

/** Starts stopped nodes, resumes paused ones, and waits until every node is ready. */
export async function startNodes(context: LessonContext): Promise<void> {
  const { waiter, facts } = context;
  await waiter.retry(async () => {
    const { lab } = facts();
    const nodes = lab?.nodes ?? [];
    // Check the states again in each round, because a node that is still stopping can be started only after it has
    // stopped.
    for (const { name, state } of nodes) {
      if (state.at === 'paused') await unlessChanged(context.host.call('node.resume', { node: name }));
      if (state.at === 'stopped' || state.at === 'crashed') {
        await unlessChanged(context.host.call('node.start', { node: name }));
      }
    }
    const waiting = nodes
      .filter(({ state }) => state.at !== 'ready')
      .map(({ name, state }) => `${name} is ${state.at}`);
    if (nodes.length === 0) waiting.push('the lab is not running');
    if (lab && lacksMetaLeader(lab)) waiting.push('there is no meta leader');
    if (waiting.length > 0) {
      throw teachingError('lesson-action', { action: 'Start the nodes', reason: waiting.join(', ') });
    }
  }, READY_MS);
}

/** Removes everything that a lesson did to the cluster: load, faults, stopped nodes. */
export async function healCluster(context: LessonContext): Promise<void> {
  await stopExperiment(context);
  await stopLoad(context);
  await context.host.call('sample.kill', {});
  await context.host.call('fault.clearAll', null);
  await startNodes(context);
  await context.host.call('lab.giveVersionsBack', null);
}

async function stopExperiment({ host, waiter, facts }: LessonContext): Promise<void> {
  const isOver = (): boolean => {
    const status = facts().experiment;
    return status.at === 'idle' || status.run.at === 'ended';
  };
  if (isOver()) return;
  await callOther(host, 'experiment.stop', null);
  await waiter.until('The end of the experiment', isOver, EXPERIMENT_MS);
}

/**
 * Awaits a command for a node. Ignores `node-wrong-state`, which means that the node's state has changed in the
 * meantime.
 */
async function unlessChanged(command: Promise<null>): Promise<void> {
  try {
    await command;
  } catch (error) {
    if (!isJetlabError(error, 'node-wrong-state')) throw error;
  }
}

async function nodeCommand(
  name: 'node.kill' | 'node.stop' | 'node.start' | 'node.pause' | 'node.resume' | 'node.restart',
  ref: string,
  context: LessonContext,
): Promise<void> {
  await context.host.call(name, { node: required(ref, context) });
}

/** The node that a reference means now. @throws JetlabError `lesson-action` */
export function required(ref: string, { facts }: LessonContext): string {
  const node = nodeMeant(ref, facts());
  if (node === null) throw teachingError('lesson-action', { action: ref, reason: 'no node has this role now' });
  return node;
}

async function inject(recipe: FaultRecipe, { host }: LessonContext): Promise<void> {
  const isLasting = recipe.kind !== 'cluster.rolling-restart' && recipe.kind !== 'node.restart';
  await host.call('fault.inject', { recipe, ...(isLasting ? { boundMs: FAULT_BOUND_MS } : {}) });
}
