import { lazyPart } from '#renderer/ui/lazy-part.tsx';

/**
 * The UI for lessons: their list on the Learn screen, the panel of the open lesson, and their command palette entries.
 */
export { backStep, doForMe, foldPanel, lessonOffers, nextStep } from './lesson-actions.ts';
export { BlockText } from './panel/BlockText.tsx';
export { LessonDock } from './panel/LessonDock.tsx';
export { ToFailoverLesson, ToLessons } from './ToLessons.tsx';

/* The lists of the Learn screen. Their code is loaded when they are first shown. */
export const LessonsScreen = lazyPart(async () => (await import('./list/LessonsScreen.tsx')).LessonsScreen);
export const CoursesScreen = lazyPart(async () => (await import('./courses/CoursesScreen.tsx')).CoursesScreen);
