import { ClusterScreen, RemoteClusterScreen } from '#renderer/features/cluster/index.ts';
import { ConnectionsScreen } from '#renderer/features/connection/index.ts';
import type { Screen } from '#renderer/features/feature.ts';
import { HealthBadge } from '#renderer/features/health/index.ts';
import { KvScreen } from '#renderer/features/kv/index.ts';
import { MonitorScreen } from '#renderer/features/monitor/index.ts';
import { ObjectsScreen } from '#renderer/features/object/index.ts';
import { OPTIONAL_FEATURES } from '#renderer/features/optional.ts';
import { LiveViews, liveHome } from '#renderer/features/program/index.ts';
import { SettingsScreen } from '#renderer/features/settings/index.ts';
import { StreamsScreen } from '#renderer/features/stream/index.ts';
import type { HostClient } from '#renderer/host/index.ts';
import { lazyPart } from '#renderer/ui/lazy-part.tsx';

const ofApps = OPTIONAL_FEATURES.flatMap((app) => app.screens ?? []);
const hasLists = OPTIONAL_FEATURES.some((app) => app.labLists);

const lab: Screen = {
  path: 'lab',
  title: 'Learn',
  icon: 'lab',
  keys: 'Mod+7',
  at: 'top',
  component: lazyPart(async () => (await import('./LabScreen.tsx')).LabScreen),
  isLabOnly: true,
};

const all: readonly Screen[] = [
  ...ofApps,
  {
    path: 'cluster',
    title: 'Cluster',
    icon: 'cluster',
    keys: 'Mod+1',
    at: 'top',
    component: ClusterScreen,
    remote: RemoteClusterScreen,
  },
  {
    path: 'streams',
    title: 'Streams',
    icon: 'streams',
    keys: 'Mod+3',
    at: 'top',
    component: StreamsScreen,
    also: ['new-stream', 'consumers', 'dead-letters', 'snapshots'],
  },
  {
    path: 'live',
    title: 'Live',
    icon: 'live',
    keys: 'Mod+4',
    at: 'top',
    component: LiveViews,
    home: liveHome,
  },
  {
    path: 'kv',
    title: 'KV',
    icon: 'kv',
    keys: 'Mod+5',
    at: 'top',
    component: KvScreen,
    also: ['new-bucket', 'edit-bucket'],
  },
  { path: 'objects', title: 'Objects', icon: 'objects', keys: 'Mod+6', at: 'top', component: ObjectsScreen },
  // The Learn screen exists only if a feature contributes a list to it, such as the lessons.
  ...(hasLists ? [lab] : []),
  {
    path: 'monitor',
    title: 'Monitor',
    icon: 'monitor',
    keys: 'Mod+8',
    at: 'top',
    component: MonitorScreen,
    badge: HealthBadge,
  },
  { path: 'connections', title: 'Connect', icon: 'plug', keys: 'Mod+9', at: 'foot', component: ConnectionsScreen },
  { path: 'settings', title: 'Settings', icon: 'settings', keys: 'Mod+,', at: 'foot', component: SettingsScreen },
];

/** The screens in the order of the rail, which follows their shortcuts: 1 to 9, then the others. */
export const screens = all.toSorted((a, b) => indexOf(a) - indexOf(b));

function indexOf({ keys }: Screen): number {
  const digit = Number(keys.at(-1));
  return Number.isNaN(digit) ? 10 : digit;
}

/** Returns the screen for a path, or the first screen if the path names none. */
export function screenOf(parts: readonly string[]): Screen {
  const first = screens[0];
  if (!first) throw new Error('there are no screens');
  return screenNamed(parts) ?? first;
}

/** The path that the rail and the shortcut open for a screen. */
export function homeOf(screen: Screen, host: HostClient): string {
  return screen.home?.(host) ?? `/${screen.path}`;
}

export function isScreen(parts: readonly string[]): boolean {
  return screenNamed(parts) !== undefined;
}

function screenNamed([part = '']: readonly string[]): Screen | undefined {
  return screens.find((screen) => screen.path === part || screen.also?.includes(part));
}
