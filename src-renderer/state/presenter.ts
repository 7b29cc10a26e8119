import { create } from 'zustand';
import { useView } from './view.ts';

/** The presentation state of this window. */
interface PresenterState {
  /** Whether this is the presenter's window: it shows the presenter's panel, and the audience windows mirror it. */
  isPresenting: boolean;
  /** Whether the spotlight is on, which dims everything but the selected node. */
  spotlight: boolean;
  /** Whether the screen is blanked, both in this window and in the audience windows that mirror it. */
  blank: boolean;
  present(isPresenting: boolean): void;
  setSpotlight(isOn: boolean): void;
  setBlank(isOn: boolean): void;
}

const PRESENTER = 'jetlab-presenter';

export const usePresenter = create<PresenterState>()((set) => ({
  // Restore `isPresenting` from `window.name`, which survives a reload, so that the presenter's panel and the clicker
  // keep working.
  isPresenting: typeof window !== 'undefined' && window.name === PRESENTER,
  spotlight: false,
  blank: false,
  present(isPresenting) {
    window.name = isPresenting ? PRESENTER : '';
    set({ isPresenting });
  },
  setSpotlight: (spotlight) => set({ spotlight }),
  setBlank: (blank) => set({ blank }),
}));

/**
 * Opens the inspector after the user selects something. Does nothing during a presentation or in projector mode, where
 * the inspector would shrink the topology view; its keyboard shortcut still opens it.
 */
export function inspectChoice(): void {
  const isProjected = usePresenter.getState().isPresenting || document.documentElement.hasAttribute('data-projector');
  if (!isProjected) useView.getState().showInspector(true);
}

/** The `window.name` of the window that the audience of a presentation sees. */
export const AUDIENCE = 'jetlab-audience';

/**
 * Whether this is an audience window, which has no controls and mirrors the presenter's window. It is recognized by
 * `?view=audience` or by its `window.name`, which survives navigation and reloads.
 */
export const isAudience =
  typeof window !== 'undefined' &&
  (window.name === AUDIENCE || new URLSearchParams(window.location.search).get('view') === 'audience');
if (isAudience) window.name = AUDIENCE;
