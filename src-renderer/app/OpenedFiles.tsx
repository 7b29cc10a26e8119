import { useEffect } from 'react';
import type { Opened } from '#features/settings/contract/window.ts';
import { toastRefusal } from '#renderer/actions/toast-refusal.ts';
import { openAsset } from '#renderer/features/health/index.ts';
import { OPTIONAL_FEATURES } from '#renderer/features/optional.ts';
import { showRecording } from '#renderer/features/recording/index.ts';
import { useHost, useTopic, type HostClient } from '#renderer/host/index.ts';
import { currentTarget, navigate, openTarget, partsOf } from '#renderer/state/route.ts';
import { toast } from '#renderer/ui/toasts.ts';
import { isScreen } from './screens.tsx';

/**
 * Handles the files and links that the user opens with the desktop app, for example by double-clicking a file. It
 * renders nothing itself.
 */
export function OpenedFiles() {
  const host = useHost();
  const waiting = useTopic('window.value', null)?.opened ?? 0;
  useEffect(() => {
    if (waiting === 0) return;
    // Opened files and links always refer to the lab, so switch the window to the lab first. The switch reloads the
    // page, and this effect then runs again and fetches the opened items.
    if (currentTarget() !== null) openTarget(null);
    else take(host).catch((error: unknown) => toastRefusal(error, 'window.takeOpened'));
  }, [host, waiting]);
  return null;
}

async function take(host: HostClient): Promise<void> {
  for (const item of await host.call('window.takeOpened', null)) await show(host, item);
}

/** Shows an opened file or link. A link only opens a screen, and never runs an action for the user. */
async function show(host: HostClient, item: Opened): Promise<void> {
  switch (item.kind) {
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
      await openText(host, item.name, item.text);
  }
}

async function openText(host: HostClient, name: string, text: string): Promise<void> {
  const openers = OPTIONAL_FEATURES.flatMap(({ opens }) => opens ?? []);
  const opener = openers.find(({ claims }) => claims?.(text)) ?? openers.find(({ claims }) => claims === undefined);
  if (opener) await opener.open(host, name, text);
  else toast({ tone: 'late', title: 'Jetlab cannot read this file', text: name });
}
