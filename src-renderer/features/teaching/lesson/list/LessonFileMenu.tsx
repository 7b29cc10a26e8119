import { toErrorData } from '#basics/errors/to-error-data.ts';
import type { LessonSummary } from '#features/teaching/model/lesson/lesson.ts';
import { callOrToast } from '#renderer/actions/toast-refusal.ts';
import { useHost } from '#renderer/host/index.ts';
import { openDialog } from '#renderer/state/dialogs.ts';
import { navigate } from '#renderer/state/route.ts';
import { ConfirmDialog } from '#renderer/ui/ConfirmDialog.tsx';
import { IconButton } from '#renderer/ui/IconButton.tsx';
import { Menu } from '#renderer/ui/Menu.tsx';
import { saveFile } from '#renderer/ui/save-file.ts';
import { LESSONS } from '../lesson-path.ts';

/**
 * The menu for a lesson's file. The user can save a copy of the file, and remove a lesson that they have added
 * themselves.
 */
export function LessonFileMenu({ lesson }: { lesson: LessonSummary }) {
  const host = useHost();
  const save = async () => {
    const { file, text } = await host.call('lesson.export', { id: lesson.id });
    void saveFile(file, text);
  };
  const askToRemove = () =>
    openDialog((close) => (
      <ConfirmDialog
        title={`Remove ${lesson.title}`}
        word={lesson.file}
        confirmLabel="Remove the lesson"
        onConfirm={async () => {
          await host.call('lesson.remove', { file: lesson.file });
          navigate(LESSONS);
        }}
        explain={(thrown) => toErrorData(thrown, 'lesson.remove')}
        onClose={close}
      >
        <p>
          Jetlab deletes the file {lesson.file} from the workspace. The results of learners stay on the class sheet.
        </p>
      </ConfirmDialog>
    ));
  return (
    <Menu
      label={`File of ${lesson.title}`}
      placement="bottom end"
      groups={[
        {
          entries: [
            {
              id: 'export',
              icon: 'download',
              label: `Save ${lesson.file}`,
              isDisabled: lesson.problems.length > 0,
              onSelect: () => void callOrToast('lesson.export', save()),
            },
          ],
        },
        {
          entries:
            lesson.from === 'workspace'
              ? [{ id: 'remove', icon: 'trash', label: 'Remove…', danger: true, onSelect: askToRemove }]
              : [],
        },
      ]}
    >
      <IconButton icon="more" label={`File of ${lesson.title}`} />
    </Menu>
  );
}
