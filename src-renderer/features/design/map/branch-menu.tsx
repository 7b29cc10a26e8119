import { lastOf } from '#features/design/model/edit/branches.ts';
import { shownKeys } from '#renderer/actions/index.ts';
import { openDialog } from '#renderer/state/dialogs.ts';
import type { MenuEntry, MenuGroup } from '#renderer/ui/Menu.tsx';
import { toast } from '#renderer/ui/toasts.ts';
import { showAdvice } from '../advice/advice-branch.ts';
import { useDesign } from '../document/design-state.ts';
import type { DesignModel } from '../view/design-model.ts';
import { copyUnder, duplicate, moveUnder, removeBranches, spread, takeOut } from './branch-edits.ts';
import { InsertDialog, MergeDialog, MoveDialog, SplitDialog } from './BranchDialogs.tsx';
import { useMapView } from './map-view-state.ts';

/** Shows a toast with the reason why an edit was refused. Does nothing if `problem` is `null`. */
export function showRefusal(problem: string | null): void {
  if (problem !== null) toast({ tone: 'late', title: 'Jetlab could not change the design', text: problem });
}

/**
 * Builds the menu of actions on a branch. The same menu is opened by a right click, by the menu key and by a button.
 */
export function branchMenu(model: DesignModel, path: string): MenuGroup[] {
  const node = model.tree.at(path);
  if (!node) return [];
  const map = useMapView.getState();
  const { also } = useDesign.getState();
  const several = also.size > 1 ? [...also] : [path];
  const token = node.token;
  const entry = (id: string, label: string, onSelect: () => void, keys?: string, isDisabled = false): MenuEntry => ({
    id,
    label,
    onSelect,
    isDisabled,
    keys: keys === undefined ? undefined : shownKeys(keys),
  });
  return [
    {
      entries: [
        entry('add', `Add below ${lastOf(path)}`, () => map.edit({ kind: 'add', under: path }), '.'),
        entry('rename', 'Rename', () => map.edit({ kind: 'rename', path }), 'F2'),
        entry('duplicate', 'Duplicate', () => showRefusal(duplicate(path)), 'Mod+D'),
        entry('streams', 'Which streams to form', () => showAdvice(path)),
      ],
    },
    {
      heading: 'Move',
      entries: [
        entry('cut', 'Cut', () => map.clip({ path, how: 'move' }), 'Mod+X'),
        entry('copy', 'Copy', () => map.clip({ path, how: 'copy' }), 'Mod+C'),
        entry('paste', 'Paste below', () => pasteUnder(path), 'Mod+V', map.clipboard === null),
        entry(
          'move',
          'Move to …',
          () => openDialog((close) => <MoveDialog path={path} model={model} onClose={close} />),
          'Alt+M',
        ),
      ],
    },
    {
      heading: 'Shape',
      entries: [
        entry('insert', 'Insert a token before …', () =>
          openDialog((close) => <InsertDialog path={path} onClose={close} />),
        ),
        entry(
          'take-out',
          `Remove only the token ${lastOf(path)}`,
          () => showRefusal(takeOut(path)),
          undefined,
          node.children.length === 0,
        ),
        entry(
          'split',
          'Move some branches to a new branch …',
          () => openDialog((close) => <SplitDialog node={node} onClose={close} />),
          undefined,
          node.children.length < 2,
        ),
        entry(
          'spread',
          'Split into one branch per value',
          () => showRefusal(spread(path)),
          undefined,
          token.is !== 'placeholder',
        ),
        entry('merge', several.length > 1 ? `Merge ${several.length} branches …` : 'Merge with another …', () =>
          openDialog((close) => <MergeDialog paths={several} model={model} onClose={close} />),
        ),
      ],
    },
    {
      entries: [
        entry(
          'remove',
          several.length > 1 ? `Remove ${several.length} branches` : `Remove ${lastOf(path)}`,
          () => showRefusal(removeBranches(several, null)),
          'Delete',
        ),
      ],
    },
  ];
}

/** Pastes the cut or copied branch under the branch `parent`, or at the top level if `parent` is empty. */
export function pasteUnder(parent: string): void {
  const { clipboard, clip } = useMapView.getState();
  if (!clipboard) return;
  showRefusal(clipboard.how === 'move' ? moveUnder(clipboard.path, parent) : copyUnder(clipboard.path, parent));
  if (clipboard.how === 'move') clip(null);
}
