import type { WindowAction } from '#features/settings/contract/window.ts';
import type { IconName } from '#renderer/ui/Icon.tsx';
import { defineAction, type Action } from '../action.ts';

/**
 * Defines an action that only the desktop app has. The app's native menu handles the shortcut, so the page does not
 * listen for it.
 */
export function inWindow(operation: WindowAction, icon: IconName, title: string, extras: Partial<Action> = {}): Action {
  return defineAction({
    id: `window.${operation}`,
    icon,
    kind: 'plain',
    worksInPast: true,
    title: () => title,
    available: (_, { desktop }) => Boolean(desktop) || 'Only the desktop app can do this.',
    run: (_, { host }) => host.call('window.act', { act: operation }),
    ...extras,
  });
}

export const openLogs = inWindow('open-logs', 'folder', 'Open logs folder');

export const newWindow = inWindow('new-window', 'plus', 'New window', { keys: 'Mod+N' });
export const openFile = inWindow('open-file', 'file', 'Open file …', { keys: 'Mod+O' });

export const viewActions = [
  inWindow('zoom-in', 'search', 'Zoom in', { keys: 'Mod+Plus' }),
  inWindow('zoom-out', 'minus', 'Zoom out', { keys: 'Mod+-' }),
  inWindow('zoom-reset', 'target', 'Actual size', { keys: 'Mod+0' }),
  inWindow('full-screen', 'projector', 'Full screen', { keys: 'F11' }),
  inWindow('reload', 'restart', 'Reload the window', { keys: 'Mod+R' }),
  inWindow('developer-tools', 'terminal', 'Developer tools', { keys: 'Mod+Shift+I' }),
];

export const about = inWindow('about', 'info', 'About Jetlab');

export const quit = inWindow('quit', 'power', 'Quit Jetlab', {
  keys: 'Mod+Q',
  detail: (_, { desktop }) => (desktop?.endsCluster ? 'the cluster stops' : 'the cluster keeps running'),
});
