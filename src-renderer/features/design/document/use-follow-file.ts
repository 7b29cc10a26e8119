import { useEffect, useState } from 'react';
import type { DesignFile } from '#features/design/model/design.ts';
import { useTopic } from '#renderer/host/index.ts';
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

/** Whether a design's file has left the list. A new file takes a moment to get there. */
export function useIsGone(id: string): boolean {
  const files = useTopic('design.files', null);
  const isListed = files?.some((file) => file.id === id);
  const [seen, setSeen] = useState<string | null>(null);
  if (isListed && seen !== id) setSeen(id);
  return seen === id && isListed === false;
}
