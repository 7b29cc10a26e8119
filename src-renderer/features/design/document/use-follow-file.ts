import { useEffect } from 'react';
import type { DesignFile } from '#features/design/model/design.ts';
import { toast } from '#renderer/ui/toasts.ts';
import { saver, useSaving } from './design-saver.ts';

/**
 * Reloads the open design when another program or window has changed its file, and says so. A change by a lesson needs
 * no notice: the learner has asked for it, and Undo would take back the step.
 *
 * @param file the file as it is listed now
 */
export function useFollowFile(id: string, file: DesignFile | undefined): void {
  const { version, changedBy } = file ?? {};
  const isSaved = useSaving(({ saving }) => saving.at === 'saved');
  useEffect(() => {
    if (version === undefined || !isSaved) return;
    const reported = () =>
      toast({
        tone: 'plain',
        icon: 'file',
        title: 'The file has changed',
        text: 'Another program or window changed it. To return to the text before, press Undo.',
      });
    saver.follow(id, version).then(
      (isNew) => isNew && changedBy !== 'lesson' && reported(),
      () => undefined,
    );
  }, [id, version, changedBy, isSaved]);
}
