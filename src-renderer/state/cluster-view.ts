import { create } from 'zustand';
import { useView } from './view.ts';

/** The selection in the topology view of the Cluster screen, which the inspector shows. */
export type Selection =
  | { at: 'nothing' }
  | { at: 'node'; node: string }
  | { at: 'link'; link: string }
  /** The running or the last change of the cluster's members. */
  | { at: 'change' };

export type NodeTab = 'node' | 'faults' | 'log' | 'config' | 'connections';

export type LinkTab = 'faults' | 'traffic' | 'log';

interface ClusterViewState {
  /**
   * The id of the Raft group whose leader is highlighted. `null` until the user chooses one; the first stream is then
   * shown, or else the meta group.
   */
  group: string | null;
  selection: Selection;
  nodeTab: NodeTab;
  linkTab: LinkTab;
  chooseGroup(id: string): void;
  select(selection: Selection): void;
  /** Selects a node, opens the inspector and switches to one of its tabs. */
  openNode(node: string, tab: NodeTab): void;
  /** Selects a link, opens the inspector and switches to one of its tabs. */
  openLink(link: string, tab: LinkTab): void;
}

/**
 * The view state of the Cluster screen. It is kept outside the screen, so that it survives a visit to another screen
 * and the palette can change it.
 */
export const useClusterView = create<ClusterViewState>()((set) => ({
  group: null,
  selection: { at: 'nothing' },
  nodeTab: 'node',
  linkTab: 'faults',
  chooseGroup: (group) => set({ group }),
  select: (selection) => set({ selection }),
  openNode(node, nodeTab) {
    useView.getState().showInspector(true);
    set({ selection: { at: 'node', node }, nodeTab });
  },
  openLink(link, linkTab) {
    useView.getState().showInspector(true);
    set({ selection: { at: 'link', link }, linkTab });
  },
}));
