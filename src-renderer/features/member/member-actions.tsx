import { formatChange } from '#broker/cluster/member/model/format.ts';
import type { MemberChange } from '#broker/cluster/member/model/member-change.ts';
import { defineAction, offer, type Action, type Offer } from '#renderer/actions/index.ts';
import { openDialog } from '#renderer/state/dialogs.ts';
import { nodeOf, type World } from '#renderer/state/world.ts';
import { lazyPart } from '#renderer/ui/lazy-part.tsx';
import { changeCommand } from './change-command.ts';
import { CHANGE_ICONS } from './change-icons.ts';
import type { SpareActions } from './PlanPreview.tsx';
import { inspectChange } from './show-change.ts';

const ChangeDialog = lazyPart(async () => (await import('./ChangeDialog.tsx')).ChangeDialog);
const MoveDialog = lazyPart(async () => (await import('./MoveDialog.tsx')).MoveDialog);

/**
 * Returns `true` if the user can request a change of cluster members now, or else the reason why not. The host may
 * still refuse a specific change; the preview of that change then says why.
 */
function canChange(world: World): true | string {
  const phase = world.lab?.phase;
  if (phase !== 'ready' && phase !== 'degraded' && phase !== 'no-quorum') return 'The cluster is not running.';
  const operation = world.topic('member.operation');
  return operation?.state !== 'running' || `“${formatChange(operation.plan.change)}” is still running.`;
}

/** Defines an action that opens the preview dialog for a change of cluster members. */
function changeAction<C>(
  kind: MemberChange['kind'],
  changeOf: (context: C) => MemberChange,
  detail: string,
): Action<C> {
  return defineAction<C>({
    id: `member.${kind}`,
    icon: CHANGE_ICONS[kind],
    kind: 'plain',
    title: (context) => `${formatChange(changeOf(context))}…`,
    detail: () => detail,
    cli: (context) => changeCommand(changeOf(context)),
    available(context, world) {
      const change = changeOf(context);
      return 'node' in change && !nodeOf(world, change.node) ? `The lab has no ${change.node}.` : canChange(world);
    },
    run: (context) =>
      openDialog((close) => <ChangeDialog change={changeOf(context)} spareActions={spareActions} onClose={close} />),
  });
}

const onNode = (kind: 'evacuate' | 'remove' | 'replace', detail: string) =>
  changeAction<{ node: string }>(kind, ({ node }) => ({ kind, node }), detail);

export const addNode = changeAction<null>('add', () => ({ kind: 'add' }), 'joins the running cluster');
export const evacuateNode = onNode('evacuate', 'moves its replicas to other nodes');
export const replaceNode = { ...onNode('replace', 'a new node takes its replicas and its address'), label: 'Replace' };
export const removeNode = onNode('remove', 'it leaves the cluster for good');
export const balanceLeaders = changeAction<null>('balance', () => ({ kind: 'balance' }), 'spreads them over the nodes');

const spareActions: SpareActions = { addNode, replaceNode };

export const moveReplica = defineAction<{ stream: string }>({
  id: 'member.move',
  icon: CHANGE_ICONS.move,
  kind: 'plain',
  title: ({ stream }) => `Move a replica of ${stream}…`,
  detail: () => 'to another node, with its consumers',
  available: (_, world) => canChange(world),
  run: ({ stream }) =>
    openDialog((close) => <MoveDialog stream={stream} spareActions={spareActions} onClose={close} />),
});

export const showChange = defineAction({
  id: 'member.show',
  icon: 'eye',
  kind: 'plain',
  worksInPast: true,
  title: () => 'Show the last change of members',
  detail: () => 'its steps, requests and result',
  available: (_, world) => Boolean(world.topic('member.operation')) || 'None since the start.',
  run: inspectChange,
});

/** Returns the command palette's rows for changes of members. */
export function memberOffers(world: World): Offer[] {
  const words = 'member server peer';
  return [
    ...offer(addNode, null, world, { words: `${words} spare new join` }),
    ...(world.lab?.nodes ?? []).flatMap(({ name: node }) =>
      [evacuateNode, replaceNode, removeNode].flatMap((action) =>
        offer(action, { node }, world, { node, words, onlyWhenSought: true }),
      ),
    ),
    ...(world.streams ?? []).flatMap(({ name }) =>
      offer(moveReplica, { stream: name }, world, { onlyWhenSought: true }),
    ),
    ...offer(balanceLeaders, null, world, { words: 'rebalance spread', onlyWhenSought: true }),
    ...offer(showChange, null, world, { group: 'places', words }),
  ];
}
