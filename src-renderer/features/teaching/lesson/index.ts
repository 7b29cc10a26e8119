import { lazyPart } from '#renderer/ui/lazy-part.tsx';

/** Entry of the feature: its part of the Learn screen, the panel next to the screens, and its palette entries. */
export { backStep, doForMe, foldPanel, lessonOffers, nextStep } from './lesson-actions.ts';
export { BlockText } from './panel/BlockText.tsx';
export { LessonDock } from './panel/LessonDock.tsx';
export { ToFailoverLesson, ToLessons } from './ToLessons.tsx';

/* Loaded when it is first shown. */
export const LessonsScreen = lazyPart(async () => (await import('./list/LessonsScreen.tsx')).LessonsScreen);
