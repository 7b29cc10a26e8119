import { manualPath } from '#platform/protocol/manual-path.ts';
import { about, inWindow, newWindow, openFile, openLogs, quit, viewActions } from '#renderer/actions/desktop/index.ts';
import { defineAction, offer, type Action, type Offer } from '#renderer/actions/index.ts';
import { OPTIONAL_FEATURES } from '#renderer/features/optional.ts';
import { showDiagnostics } from '#renderer/features/settings/index.ts';
import { openDialog } from '#renderer/state/dialogs.ts';
import { currentTarget } from '#renderer/state/route.ts';
import type { World } from '#renderer/state/world.ts';
import { lazyPart } from '#renderer/ui/lazy-part.tsx';

const RecentDialog = lazyPart(async () => (await import('./RecentDialog.tsx')).RecentDialog);
const ONLY_LAB = 'Choose Local cluster at the top of the window first.';

export const opensFolder = OPTIONAL_FEATURES.find((feature) => feature.opensFolder)?.opensFolder;

const openFolder = inWindow('open-folder', 'folder', 'Open folder …', {
  ...(window.jetlab && { keys: 'Mod+Shift+D' }),
  available: (_, { desktop }) => Boolean(desktop) || currentTarget() === null || ONLY_LAB,
  run: (_, { host, world }) =>
    world.desktop ? host.call('window.act', { act: 'open-folder' }) : opensFolder?.(host, null),
});

const openRecent = defineAction({
  id: 'window.recent',
  icon: 'clock',
  kind: 'plain',
  worksInPast: true,
  title: () => 'Open recent …',
  available: () => currentTarget() === null || ONLY_LAB,
  run: () => openDialog((close) => <RecentDialog onClose={close} />),
});

const inManual = (id: string, page: string, title: string, extras: Partial<Action>) =>
  defineAction({
    id: `window.${id}`,
    icon: 'book',
    kind: 'plain',
    worksInPast: true,
    title: () => title,
    run: () => void window.open(manualPath(page), '_blank', 'noopener'),
    ...extras,
  });

const helpActions = [
  inManual('manual', 'README', 'Manual', window.jetlab ? { keys: 'F1' } : {}),
  inManual('changelog', 'CHANGELOG', 'What has changed', { icon: 'file' }),
];

/** The menu of the desktop app on Windows and Linux. In a browser, the palette has those actions that work there. */
export const appMenu: readonly { heading?: string; actions: readonly Action[] }[] = [
  { heading: 'File', actions: [newWindow, openFile, openFolder, openRecent] },
  { heading: 'View', actions: viewActions },
  { heading: 'Help', actions: [...helpActions, showDiagnostics, openLogs, about] },
  { actions: [quit] },
];

export function appMenuOffers(world: World): Offer[] {
  return appMenu.flatMap(({ heading = '', actions }) =>
    actions.flatMap((action) =>
      action === showDiagnostics ? [] : offer(action, null, world, { words: `window app ${heading}` }),
    ),
  );
}
