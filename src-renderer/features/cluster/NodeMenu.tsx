import { memo } from 'react';
import { ActionMenu, contextMenu, menuEntry, type ActionTools } from '#renderer/actions/index.ts';
import {
  killNode,
  lameDuckNode,
  pauseNode,
  restartNode,
  resumeNode,
  startNode,
  stopNode,
} from '#renderer/actions/lab/index.ts';
import { diagnose } from '#renderer/features/diagnosis/index.ts';
import { blackHoleNode, isolateNode, rejoinNode } from '#renderer/features/fault/index.ts';
import { addNode, evacuateNode, removeNode, replaceNode } from '#renderer/features/member/index.ts';
import { useClusterView, type NodeTab } from '#renderer/state/cluster-view.ts';
import { nodeMark } from '#renderer/state/points.ts';
import type { IconName } from '#renderer/ui/Icon.tsx';
import { IconButton } from '#renderer/ui/IconButton.tsx';
import type { MenuEntry, MenuGroup } from '#renderer/ui/Menu.tsx';
import { changeVersion } from './version/index.ts';

const views: { tab: NodeTab; label: string; icon: IconName }[] = [
  { tab: 'node', label: 'Facts', icon: 'info' },
  { tab: 'faults', label: 'Faults', icon: 'bolt' },
  { tab: 'log', label: 'Log', icon: 'terminal' },
  { tab: 'config', label: 'Config', icon: 'file' },
  { tab: 'connections', label: 'Clients', icon: 'plug' },
];

/** More actions for a node. Those that delete something open a dialog first. */
export const NodeMenu = memo(function NodeMenu({ node }: { node: string }) {
  const mark = (part: string) => nodeMark(node, part);
  return (
    // Keep a press on the menu from also selecting the card.
    <span
      className="press-only inline"
      onClick={(event) => event.stopPropagation()}
      role="presentation"
      {...mark('menu')}
    >
      <ActionMenu label={`More for ${node}`} groups={(tools) => groupsOf(node, tools)} placement="bottom end">
        <IconButton icon="more" label={`More for ${node}`} size="sm" iconSize={14} />
      </ActionMenu>
    </span>
  );
});

/** The buttons of a node's card, and then its menu. */
export const nodeContextMenu = (node: string) =>
  contextMenu(`Actions of ${node}`, (tools) => [
    {
      entries: [pauseNode, resumeNode, stopNode, lameDuckNode, killNode]
        .map((action) => menuEntry(action, { node }, tools))
        .filter(({ isDisabled }) => !isDisabled),
    },
    ...groupsOf(node, tools),
  ]);

function groupsOf(node: string, tools: ActionTools): MenuGroup[] {
  const viewEntries: MenuEntry[] = views.map(({ tab, label, icon }) => ({
    id: tab,
    label: `${label} of ${node}`,
    icon,
    onSelect: () => useClusterView.getState().openNode(node, tab),
  }));
  const diagnoseEntry = menuEntry(diagnose, { kind: 'node', node }, tools);
  const start = menuEntry({ ...startNode, kind: 'plain' }, { node }, tools);
  const restart = menuEntry({ ...restartNode, kind: 'plain' }, { node }, tools);
  const replace = menuEntry(replaceNode, { node }, tools);
  const state = tools.world.lab?.nodes.find(({ name }) => name === node)?.state.at;
  // A dead node is mostly started or replaced, and a small window shows only part of the menu.
  const isDead = state === 'stopped' || state === 'crashed';
  const version = menuEntry(changeVersion, { node }, tools);
  const faults = [isolateNode, blackHoleNode, rejoinNode].map((action) => menuEntry(action, { node }, tools));
  const members = [
    menuEntry(addNode, null, tools),
    menuEntry(evacuateNode, { node }, tools),
    ...(isDead ? [] : [replace]),
    { ...menuEntry(removeNode, { node }, tools), danger: true },
  ];
  return [
    ...(isDead ? [{ entries: [start, replace] }] : []),
    { entries: [...viewEntries, diagnoseEntry] },
    { entries: [...(isDead ? [] : [start]), restart, version] },
    { entries: faults },
    { heading: 'Members', entries: members },
  ];
}
