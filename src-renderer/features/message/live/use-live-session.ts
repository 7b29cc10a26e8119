import { useCallback, useEffect } from 'react';
import { isJetlabError } from '#basics/errors/errors.ts';
import type { LiveFilter, LiveSource, LiveStatus } from '#features/message/model/live.ts';
import { toastRefusal } from '#renderer/actions/toast-refusal.ts';
import { useConnection, useHost, useTopic } from '#renderer/host/index.ts';
import { useLive } from './live-store.ts';

export interface LiveControls {
  status: LiveStatus | undefined;
  /**
   * Starts a live tail with this source, or adds the source to the running tail. Rejects if the host refuses the
   * source.
   */
  add: (source: LiveSource) => Promise<void>;
  remove: (key: number) => void;
  pause: (isPaused: boolean) => void;
  clear: () => void;
  filter: (filter: LiveFilter) => void;
  watchReplies: (isOn: boolean) => void;
  close: () => void;
}

/** Returns the status of this window's live tail, and the functions that control it. */
export function useLiveSession(): LiveControls {
  const host = useHost();
  const { id, sources, end, opened, set } = useLive();
  const isOpen = useConnection().at === 'open';
  const status = useTopic(id === null ? null : 'live.status', { id: id ?? '' });

  // Check whether the tail ended while the user was on another screen, by requesting one row. The host refuses that
  // request if the tail has ended.
  useEffect(() => {
    if (id === null || !isOpen) return;
    host.call('live.rows', { id, from: 'end', count: 1 }).catch((error: unknown) => {
      if (isJetlabError(error, 'live-session-unknown')) end(error.message);
    });
  }, [id, isOpen, host, end]);

  const notify = useCallback(
    (work: Promise<unknown>) => {
      work.catch((error: unknown) => {
        if (isJetlabError(error, 'live-session-unknown')) end(error.message);
        toastRefusal(error, 'live');
      });
    },
    [end],
  );

  return {
    status,
    async add(source) {
      if (id === null) {
        const answer = await host.call('live.open', { sources: [source], watchReplies: false });
        opened(answer.id, [source]);
      } else {
        await host.call('live.addSource', { id, source });
        set({ sources: [...sources, source] });
      }
    },
    remove(key) {
      if (id === null) return;
      const left = status?.sources.filter((source) => source.key !== key) ?? [];
      if (left.length === 0) {
        notify(host.call('live.close', { id }));
        end(null);
      } else {
        notify(host.call('live.removeSource', { id, key }));
        set({ sources: left.map((item) => item.source) });
      }
    },
    pause: (isPaused) => id !== null && notify(host.call('live.pause', { id, isPaused })),
    clear: () => id !== null && notify(host.call('live.clear', { id })),
    filter(filter) {
      set({ filter, selected: null });
      if (id !== null) notify(host.call('live.setFilter', { id, filter }));
    },
    watchReplies(watchReplies) {
      set({ watchReplies });
      if (id !== null) notify(host.call('live.watchReplies', { id, isOn: watchReplies }));
    },
    close() {
      if (id !== null) notify(host.call('live.close', { id }));
      end(null);
    },
  };
}
