import { defineAction } from '#renderer/actions/index.ts';
import { OPTIONAL_FEATURES } from '#renderer/features/optional.ts';
import { usePresenter } from '#renderer/state/presenter.ts';
import { navigate } from '#renderer/state/route.ts';
import { isTimelineOpen, timelineFold } from '#renderer/state/timeline-fold.ts';
import { useView } from '#renderer/state/view.ts';
import { homeOf, screens } from './screens.tsx';

export const toggleTheme = defineAction({
  id: 'window.theme',
  icon: 'theme',
  kind: 'plain',
  worksInPast: true,
  keys: 'Mod+Shift+L',
  title: () => 'Switch between light and dark theme',
  run: (_, { host }) => {
    const isDark = document.documentElement.dataset['theme'] === 'dark';
    return host.call('settings.update', { theme: isDark ? 'light' : 'dark' });
  },
});

export const followSystemTheme = defineAction({
  id: 'window.themeSystem',
  icon: 'theme',
  kind: 'plain',
  worksInPast: true,
  title: () => 'Follow the system theme',
  available: (_, world) => world.settings?.theme !== 'system' || 'The window already follows the system theme.',
  run: (_, { host }) => host.call('settings.update', { theme: 'system' }),
});

export const toggleProjector = defineAction({
  id: 'window.projector',
  icon: 'projector',
  kind: 'plain',
  worksInPast: true,
  keys: 'Mod+Shift+P',
  title: () => 'Projector mode',
  detail: () => 'everything 25% larger',
  run: async (_, { host, world }) => {
    const projector = !world.settings?.projector;
    await host.call('settings.update', { projector });
    if (!projector) usePresenter.getState().setBlank(false);
  },
});

export const toggleTimeline = defineAction({
  id: 'window.timeline',
  icon: 'clock',
  kind: 'plain',
  worksInPast: true,
  keys: 'Mod+J',
  title: () => 'Expand or collapse the timeline',
  run: (_, { host, world }) => {
    const fold = timelineFold();
    return host.call('settings.update', { [fold]: !isTimelineOpen(world.settings, fold) });
  },
});

export const toggleInspector = defineAction({
  id: 'window.inspector',
  icon: 'info',
  kind: 'plain',
  worksInPast: true,
  keys: 'Mod+I',
  title: () => 'Show or hide the inspector',
  run: () => {
    const { isInspectorOpen, showInspector } = useView.getState();
    showInspector(!isInspectorOpen);
  },
});

export const openPalette = defineAction({
  id: 'window.palette',
  icon: 'search',
  kind: 'plain',
  worksInPast: true,
  keys: 'Mod+K',
  title: () => 'Search or run a command',
  run: () => useView.getState().openPalette(),
});

export const showShortcuts = defineAction({
  id: 'window.shortcuts',
  icon: 'keyboard',
  kind: 'plain',
  worksInPast: true,
  keys: '?',
  title: () => 'Show the keys',
  run: () => useView.getState().showShortcuts(true),
});

/** The actions that navigate to a screen, one for each screen. */
export const goToScreens = screens.map((screen) =>
  defineAction({
    id: `go.${screen.path}`,
    icon: screen.icon,
    kind: 'plain',
    worksInPast: true,
    keys: screen.keys,
    title: () => `Go to ${screen.title}`,
    run: (_, { host }) => navigate(homeOf(screen, host)),
  }),
);

/** Actions that navigate to views which have a path but no shortcut, such as the tabs of the Monitor screen. */
export const goToLists = (
  [
    ['/monitor/logs', 'monitor', 'Logs of the nodes'],
    ['/monitor/connections', 'monitor', 'Clients and their connections'],
    ['/monitor/configuration', 'monitor', 'Configuration of the nodes'],
    ['/connections/listeners', 'plug', 'Listeners for WebSocket, MQTT, containers and other devices'],
    ['/connections/clusters', 'plug', 'Connections to other clusters'],
    ['/connections/logins', 'lock', 'Logins, users and permissions of the lab'],
    ...OPTIONAL_FEATURES.flatMap(({ routes = [] }) => routes),
  ] as const
).map(([path, icon, title]) =>
  defineAction({
    id: `go.${path}`,
    icon,
    kind: 'plain',
    worksInPast: true,
    title: () => title,
    run: () => navigate(path),
  }),
);
