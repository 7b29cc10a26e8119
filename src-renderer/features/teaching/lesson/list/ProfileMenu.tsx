import { toErrorData } from '#basics/errors/to-error-data.ts';
import { callOrToast } from '#renderer/actions/toast-refusal.ts';
import { useHost, useTopic } from '#renderer/host/index.ts';
import { openDialog } from '#renderer/state/dialogs.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { ConfirmDialog } from '#renderer/ui/ConfirmDialog.tsx';
import { cx } from '#renderer/ui/cx.ts';
import { counted } from '#renderer/ui/figures.ts';
import { Menu } from '#renderer/ui/Menu.tsx';
import { saveFile } from '#renderer/ui/save-file.ts';
import { LearnerDialog } from './LearnerDialog.tsx';
import styles from './ProfileMenu.module.css';
import { SheetDialog } from './SheetDialog.tsx';

/**
 * The menu that switches between learners, each with their own progress, predictions and results. It also opens the
 * overview of the whole class.
 */
export function ProfileMenu() {
  const host = useHost();
  const value = useTopic('lesson.profiles', null);
  const isOpen = useTopic('lesson.run', null) != null;
  const current = value?.profiles.find(({ id }) => id === value.current);
  if (!value || !current) return null;
  const whileOpen = isOpen ? { isDisabled: true, detail: 'a lesson is open' } : {};

  const saveProgress = async () => {
    const { file, text } = await host.call('lesson.progress', null);
    void saveFile(file, text);
  };
  const remove = () =>
    openDialog((close) => (
      <ConfirmDialog
        title={`Remove ${current.name}`}
        word={current.name}
        confirmLabel="Remove the learner"
        onConfirm={(confirm) => host.call('lesson.removeProfile', { id: current.id, confirm })}
        explain={(thrown) => toErrorData(thrown, 'lesson.removeProfile')}
        onClose={close}
      >
        <p>
          Jetlab deletes the progress of this learner ({counted(current.done, 'lesson')} done,{' '}
          {counted(current.started, 'lesson')} started), with all predictions and results. To keep them, save the class
          sheet first.
        </p>
      </ConfirmDialog>
    ));
  return (
    <Menu
      label="Learner"
      placement="bottom end"
      groups={[
        {
          heading: 'Learner',
          entries: value.profiles.map((profile) => ({
            id: profile.id,
            label: profile.name,
            isChosen: profile.id === value.current,
            detail: `${profile.done} done`,
            isDisabled: isOpen && profile.id !== value.current,
            onSelect: () =>
              void callOrToast('lesson.selectProfile', host.call('lesson.selectProfile', { id: profile.id })),
          })),
        },
        {
          entries: [
            {
              id: 'new',
              icon: 'plus',
              label: 'New learner…',
              ...whileOpen,
              onSelect: () =>
                openDialog((close) => (
                  <LearnerDialog
                    title="New learner"
                    label="Add the learner"
                    name=""
                    onName={(name) => host.call('lesson.createProfile', { name })}
                    onClose={close}
                  />
                )),
            },
            {
              id: 'rename',
              icon: 'edit',
              label: 'Rename…',
              onSelect: () =>
                openDialog((close) => (
                  <LearnerDialog
                    title={`Rename ${current.name}`}
                    label="Rename the learner"
                    name={current.name}
                    onName={(name) => host.call('lesson.renameProfile', { id: current.id, name })}
                    onClose={close}
                  />
                )),
            },
            ...(value.profiles.length > 1
              ? [
                  {
                    id: 'remove',
                    icon: 'trash' as const,
                    label: 'Remove…',
                    danger: true,
                    ...whileOpen,
                    onSelect: remove,
                  },
                ]
              : []),
          ],
        },
        {
          entries: [
            {
              id: 'progress',
              icon: 'download',
              label: 'Save my progress',
              onSelect: () => void callOrToast('lesson.progress', saveProgress()),
            },
            {
              id: 'sheet',
              icon: 'download',
              label: 'Class sheet…',
              onSelect: () => openDialog((close) => <SheetDialog onClose={close} />),
            },
          ],
        },
      ]}
    >
      <Button icon="users" trailing="chevron-down" className={styles.button}>
        <span className="visually-hidden">Learner: </span>
        <span className={cx(styles.name, 'ellipsis')}>{current.name}</span>
      </Button>
    </Menu>
  );
}
