import { useState } from 'react';
import type { LessonRun } from '#features/teaching/model/lesson/lesson.ts';
import { runAction, useActionTools } from '#renderer/actions/index.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { Popover } from '#renderer/ui/Popover.tsx';
import { putBackSentences } from '../format.ts';
import { leaveLesson } from '../lesson-actions.ts';
import styles from './LeaveButton.module.css';

/** The button that leaves the lesson. It first opens a popover that says what Jetlab will restore in the lab. */
export function LeaveButton({ run }: { run: LessonRun }) {
  const [isOpen, setOpen] = useState(false);
  const tools = useActionTools();
  const changes = tools.world.topic('lesson.list')?.find(({ id }) => id === run.id)?.changes;
  if (run.at !== 'step' && run.at !== 'preparing') return null;
  return (
    <Popover
      label="Leave the lesson"
      placement="bottom start"
      isOpen={isOpen}
      onOpenChange={setOpen}
      trigger={
        <Button variant="quiet" size="sm">
          Leave
        </Button>
      }
    >
      <div className={styles.leave}>
        <h2>Jetlab restores the lab</h2>
        <ul>
          {putBackSentences(changes).map((sentence) => (
            <li key={sentence}>{sentence}</li>
          ))}
          <li>Your predictions and results are kept. You can continue at step {run.continuesAt + 1} later.</li>
        </ul>
        <p>
          <Button
            variant="primary"
            onPress={() => {
              setOpen(false);
              void runAction(leaveLesson, null, tools).catch(() => {});
            }}
          >
            Leave the lesson
          </Button>
          <Button onPress={() => setOpen(false)}>Stay</Button>
        </p>
      </div>
    </Popover>
  );
}
