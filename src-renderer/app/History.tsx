import { useEffect, useSyncExternalStore } from 'react';
import { defineAction, isApple, shownKeys } from '#renderer/actions/index.ts';
import { leavePage } from '#renderer/state/leave-page.ts';
import { IconButton } from '#renderer/ui/IconButton.tsx';

const entryAt = (step: number) => navigation.entries()[(navigation.currentEntry?.index ?? 0) + step];

function go(step: number): void {
  const entry = entryAt(step);
  if (entry?.sameDocument) history.go(step);
  else if (entry) leavePage(() => history.go(step));
}

const STEPS = [
  { step: -1, title: 'Back', icon: 'chevron-left', keys: isApple ? 'Mod+[' : 'Alt+ArrowLeft', button: 3 },
  { step: 1, title: 'Forward', icon: 'chevron-right', keys: isApple ? 'Mod+]' : 'Alt+ArrowRight', button: 4 },
] as const;

/** Back and Forward. A browser has its own. */
export const historyActions = (window.jetlab === undefined ? [] : STEPS).map(({ step, title, icon, keys }) =>
  defineAction({
    id: `window.${title.toLowerCase()}`,
    icon,
    kind: 'plain',
    worksInPast: true,
    keys,
    title: () => title,
    run: () => go(step),
  }),
);

function subscribe(notify: () => void): () => void {
  navigation.addEventListener('currententrychange', notify);
  return () => navigation.removeEventListener('currententrychange', notify);
}

/** The buttons for Back and Forward in the desktop app. It also follows those of a mouse. */
export function HistoryButtons() {
  useSyncExternalStore(subscribe, () => navigation.currentEntry);
  useEffect(() => {
    const onMouse = (event: MouseEvent): void => {
      const step = STEPS.find(({ button }) => button === event.button)?.step;
      if (step === undefined) return;
      event.preventDefault();
      if (!document.querySelector('[data-modal]')) go(step);
    };
    addEventListener('mouseup', onMouse);
    return () => removeEventListener('mouseup', onMouse);
  }, []);
  return STEPS.map(({ step, title, icon, keys }) => (
    <IconButton
      key={title}
      icon={icon}
      iconSize={16}
      label={title}
      keys={shownKeys(keys)}
      isDisabled={entryAt(step) === undefined}
      onPress={() => go(step)}
    />
  ));
}
