import { useEffect } from 'react';
import type { Settings } from '#features/settings/model/settings.ts';
import { isAudience, usePresenter } from '#renderer/state/presenter.ts';
import { useView } from '#renderer/state/view.ts';

const KEY = 'jetlab.theme';
const darkWanted = () => matchMedia('(prefers-color-scheme: dark)');

/**
 * Applies the theme that was saved at the last visit. This prevents a flash of the wrong theme before the host has sent
 * the settings.
 */
export function showRememberedTheme(): void {
  showTheme(localStorage.getItem(KEY) === 'dark' ? 'dark' : localStorage.getItem(KEY) === 'light' ? 'light' : 'system');
}

/** Applies the theme and scale from the settings. Follows the system's theme if that is the setting. */
export function useTheme(settings: Settings | undefined): void {
  const theme = settings?.theme;
  useEffect(() => {
    if (!theme) return undefined;
    localStorage.setItem(KEY, theme);
    const show = () => showTheme(theme);
    show();
    const system = darkWanted();
    system.addEventListener('change', show);
    return () => system.removeEventListener('change', show);
  }, [theme]);

  // Projector mode enlarges the audience's window, but not the presenter's own window, which shows the notes.
  const isPresenting = usePresenter((state) => state.isPresenting);
  const isProjector = isAudience || ((settings?.projector ?? false) && !isPresenting);
  useEffect(() => {
    // Scales the page for projector mode. Dialogs and menus are scaled separately by a class, because they are
    // positioned in unscaled coordinates.
    document.documentElement.toggleAttribute('data-projector', isProjector);
    const root = document.getElementById('root');
    if (isProjector) root?.setAttribute('data-scale', 'projector');
    else root?.removeAttribute('data-scale');
    // In projector mode, close the inspector, so that the topology view uses the whole space until the user opens it.
    if (isProjector) useView.getState().showInspector(false);
  }, [isProjector]);
}

function showTheme(theme: Settings['theme']): void {
  const shown = theme === 'system' ? (darkWanted().matches ? 'dark' : 'light') : theme;
  document.documentElement.dataset['theme'] = shown;
}
