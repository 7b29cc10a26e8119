import { useEffect, useRef, useState } from 'react';
import type { PresenterView } from '#features/teaching/model/lesson/presenter.ts';
import { useLiveHost, useTopic } from '#renderer/host/index.ts';
import { useClusterView } from '#renderer/state/cluster-view.ts';
import { useMoment } from '#renderer/state/moment.ts';
import { usePresenter } from '#renderer/state/presenter.ts';
import { useReplay } from '#renderer/state/replay.ts';
import { usePath } from '#renderer/state/route.ts';
import { toast } from '#renderer/ui/toasts.ts';

/**
 * The minimum time between two updates to the audience windows. Dragging the playhead changes the shown time many times
 * a second.
 */
const SEND_MS = 80;

/** While this window presents, sends its view to the audience windows. Returns the number of audience windows. */
export function useLead(): { audience: number } {
  // Use the live host. `useHost` returns a different client at each switch between live and past, which would interrupt
  // presenting.
  const host = useLiveHost();
  const [id] = useState(() => crypto.randomUUID());
  const { isPresenting, spotlight, blank, present } = usePresenter();
  const reported = useTopic('presenter.view', null);
  const path = usePath();
  const { selection, group } = useClusterView();
  const moment = useMoment((state) => state.moment);
  const recording = useReplay((state) => state.opened?.id ?? null);
  const sentAt = useRef(0);
  const hasLed = useRef(false);
  const leader = reported?.view?.window ?? null;
  const isKnown = reported !== undefined;

  useEffect(() => {
    if (!isPresenting || !isKnown) return undefined;
    const shown: PresenterView['moment'] = moment.at === 'past' ? { at: 'past', time: moment.time } : { at: 'live' };
    const view: PresenterView = { window: id, path, selection, group, moment: shown, recording, spotlight, blank };
    const timer = setTimeout(
      () => {
        sentAt.current = performance.now();
        // `takesOver` makes the audience follow this window. It is set when this window has just begun to present, or
        // when the host has restarted and knows no presenter.
        void host
          .call('presenter.show', { view, takesOver: leader === null || !hasLed.current })
          .then(({ leads }) => {
            hasLed.current = leads;
            if (leads) return;
            present(false);
            toast({
              tone: 'late',
              title: 'Another window presents now',
              text: 'The audience no longer follows this window.',
            });
          })
          .catch(() => {});
      },
      // Throttle the updates. A debounce would never fire during playback, where the moment changes more often than
      // `SEND_MS`.
      Math.max(0, sentAt.current + SEND_MS - performance.now()),
    );
    return () => clearTimeout(timer);
  }, [host, id, isPresenting, isKnown, leader, path, selection, group, moment, recording, spotlight, blank, present]);

  useEffect(() => {
    if (!isPresenting) return undefined;
    return () => {
      hasLed.current = false;
      void host.call('presenter.end', { window: id }).catch(() => {});
    };
  }, [host, id, isPresenting]);

  return { audience: reported?.audience ?? 0 };
}
