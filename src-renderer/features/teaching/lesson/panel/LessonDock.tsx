import { useEffect, useRef } from 'react';
import type { LessonRun } from '#features/teaching/model/lesson/lesson.ts';
import { useTopic } from '#renderer/host/index.ts';
import { announce } from '#renderer/ui/announcer.ts';
import { lazyPart, WhenLoaded } from '#renderer/ui/lazy-part.tsx';
import { toast } from '#renderer/ui/toasts.ts';

const LessonPanel = lazyPart(async () => (await import('./LessonPanel.tsx')).LessonPanel);

/** Shows the lesson panel as a column beside the current screen while a lesson is open. */
export function LessonDock() {
  const run = useTopic('lesson.run', null);
  useEnd(run);
  return (
    run && (
      <WhenLoaded>
        <LessonPanel run={run} />
      </WhenLoaded>
    )
  );
}

/**
 * When a lesson closes, moves the focus from the vanished panel to the screen's title. If the lesson was not finished,
 * also tells the user that the lab is restored, and where they can continue.
 */
function useEnd(run: LessonRun | null | undefined): void {
  const last = useRef<LessonRun | null>(null);
  useEffect(() => {
    const before = last.current;
    last.current = run ?? null;
    if (run !== null || before === null) return;
    if (document.activeElement === document.body) document.querySelector<HTMLElement>('main h1')?.focus();
    if (before.isDone) return;
    const text = `You can continue ${before.title} at step ${before.continuesAt + 1} at any time.`;
    toast({ tone: 'plain', icon: 'check', title: 'The lab is restored', text });
    announce(`The lab is restored. ${text}`);
  }, [run]);
}
