import { useEffect, useEffectEvent, useRef } from 'react';
import type { LessonRun } from '#features/teaching/model/lesson/lesson.ts';
import type { ClickerMove } from '#features/teaching/model/lesson/presenter.ts';
import { importanceOf } from '#features/timeline/model/caption.ts';
import { chooseEvent, useTimeView } from '#renderer/features/timeline/index.ts';
import { useHost, useLiveHost, useTopic } from '#renderer/host/index.ts';
import { isLive, useMoment } from '#renderer/state/moment.ts';
import { usePresenter } from '#renderer/state/presenter.ts';
import { useTimeline } from '#renderer/state/timeline.ts';
import { dismissToast, toast } from '#renderer/ui/toasts.ts';
import { clickerMove } from './clicker.ts';
import { stepMoment } from './step-moment.ts';

/**
 * Two presses of Escape within this time end a lecture. A single Escape must not end it, because some clickers send
 * Escape on every other press of one of their buttons.
 */
const SECOND_ESCAPE_MS = 6_000;

/** Steps through the open lecture or lesson, or else through the moments of the timeline. */
export function useSteps(): { isLesson: boolean; step(by: 1 | -1): void } {
  const host = useHost();
  const lesson = useTopic('lesson.run', null) ?? null;
  const lecture = useTopic('lecture.run', null) ?? null;
  const marks = (useTopic('recording.list', null) ?? []).flatMap((item) => (item.origin === 'live' ? item.marks : []));
  const isLesson = lesson?.at === 'step';
  return {
    isLesson,
    step(by) {
      // Ignore errors from these calls. If the lecture or lesson cannot move on yet, its panel already shows why.
      if (lecture?.at === 'over' && by === 1) host.call('lecture.end', null).catch(() => {});
      else if (lecture) host.call(by === 1 ? 'lecture.next' : 'lecture.back', null).catch(() => {});
      else if (isLesson) stepLesson(lesson, by, host).catch(() => {});
      else
        stepTimeline(
          by,
          marks.map((mark) => mark.at),
        );
    },
  };
}

/**
 * Moves one step forwards or backwards in a lesson. If the learner's task in the current step is not done yet, moving
 * forwards first performs that task. If the host refuses, the lesson panel shows why.
 */
function stepLesson(run: LessonRun, by: 1 | -1, host: ReturnType<typeof useHost>): Promise<null> {
  const before = run.steps[run.index - 1];
  const { id, forMe, doneBy } = run.step;
  if (by === 1 && forMe?.state === 'offered' && doneBy === null) return host.call('lesson.doForMe', { step: id });
  if (by === 1) return host.call('lesson.next', null);
  return before ? host.call('lesson.goTo', { step: before.id }) : Promise.resolve(null);
}

function stepTimeline(by: 1 | -1, marks: readonly number[]): void {
  const { moment } = useMoment.getState();
  const { events } = useTimeline.getState().log;
  const reported = events.filter((event) => importanceOf(event) > 10);
  const at = moment.at === 'past' ? moment.time : null;
  const to = stepMoment([...reported.map((event) => event.at), ...marks], at, by);
  const view = useTimeView.getState();
  if (to === null) {
    if (by === 1) view.follow();
    return;
  }
  view.scrubTo(to, Date.now());
  const event = reported.find((item) => item.at === to);
  if (event) chooseEvent(event);
}

/**
 * Listens for a presentation clicker in any window other than the audience's.
 *
 * @param isPresenting whether to also handle the key presses that the audience's window forwards
 */
export function useClicker(isArmed: boolean, isPresenting: boolean): void {
  const move = useMoves();
  useKeys(isArmed, move);
  // Use the live host, so that the clicker also works during a replay. The client that `useHost` returns during a
  // replay has no feeds.
  const host = useLiveHost();
  const onPress = useEffectEvent((pressed: ClickerMove) => move(pressed));
  useEffect(() => {
    if (!isPresenting) return undefined;
    return host.follow('presenter.presses', null, ({ items }) => items.forEach((pressed) => onPress(pressed)));
  }, [host, isPresenting]);
}

/**
 * Listens for the clicker in the audience's window, and forwards its presses to the presenter's window. If no window is
 * presenting, handles them here.
 */
export function useAudienceClicker(hasPresenter: boolean): void {
  const host = useHost();
  const own = useMoves();
  useKeys(true, (move) => {
    if (!hasPresenter) return own(move);
    host.call('presenter.press', { move }).catch(() => {});
    return true;
  });
}

/**
 * Returns a handler for a clicker's commands, such as next or blank. The handler returns whether the command had an
 * effect.
 */
function useMoves(): (move: ClickerMove) => boolean {
  const host = useHost();
  const { step } = useSteps();
  const lecture = useTopic('lecture.run', null) ?? null;
  const asked = useRef<{ at: number; toast: number } | null>(null);
  const leaveLecture = () => {
    const before = asked.current;
    asked.current = null;
    if (before) dismissToast(before.toast);
    if (before && performance.now() - before.at < SECOND_ESCAPE_MS) host.call('lecture.end', null).catch(() => {});
    else {
      const id = toast({ tone: 'plain', title: 'Press Esc again to end the lecture' });
      asked.current = { at: performance.now(), toast: id };
    }
  };
  return (move) => {
    const { blank, spotlight, setBlank, setSpotlight } = usePresenter.getState();
    switch (move) {
      case 'next':
      case 'previous':
        step(move === 'next' ? 1 : -1);
        return true;
      case 'blank':
        setBlank(!blank);
        return true;
      case 'start':
        setBlank(false);
        useTimeView.getState().follow();
        return true;
      case 'leave':
        if (blank) setBlank(false);
        else if (spotlight) setSpotlight(false);
        else if (!isLive()) useTimeView.getState().follow();
        else if (lecture !== null && !lecture.isTrial) leaveLecture();
        else return false;
        return true;
    }
  };
}

function useKeys(isArmed: boolean, take: (move: ClickerMove) => boolean): void {
  const onKey = useEffectEvent((event: KeyboardEvent) => {
    const move = clickerMove(event);
    if (move === null || event.defaultPrevented || isBusy(event, move) || !take(move)) return;
    event.preventDefault();
    event.stopPropagation();
  });
  useEffect(() => {
    if (!isArmed) return undefined;
    const listener = (event: KeyboardEvent) => onKey(event);
    // Use the capture phase, before tables and the timeline consume Page Down.
    addEventListener('keydown', listener, { capture: true });
    return () => removeEventListener('keydown', listener, { capture: true });
  }, [isArmed]);
}

/**
 * Whether the clicker should ignore a key, because a dialog or menu is open or the user is typing. Page Down still
 * works in a single-line field, which has no use for it.
 */
function isBusy(event: KeyboardEvent, move: ClickerMove): boolean {
  if (document.querySelector('[role="dialog"], [role="alertdialog"], [role="menu"]') !== null) return true;
  const target = event.composedPath()[0];
  if (!(target instanceof HTMLElement)) return false;
  if (target.tagName === 'INPUT') return move !== 'next' && move !== 'previous';
  return target.isContentEditable || /^(TEXTAREA|SELECT)$/.test(target.tagName);
}
