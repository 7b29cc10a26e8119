import { lazyPart } from '#renderer/ui/lazy-part.tsx';

/**
 * The window's parts for lessons: their list on the Learn screen, the panel next to the screens, and their palette
 * entries.
 */
export { backStep, doForMe, foldPanel, lessonOffers, nextStep } from './lesson-actions.ts';
export { BlockText } from './panel/BlockText.tsx';
export { LessonDock } from './panel/LessonDock.tsx';
export { ToFailoverLesson, ToLessons } from './ToLessons.tsx';

/* Loaded when it is first shown. */
export const LessonsScreen = lazyPart(async () => (await import('./list/LessonsScreen.tsx')).LessonsScreen);
