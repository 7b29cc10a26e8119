import { offer, registerKeyGroups, registerKeys, registerOffers, type Offer } from '#renderer/actions/index.ts';
import { labOffers } from '#renderer/actions/lab/index.ts';
import { failoverOffers } from '#renderer/features/cluster/failover/index.ts';
import { clusterOffers, showRaftLogs } from '#renderer/features/cluster/index.ts';
import { versionOffers } from '#renderer/features/cluster/version/index.ts';
import { connectionOffers } from '#renderer/features/connection/index.ts';
import { byHandOffers, consumerOffers } from '#renderer/features/consumer/index.ts';
import { diagnosisOffers } from '#renderer/features/diagnosis/index.ts';
import { clearAllFaults, faultOffers } from '#renderer/features/fault/index.ts';
import { kvOffers } from '#renderer/features/kv/index.ts';
import { labStateOffers } from '#renderer/features/lab-state/index.ts';
import { loadOffers } from '#renderer/features/load/index.ts';
import { memberOffers } from '#renderer/features/member/index.ts';
import { messageOffers } from '#renderer/features/message/index.ts';
import { liveOffers } from '#renderer/features/message/live/index.ts';
import { publishMessage, publishOffers } from '#renderer/features/message/publish/index.ts';
import { transferOffers } from '#renderer/features/message/transfer/index.ts';
import { objectOffers } from '#renderer/features/object/index.ts';
import { OPTIONAL_FEATURES } from '#renderer/features/optional.ts';
import { programOffers } from '#renderer/features/program/index.ts';
import { markMoment, playOrPause, replayOffers, showRecordings } from '#renderer/features/recording/index.ts';
import { showDiagnostics } from '#renderer/features/settings/index.ts';
import { newStream, streamOffers } from '#renderer/features/stream/index.ts';
import { timelineOffers } from '#renderer/features/timeline/index.ts';
import { fillSlots } from '#renderer/state/slots.tsx';
import type { World } from '#renderer/state/world.ts';
import { appMenuOffers } from './app-menu.tsx';
import { historyActions } from './History.tsx';
import {
  followSystemTheme,
  goToLists,
  goToScreens,
  openPalette,
  showShortcuts,
  toggleInspector,
  toggleProjector,
  toggleTheme,
  toggleTimeline,
} from './window-actions.ts';

/**
 * Registers every action with the palette and the shortcuts, and adds the features' components to the screens. Called
 * once, before the first render.
 */
export function registerActions(): void {
  // The order matters: among equally good matches, rows that were registered earlier come first. So a search for
  // "connect" lists the actions for connecting an application before those for links.
  registerOffers(connectionOffers);
  registerOffers(streamOffers);
  registerOffers(messageOffers);
  registerOffers(consumerOffers);
  registerOffers(diagnosisOffers);
  registerOffers(publishOffers);
  registerOffers(liveOffers);
  registerOffers(transferOffers);
  registerOffers(byHandOffers);
  registerOffers(loadOffers);
  registerOffers(kvOffers);
  registerOffers(labOffers);
  registerOffers(labStateOffers);
  registerOffers(versionOffers);
  registerOffers(memberOffers);
  registerOffers(clusterOffers);
  for (const { offers = [] } of OPTIONAL_FEATURES) offers.forEach(registerOffers);
  registerOffers(failoverOffers);
  registerOffers(faultOffers);
  registerOffers(programOffers);
  registerOffers(objectOffers);
  for (const { offersAboutWindow = [] } of OPTIONAL_FEATURES) offersAboutWindow.forEach(registerOffers);
  registerOffers(windowOffers);
  registerOffers(appMenuOffers);
  registerOffers(timelineOffers);
  registerOffers(replayOffers);
  registerKeys(
    openPalette,
    ...goToScreens,
    ...historyActions,
    toggleTimeline,
    toggleInspector,
    showRaftLogs,
    newStream,
    publishMessage,
    clearAllFaults,
    toggleTheme,
    toggleProjector,
    showShortcuts,
    ...OPTIONAL_FEATURES.flatMap(({ keys = [] }) => keys),
    playOrPause,
    markMoment,
    showRecordings,
  );
  for (const { keyGroups = [], slots = {} } of OPTIONAL_FEATURES) {
    registerKeyGroups(keyGroups);
    fillSlots(slots);
  }
}

function windowOffers(world: World): Offer[] {
  return [
    ...goToScreens.flatMap((action) => offer(action, null, world, { group: 'places' })),
    ...goToLists.flatMap((action) => offer(action, null, world, { group: 'places', onlyWhenSought: true })),
    ...[toggleTimeline, toggleInspector, toggleTheme, followSystemTheme, toggleProjector, showShortcuts].flatMap(
      (action) => offer(action, null, world, { words: 'window view' }),
    ),
    ...offer(showDiagnostics, null, world, { words: 'help bug report support logs versions' }),
  ];
}
