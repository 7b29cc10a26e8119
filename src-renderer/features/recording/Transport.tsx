import { useEffect } from 'react';
import { ActionButton, runAction, shownKeys, useToolsNow } from '#renderer/actions/index.ts';
import { timeEnd, useTimeView } from '#renderer/features/timeline/index.ts';
import { useMoment } from '#renderer/state/moment.ts';
import { SPEEDS, useReplay } from '#renderer/state/replay.ts';
import { useShown } from '#renderer/state/shown.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { cx } from '#renderer/ui/cx.ts';
import { Icon } from '#renderer/ui/Icon.tsx';
import { IconButton } from '#renderer/ui/IconButton.tsx';
import { Select } from '#renderer/ui/Select.tsx';
import { clockMs } from '#renderer/ui/times.ts';
import { markMoment, nextEvent, playOrPause, previousEvent, showRecordings } from './replay-actions.tsx';
import styles from './Transport.module.css';

const speeds = SPEEDS.map((speed) => ({ id: String(speed), label: `${speed}×` }));

/** The playback controls, shown above the timeline while a past moment is shown. */
export function Transport() {
  usePlayer();
  const moment = useMoment((state) => state.moment);
  const shown = useShown();
  const { opened, isPlaying, speed, setSpeed } = useReplay();
  const follow = useTimeView((state) => state.follow);
  const tools = useToolsNow();
  if (moment.at === 'live') return null;
  const press = (action: typeof playOrPause) => () => void runAction(action, null, tools()).catch(() => {});
  return (
    <div className={styles.bar} role="toolbar" aria-label="Replay">
      <IconButton
        icon="chevron-left"
        label={previousEvent.title(null)}
        variant="outline"
        onPress={press(previousEvent)}
      />
      <IconButton
        icon={isPlaying ? 'pause' : 'play'}
        label={playOrPause.title(null)}
        keys={shownKeys(playOrPause.keys ?? '')}
        variant="outline"
        onPress={press(playOrPause)}
      />
      <IconButton icon="chevron-right" label={nextEvent.title(null)} variant="outline" onPress={press(nextEvent)} />
      <Select
        label="Speed"
        options={speeds}
        value={String(speed)}
        onChange={(chosen) => setSpeed(SPEEDS.find((speed) => String(speed) === chosen) ?? 1)}
        className={styles.speed}
      />
      <span className={styles.time}>
        <Icon name="clock" size={14} />
        <span>
          <b className="mono">{clockMs(moment.time)}</b>, not live
        </span>
      </span>
      <span className={cx(styles.of, 'ellipsis')} role="status">
        {opened ? `${opened.name}. ` : ''}
        {shown === 'not-recorded' && 'Not recorded. The cluster is shown from timeline events only.'}
      </span>
      <span className="row gap-6 rigid end">
        <ActionButton action={markMoment} context={null} words="label" />
        <ActionButton action={showRecordings} context={null} />
        <Button icon="close" onPress={follow}>
          {opened ? 'Close replay' : 'Return to live'}
        </Button>
      </span>
    </div>
  );
}

/** The interval between two playback steps. With reduced motion, `CALM_STEP_MS` applies instead. */
const STEP_MS = 100;
const CALM_STEP_MS = 1_000;

/**
 * Advances the playback position while a recording plays. Playback stops at the end of an opened recording. If it
 * reaches the present time, the window returns to the live view.
 */
function usePlayer(): void {
  const isPlaying = useReplay((state) => state.isPlaying);
  const isPast = useMoment((state) => state.moment.at === 'past');
  useEffect(() => {
    if (!isPast) useReplay.getState().setPlaying(false);
  }, [isPast]);
  useEffect(() => {
    if (!isPlaying) return undefined;
    const isCalm = matchMedia('(prefers-reduced-motion: reduce)').matches;
    let last = performance.now();
    const timer = setInterval(
      () => {
        const now = performance.now();
        const { moment } = useMoment.getState();
        const { speed, opened, setPlaying } = useReplay.getState();
        const next = moment.at === 'past' ? moment.time + (now - last) * speed : 0;
        last = now;
        if (moment.at === 'live' || (opened && next >= opened.to)) setPlaying(false);
        if (moment.at === 'past') useTimeView.getState().scrubTo(next, timeEnd());
      },
      isCalm ? CALM_STEP_MS : STEP_MS,
    );
    return () => clearInterval(timer);
  }, [isPlaying]);
}
