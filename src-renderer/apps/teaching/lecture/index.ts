import { lazy } from 'react';

/** Entry of the feature: its part of the Lab screen, the speaker's panel, and what the audience sees beside the stage. */
export { lectureOffers } from './lecture-actions.ts';
export { showsFigures, useLectureStage } from './use-lecture-stage.ts';

/* Loaded when they are first shown. */
export const LecturesScreen = lazy(async () => ({
  default: (await import('./list/LecturesScreen.tsx')).LecturesScreen,
}));
export const LecturePanel = lazy(async () => ({ default: (await import('./panel/LecturePanel.tsx')).LecturePanel }));
export const LectureCard = lazy(async () => ({ default: (await import('./card/LectureCard.tsx')).LectureCard }));
export const SceneFigures = lazy(async () => ({ default: (await import('./card/SceneFigures.tsx')).SceneFigures }));
