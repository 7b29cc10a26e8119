import { lazyPart } from '#renderer/ui/lazy-part.tsx';

/**
 * The UI for lessons: their list on the Learn screen, the panel of the open lesson, and their command palette entries.
 */
export { backStep, doForMe, foldPanel, lessonOffers, nextStep } from './lesson-actions.ts';
export { BlockText } from './panel/BlockText.tsx';
export { LessonDock } from './panel/LessonDock.tsx';
export { ToFailoverLesson, ToLessons } from './ToLessons.tsx';

/* The list of lessons on the Learn screen. Its code is loaded when it is first shown. */
export const LessonsScreen = lazyPart(async () => (await import('./list/LessonsScreen.tsx')).LessonsScreen);
