import { useState } from 'react';
import { putValue } from '#features/kv/contract/upload.ts';
import { ttlText } from '#features/message/model/ttl.ts';
import { toastRefusal } from '#renderer/actions/toast-refusal.ts';
import { useHost } from '#renderer/host/index.ts';
import { count, counted } from '#renderer/ui/figures.ts';
import { toast } from '#renderer/ui/toasts.ts';
import { removeKey } from '../keys/key-menu.ts';
import type { EntryState } from './use-entry.ts';
import type { History } from './use-history.ts';

/**
 * Returns the actions of a key's history pane: restore a revision, delete the key (with undo), and purge the key. If an
 * action is refused, the error is shown as a persistent toast.
 */
export function useKeyActions(options: { bucket: string; key: string; entry: EntryState; history: History }) {
  const { bucket, key, entry, history } = options;
  const host = useHost();
  const [isBusy, setBusy] = useState(false);
  const run = async (action: () => Promise<void>) => {
    setBusy(true);
    try {
      await action();
      await entry.reload();
      await history.reload();
    } catch (thrown) {
      toastRefusal(thrown, 'kv');
    } finally {
      setBusy(false);
    }
  };
  const newest = history.revisions?.[0]?.revision ?? entry.base?.entry?.revision ?? 0;
  const expect = { at: 'revision', revision: newest } as const;

  return {
    isBusy,
    restore: (revision: number) =>
      void run(async () => {
        const { entry: old } = await host.call('kv.get', { bucket, key, revision });
        if (old === null) {
          toast({
            tone: 'down',
            icon: 'error',
            title: `Revision ${count(revision)} no longer exists`,
            text: 'The bucket keeps only a limited number of revisions.',
          });
          return;
        }
        const ttl = ttlText(old.ttl);
        const input = { bucket, key, expect, headers: old.headers, ...(ttl === '' ? {} : { ttl }) };
        const stored = await putValue(host, input, old.value);
        toast({
          tone: 'plain',
          icon: 'restart',
          title: `${key} restored`,
          text: `The value of revision ${count(revision)} is now revision ${count(stored.revision)}${ttl && `, with a new TTL of ${ttl}`}.`,
        });
      }),
    remove: () => void run(() => removeKey(host, { bucket, key, revision: newest }, (undo) => void run(undo))),
    purge: () =>
      run(async () => {
        const { removed } = await host.call('kv.purge', { bucket, key, expect });
        toast({
          tone: 'plain',
          icon: 'trash',
          title: `${key} purged`,
          text: `${counted(removed, 'message')} removed.`,
        });
      }),
  };
}
