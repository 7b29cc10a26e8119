import { create } from 'zustand';
import type { LessonRun } from '#features/teaching/model/lesson/lesson.ts';

const KEY = 'jetlab.lessonWidth';
export const NARROWEST = 280;
export const WIDEST = 480;

/** How this window shows the lesson panel. The host does not save it, because two windows can differ. */
interface LessonViewState {
  isFolded: boolean;
  showsAllSteps: boolean;
  /** The width of the panel in CSS pixels, without scaling. */
  width: number;
  /**
   * Which nodes were leader and follower at the start of the lesson's current step. The step keeps highlighting these
   * nodes even if a new leader is elected.
   */
  held: { step: string; places: LessonRun['places'] } | null;
  hold: (run: LessonRun) => void;
  fold: (isFolded: boolean) => void;
  showAllSteps: (isShown: boolean) => void;
  resize: (width: number) => void;
}

export const useLessonView = create<LessonViewState>((set) => ({
  isFolded: false,
  showsAllSteps: false,
  width: within(Number(globalThis.localStorage?.getItem(KEY) ?? 340) || 340),
  held: null,
  hold: ({ id, startedAt, step, places }) =>
    set(({ held }) => {
      const key = keyOf({ id, startedAt, step });
      return held?.step === key && held.places.leader !== null ? {} : { held: { step: key, places } };
    }),
  fold: (isFolded) => set({ isFolded }),
  showAllSteps: (showsAllSteps) => set({ showsAllSteps }),
  resize(wanted) {
    const width = within(wanted);
    localStorage.setItem(KEY, String(width));
    set({ width });
  },
}));

function within(width: number): number {
  return Math.round(Math.min(WIDEST, Math.max(NARROWEST, width)));
}

/**
 * Returns the nodes and streams to use for a step's highlight. `leader` and `follower` are the nodes that had these
 * roles when the step began. All other entries are current.
 */
export function heldPlaces(run: LessonRun, held: LessonViewState['held']): LessonRun['places'] {
  if (held === null || held.step !== keyOf(run)) return run.places;
  return { ...run.places, leader: held.places.leader, follower: held.places.follower };
}

function keyOf({ id, startedAt, step }: Pick<LessonRun, 'id' | 'startedAt' | 'step'>): string {
  return `${id} ${startedAt} ${step.id}`;
}
