import type { LessonSummary } from '#features/teaching/model/lesson/lesson.ts';
import type { NodeStops } from '#features/teaching/model/lesson/node-stops.ts';
import { defineAction, offer, type Offer } from '#renderer/actions/index.ts';
import { isLoadActive } from '#renderer/state/load.ts';
import { navigate } from '#renderer/state/route.ts';
import type { World } from '#renderer/state/world.ts';
import { confirmNodeStops } from '../confirm-node-stops.ts';
import { LESSONS } from './lesson-path.ts';
import { heldPlaces, useLessonView } from './lesson-view.ts';
import { goesOnAt } from './list/lesson-groups.ts';
import { goToPoint } from './point/go-to-point.ts';

/** The lesson that an action starts. */
interface OnLesson {
  id: string;
  title: string;
  from: 'beginning' | 'where-left';
  /** The 1-based number of the step at which to resume; `null` starts from the beginning. */
  step: number | null;
  problems: number;
  stops: NodeStops;
}

export function onLesson(lesson: LessonSummary): OnLesson {
  const { id, title, problems, stops } = lesson;
  const step = goesOnAt(lesson);
  return { id, title, from: step === null ? 'beginning' : 'where-left', step, problems: problems.length, stops };
}

export const startLesson = defineAction<OnLesson>({
  id: 'lesson.start',
  icon: 'play',
  kind: 'plain',
  title: ({ title, from, step }) =>
    from === 'beginning'
      ? step === null
        ? `Start ${title}`
        : `Start ${title} over`
      : `Continue ${title} at step ${step}`,
  detail: () => 'lesson',
  available({ problems }, world) {
    if (problems > 0) return 'Correct the problems in this file first.';
    const open = openLesson(world);
    if (open) return `${open.title} is open. Leave it first.`;
    return world.lab?.phase === 'ready' || 'All nodes must be up. Start them on the Cluster screen.';
  },
  run: ({ id, from, stops }, { host, world }) =>
    confirmNodeStops(host, { what: 'lesson', title: 'Start the lesson', stops }, async () => {
      // Stop the load generator, because a lesson cannot start while it is running. The start button has already warned
      // the user of this.
      if (isLoadActive(world.load)) await host.call('load.stop', null);
      await host.call('lesson.start', { id, from });
      useLessonView.getState().fold(false);
    }),
});

const openLesson = (world: World) => world.topic('lesson.run') ?? null;
const NONE_OPEN = 'No lesson is open.';

export const nextStep = defineAction({
  id: 'lesson.next',
  icon: 'chevron-right',
  kind: 'plain',
  keys: 'Alt+PageDown',
  label: 'Next',
  title: () => 'Next step of the lesson',
  available(_, world) {
    const run = openLesson(world);
    if (run?.at !== 'step') return NONE_OPEN;
    return run.step.next.can || (run.step.next.reason ?? 'This step is not done yet.');
  },
  run: (_, { host }) => host.call('lesson.next', null),
});

export const backStep = defineAction({
  id: 'lesson.back',
  icon: 'chevron-left',
  kind: 'plain',
  keys: 'Alt+PageUp',
  label: 'Back',
  title: () => 'Previous step of the lesson',
  available(_, world) {
    const run = openLesson(world);
    if (run?.at !== 'step') return NONE_OPEN;
    return run.index > 0 || 'This is the first step.';
  },
  run(_, { host, world }) {
    const run = openLesson(world);
    const before = run?.steps[run.index - 1];
    return before && host.call('lesson.goTo', { step: before.id });
  },
});

export const repeatStep = defineAction({
  id: 'lesson.repeat',
  icon: 'restart',
  kind: 'plain',
  label: 'Redo this part',
  title: () => 'Redo this part of the lesson, from the step that sets it up',
  available: (_, world) => openLesson(world)?.at === 'step' || NONE_OPEN,
  run(_, { host, world }) {
    const run = openLesson(world);
    return run ? host.call('lesson.repeat', { step: run.step.id }) : undefined;
  },
});

export const doForMe = defineAction({
  id: 'lesson.doForMe',
  icon: 'play',
  kind: 'plain',
  keys: 'Alt+Enter',
  label: 'Do it for me',
  title: () => 'Do this step of the lesson for me',
  available(_, world) {
    const run = openLesson(world);
    if (run?.at !== 'step') return NONE_OPEN;
    if (run.step.forMe === null) return 'This step needs no action.';
    return (
      run.step.forMe.state === 'offered' || run.step.forMe.state === 'failed' || 'This step is already done or running.'
    );
  },
  run(_, { host, world }) {
    const run = openLesson(world);
    return run ? host.call('lesson.doForMe', { step: run.step.id }) : undefined;
  },
});

export const showPoint = defineAction({
  id: 'lesson.showPoint',
  icon: 'arrow',
  kind: 'plain',
  worksInPast: true,
  label: 'Go there',
  title: () => 'Go to what the lesson points at',
  available: (_, world) =>
    (openLesson(world)?.at === 'step' && openLesson(world)?.step.point != null) ||
    'This step does not point at anything.',
  run(_, { world, host }) {
    const run = openLesson(world);
    if (!run?.step.point) return;
    goToPoint(run.step.point, { ...run, places: heldPlaces(run, useLessonView.getState().held) }, host);
  },
});

export const foldPanel = defineAction({
  id: 'lesson.fold',
  icon: 'book',
  kind: 'plain',
  worksInPast: true,
  keys: 'Alt+End',
  title: () => 'Collapse or expand the lesson panel',
  available: (_, world) => openLesson(world) !== null || NONE_OPEN,
  run() {
    const { isFolded, fold } = useLessonView.getState();
    fold(!isFolded);
  },
});

/** Restores the lab if needed, then closes the lesson. */
export const leaveLesson = defineAction({
  id: 'lesson.leave',
  icon: 'close',
  kind: 'plain',
  label: 'Leave',
  title: () => 'Leave the lesson and restore the lab',
  detail: (_, world) => openLesson(world)?.title ?? '',
  available: (_, world) => (openLesson(world) !== null && openLesson(world)?.at !== 'cleaning') || NONE_OPEN,
  run: (_, { host }) => host.call('lesson.leave', null),
});

export const showLessons = defineAction({
  id: 'lesson.list',
  icon: 'book',
  kind: 'plain',
  worksInPast: true,
  title: () => 'Show the lessons',
  run: () => navigate(LESSONS),
});

/**
 * Returns the command palette's rows: the actions of the open lesson, or else every lesson that can be started or
 * continued.
 */
export function lessonOffers(world: World): Offer[] {
  const words = { words: 'lesson course step' };
  return [
    ...[nextStep, backStep, repeatStep, doForMe, showPoint, foldPanel, leaveLesson].flatMap((action) =>
      offer(action, null, world, words),
    ),
    ...offer(showLessons, null, world, { group: 'places', ...words }),
    ...(world.topic('lesson.list') ?? []).flatMap((lesson) =>
      offer(startLesson, onLesson(lesson), world, {
        words: `lesson lab learn ${lesson.summary}`,
        onlyWhenSought: true,
      }),
    ),
  ];
}
