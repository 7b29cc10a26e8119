import { useEffect, useEffectEvent, useState } from 'react';
import type { TimelineEvent } from '#features/event/model/event.ts';
import { captionAt, nextCaption, type Caption as Shown } from '#features/timeline/model/caption.ts';
import { useIsProjected, useShownGroup } from '#renderer/features/cluster/index.ts';
import { useMoment } from '#renderer/state/moment.ts';
import { useTimeline } from '#renderer/state/timeline.ts';
import { cx } from '#renderer/ui/cx.ts';
import { Icon } from '#renderer/ui/Icon.tsx';
import { clock } from '#renderer/ui/times.ts';
import { useFittedText } from '../use-fitted-text.ts';
import styles from './Presenter.module.css';

const POLL_MS = 250;

/** The row for the caption below every screen, while this window is projected. */
export function CaptionRow() {
  return useIsProjected() && <Caption />;
}

/**
 * Shows the last event in one large sentence. Its row is reserved even without a caption, so it never covers or moves
 * anything. This is not a live region, because the event is already announced to screen readers elsewhere.
 */
function Caption() {
  const moment = useMoment((state) => state.moment);
  const caption = useCaption();
  const row = useFittedText<HTMLDivElement>();
  return (
    <div ref={row} className={styles.captionRow} data-caption="">
      {moment.at === 'past' && <span className={styles.past}>{clock(moment.time)}, not live</span>}
      {caption && (
        <p key={caption.id} className={cx(styles.caption, styles[caption.severity])} data-testid="caption">
          <Icon name={caption.severity === 'down' ? 'down' : caption.severity === 'late' ? 'warn' : 'info'} size={20} />
          {caption.text}
        </p>
      )}
    </div>
  );
}

/**
 * Returns the caption for the latest event of a node or of the Raft group on screen. Events of other groups are
 * skipped, because the audience does not see those groups.
 */
function useCaption(): Shown | null {
  const moment = useMoment((state) => state.moment);
  const all = useTimeline((state) => state.log.events);
  const group = useShownGroup()?.id ?? null;
  const reported = (): TimelineEvent[] => all.filter((event) => event.group === null || event.group === group);
  const [shown, setShown] = useState<Shown | null>(null);
  const updateCaption = useEffectEvent(() => setShown(nextCaption(shown, reported(), Date.now(), group)));
  useEffect(() => {
    if (moment.at === 'past') return undefined;
    const timer = setInterval(() => updateCaption(), POLL_MS);
    return () => clearInterval(timer);
  }, [moment.at]);
  return moment.at === 'past' ? captionAt(reported(), moment.time) : shown;
}
