import { shownKeys } from '#renderer/actions/index.ts';
import { useHost, useTopic } from '#renderer/host/index.ts';
import { openDialog } from '#renderer/state/dialogs.ts';
import { navigate } from '#renderer/state/route.ts';
import { inSlot } from '#renderer/state/slots.tsx';
import { Button } from '#renderer/ui/Button.tsx';
import { cx } from '#renderer/ui/cx.ts';
import { Menu, type MenuEntry } from '#renderer/ui/Menu.tsx';
import { DESIGNS_PATH, pathOfDesign } from '../designer-path.ts';
import { removeDesign, saveToFile } from './design-files.ts';
import { useSaving } from './design-saver.ts';
import { useDesign } from './design-state.ts';
import styles from './DocumentMenu.module.css';
import { nextTitles } from './history.ts';
import { NewDesignDialog } from './NewDesignDialog.tsx';
import { RenameDesignDialog } from './RenameDesignDialog.tsx';
import { useFollowFile, useIsGone } from './use-follow-file.ts';

const savingLabels = { saved: 'saved', waiting: 'edited', saving: 'saving', failed: 'not saved' } as const;
const MAX_LISTED = 8;

/** Shows the open design's name and whether it is saved, with a menu of actions on its file. */
export function DocumentMenu({ id }: { id: string }) {
  const host = useHost();
  const files = useTopic('design.files', null) ?? [];
  const own = files.find((file) => file.id === id);
  useFollowFile(id, own);
  const { saving } = useSaving();
  const at = useIsGone(id) ? 'failed' : saving.at;
  const history = useDesign((state) => state.history);
  const titles = history ? nextTitles(history) : { undo: null, redo: null };
  const { undo, redo } = useDesign.getState();
  const step = (kind: 'undo' | 'redo', keys: string, run: () => void): MenuEntry => ({
    id: kind,
    label: `${kind === 'undo' ? 'Undo' : 'Redo'}${titles[kind] === null ? '' : `: ${titles[kind]}`}`,
    keys: shownKeys(keys),
    isDisabled: titles[kind] === null,
    onSelect: run,
  });
  const openFile = inSlot('designer.openFile');
  const others = files.filter((file) => file.id !== id).slice(0, MAX_LISTED);
  return (
    <Menu
      label="Design"
      groups={[
        { entries: [step('undo', 'Mod+Z', undo), step('redo', 'Mod+Shift+Z', redo)] },
        {
          entries: [
            {
              id: 'new',
              label: 'New design …',
              onSelect: () => openDialog((close) => <NewDesignDialog host={host} onClose={close} />),
            },
            ...(openFile ? [{ id: 'open', label: 'Open file …', onSelect: () => openFile(host) }] : []),
            { id: 'save', label: 'Save to file', onSelect: saveToFile },
            {
              id: 'rename',
              label: 'Rename …',
              ...(own?.path !== undefined && { isDisabled: true, detail: 'rename the file in its folder' }),
              onSelect: () => openDialog((close) => <RenameDesignDialog id={id} host={host} onClose={close} />),
            },
            {
              id: 'remove',
              label: own?.path === undefined ? 'Remove from workspace' : 'Close file',
              onSelect: () => void removeDesign(host, id),
            },
          ],
        },
        {
          heading: 'Designs',
          entries: [
            ...others.map((file) => ({
              id: `to ${file.id}`,
              label: file.id,
              onSelect: () => navigate(pathOfDesign(file.id)),
            })),
            { id: 'all', label: 'All designs', onSelect: () => navigate(DESIGNS_PATH) },
          ],
        },
      ]}
    >
      <Button icon="file" trailing="chevron-down" aria-label={`${id}, ${savingLabels[at]}. Design menu`}>
        <span className={styles.name}>{id}</span>
        <span className={cx(styles.state, at === 'failed' && 'text-down')}>{savingLabels[at]}</span>
      </Button>
    </Menu>
  );
}
