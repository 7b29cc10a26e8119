import { defineAction, offer, type Offer } from '#renderer/actions/index.ts';
import { chooseEvent, momentAfter, timeEnd, useTimeView } from '#renderer/features/timeline/index.ts';
import { openDialog } from '#renderer/state/dialogs.ts';
import { useMoment } from '#renderer/state/moment.ts';
import { SPEEDS, useReplay } from '#renderer/state/replay.ts';
import { useTimeline } from '#renderer/state/timeline.ts';
import type { World } from '#renderer/state/world.ts';
import { lazyPart } from '#renderer/ui/lazy-part.tsx';
import { clock } from '#renderer/ui/times.ts';

const MarkDialog = lazyPart(async () => (await import('./MarkDialog.tsx')).MarkDialog);
const RecordingsDialog = lazyPart(async () => (await import('./RecordingsDialog.tsx')).RecordingsDialog);

const inPast = () =>
  useMoment.getState().moment.at === 'past' || 'First choose a past moment on the timeline, or open a recording.';

export const playOrPause = defineAction({
  id: 'replay.play',
  icon: 'play',
  kind: 'plain',
  worksInPast: true,
  keys: 'Mod+Shift+Enter',
  title: () => (useReplay.getState().isPlaying ? 'Pause the replay' : 'Play from this moment'),
  available: inPast,
  run: () => {
    const { isPlaying, opened, setPlaying } = useReplay.getState();
    const { moment } = useMoment.getState();
    if (!isPlaying && opened && moment.at === 'past' && moment.time >= opened.to)
      useTimeView.getState().scrubTo(opened.from, timeEnd());
    setPlaying(!isPlaying);
  },
});

/** Moves the playback position to the previous or next event. */
function stepAction(by: -1 | 1) {
  return defineAction({
    id: by < 0 ? 'replay.previousEvent' : 'replay.nextEvent',
    icon: by < 0 ? 'chevron-left' : 'chevron-right',
    kind: 'plain',
    worksInPast: true,
    title: () => (by < 0 ? 'Go to the previous event' : 'Go to the next event'),
    run: () => {
      const { moment } = useMoment.getState();
      const { log, selected } = useTimeline.getState();
      const time = moment.at === 'past' ? moment.time : timeEnd();
      const reported = log.events.filter((event) => event.lane !== 'advisories' && event.kind !== 'load.run');
      // If an event is selected, step to the adjacent event, even if the two events have the same time. Otherwise step
      // from the playback position.
      const here = reported.findIndex((event) => event.id === selected && momentAfter(event) === time);
      const byTime = by < 0 ? reported.findLast((item) => item.at < time) : reported.find((item) => item.at > time);
      const event = here >= 0 ? reported[here + by] : byTime;
      if (!event) return;
      useReplay.getState().setPlaying(false);
      useTimeView.getState().scrubTo(momentAfter(event), timeEnd());
      chooseEvent(event);
    },
  });
}

export const previousEvent = stepAction(-1);
export const nextEvent = stepAction(1);

export const markMoment = defineAction({
  id: 'replay.mark',
  icon: 'edit',
  kind: 'plain',
  worksInPast: true,
  keys: 'Mod+Shift+M',
  title: () => 'Mark and name this moment',
  label: 'Mark…',
  run: () => {
    const { moment } = useMoment.getState();
    const at = Math.floor(moment.at === 'past' ? moment.time : Date.now());
    useReplay.getState().setPlaying(false);
    openDialog((close) => <MarkDialog at={at} onClose={close} />);
  },
});

export const showRecordings = defineAction({
  id: 'replay.recordings',
  icon: 'folder',
  kind: 'plain',
  worksInPast: true,
  keys: 'Mod+Shift+H',
  title: () => 'Recordings',
  detail: () => 'show, save, open a file',
  run: () => openDialog((close) => <RecordingsDialog onClose={close} />),
});

function atSpeed(speed: (typeof SPEEDS)[number]) {
  return defineAction({
    id: `replay.speed ${speed}`,
    icon: 'play',
    kind: 'plain',
    worksInPast: true,
    title: () => `Play at ${speed}×`,
    available: inPast,
    run: () => {
      useReplay.getState().setSpeed(speed);
      useReplay.getState().setPlaying(true);
    },
  });
}

export function replayOffers(world: World): Offer[] {
  const words = 'recording replay timeline past';
  return [
    ...[playOrPause, previousEvent, nextEvent, markMoment, showRecordings].flatMap((action) =>
      offer(action, null, world, { words }),
    ),
    ...SPEEDS.flatMap((speed) => offer(atSpeed(speed), null, world, { words, onlyWhenSought: true })),
    ...shownMarks().flatMap((mark) =>
      offer(
        defineAction({
          id: `replay.mark ${mark.id}`,
          icon: 'edit',
          kind: 'plain',
          worksInPast: true,
          title: () => `${mark.name}, ${clock(mark.at)}`,
          detail: () => 'Mark',
          run: () => useTimeView.getState().scrubTo(mark.at, timeEnd()),
        }),
        null,
        world,
        { group: 'places', words: 'mark' },
      ),
    ),
  ];
}

/**
 * Returns the named moments of a recording that was opened from a file. Named moments of this workspace's own
 * recordings are left out, because the timeline already shows them.
 */
function shownMarks() {
  return useReplay.getState().opened?.marks ?? [];
}
