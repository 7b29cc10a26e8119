import { defineAction, offer, type Offer } from '#renderer/actions/index.ts';
import { useClusterView } from '#renderer/state/cluster-view.ts';
import { AUDIENCE, usePresenter } from '#renderer/state/presenter.ts';
import { useView } from '#renderer/state/view.ts';
import type { World } from '#renderer/state/world.ts';
import { toast } from '#renderer/ui/toasts.ts';

export const openAudienceView = defineAction({
  id: 'presenter.audience',
  icon: 'projector',
  kind: 'plain',
  worksInPast: true,
  title: () => 'Open the audience window',
  detail: () => 'shows stage, scene and captions, follows this window',
  run() {
    if (openAudience()) {
      usePresenter.getState().present(true);
      return;
    }
    const text = 'Allow pop-up windows for this address in the browser, then try again.';
    toast({ tone: 'late', title: 'The browser blocked the window', text });
  },
});

export const togglePresenter = defineAction({
  id: 'presenter.panel',
  icon: 'book',
  kind: 'plain',
  worksInPast: true,
  keys: 'Mod+Shift+U',
  title: () => 'Show or hide the presenter panel',
  detail: () => 'notes, steps, and what the audience sees',
  run() {
    const { isPresenting, present, setBlank } = usePresenter.getState();
    present(!isPresenting);
    if (isPresenting) setBlank(false);
    else useView.getState().showInspector(false);
  },
});

export const toggleSpotlight = defineAction({
  id: 'presenter.spotlight',
  icon: 'target',
  kind: 'plain',
  worksInPast: true,
  keys: 'Mod+Shift+O',
  title: () => 'Spotlight on the selected node',
  detail: () => 'dims everything else',
  available: () =>
    usePresenter.getState().spotlight ||
    useClusterView.getState().selection.at === 'node' ||
    'No node is selected. Select one on the Cluster screen.',
  run() {
    const { spotlight, setSpotlight } = usePresenter.getState();
    setSpotlight(!spotlight);
  },
});

export const toggleBlank = defineAction({
  id: 'presenter.blank',
  icon: 'eye',
  kind: 'plain',
  worksInPast: true,
  title: () => (usePresenter.getState().blank ? 'Show the screen again' : 'Blank the screen'),
  detail: () => 'B while presenting',
  run() {
    const { blank, setBlank } = usePresenter.getState();
    setBlank(!blank);
  },
});

export function presenterOffers(world: World): Offer[] {
  const words = 'present lecture class room audience projector second window notes';
  return [openAudienceView, togglePresenter, toggleSpotlight, toggleBlank].flatMap((action) =>
    offer(action, null, world, { words }),
  );
}

/**
 * Opens the audience's window, or switches to it if it is open. The URL needs no token, because the browser copies this
 * window's session storage to a window opened this way.
 *
 * @returns `false` when the browser did not allow it
 */
function openAudience(): boolean {
  // In the desktop app, `window.open` returns `null` because the app opens a window of its own.
  return window.open('/cluster?view=audience', AUDIENCE) !== null || window.jetlab !== undefined;
}
