import { useEffect, useEffectEvent } from 'react';
import type { Opened } from '#features/settings/contract/window.ts';
import { runNamed, useToolsNow, type ActionTools } from '#renderer/actions/index.ts';
import { toastRefusal } from '#renderer/actions/toast-refusal.ts';
import { openAsset } from '#renderer/features/health/index.ts';
import { OPTIONAL_FEATURES } from '#renderer/features/optional.ts';
import { showRecording } from '#renderer/features/recording/index.ts';
import { useTopic, type HostClient } from '#renderer/host/index.ts';
import { currentTarget, navigate, openTarget, partsOf } from '#renderer/state/route.ts';
import { toast } from '#renderer/ui/toasts.ts';
import { opensFolder } from './app-menu.tsx';
import { isScreen } from './screens.tsx';

/**
 * Handles the files and links that the user opens with the desktop app, for example by double-clicking a file. It
 * renders nothing itself.
 */
export function OpenedFiles() {
  const tools = useEffectEvent(useToolsNow());
  const { opened: waiting = 0, needsLab = false } = useTopic('window.value', null) ?? {};
  useEffect(() => {
    if (waiting === 0) return;
    // Files and links refer to the lab, so switch the window to the lab first. The switch reloads the page, and this
    // effect then runs again and fetches them.
    if (needsLab && currentTarget() !== null) openTarget(null);
    else take(tools()).catch((error: unknown) => toastRefusal(error, 'window.takeOpened'));
  }, [waiting, needsLab]);
  return null;
}

async function take(tools: ActionTools): Promise<void> {
  for (const item of await tools.host.call('window.takeOpened', null)) await show(tools, item);
}

/** Shows an opened file or link. A link only opens a screen, and never runs an action for the user. */
async function show(tools: ActionTools, item: Opened): Promise<void> {
  const { host } = tools;
  switch (item.kind) {
    case 'action':
      return runNamed(item.id, tools);
    case 'folder':
      return opensFolder?.(host, item.path);
    case 'link': {
      const parts = partsOf(item.path);
      if (isScreen(parts)) navigate(`/${parts.map(encodeURIComponent).join('/')}`);
      else toast({ tone: 'late', title: 'Jetlab has no such screen', text: `The link names ${item.path}.` });
      return;
    }
    case 'finding':
      openAsset(item);
      return;
    case 'recording':
      await showRecording(host, await host.call('recording.open', { path: item.path }));
      return;
    case 'file': {
      const openers = OPTIONAL_FEATURES.flatMap(({ opensFile }) => opensFile ?? []);
      const opener = openers.find(({ extension }) => item.path.toLowerCase().endsWith(extension));
      if (opener) await opener.open(item.path);
      else toast({ tone: 'late', title: 'Jetlab cannot read this file', text: item.path });
      return;
    }
    case 'text':
      await openText(host, item);
  }
}

async function openText(host: HostClient, file: Extract<Opened, { kind: 'text' }>): Promise<void> {
  const openers = OPTIONAL_FEATURES.flatMap(({ opens }) => opens ?? []);
  const opener =
    openers.find(({ claims }) => claims?.(file.text)) ?? openers.find(({ claims }) => claims === undefined);
  if (opener) await opener.open(host, file);
  else toast({ tone: 'late', title: 'Jetlab cannot read this file', text: file.name });
}
