import { lazyPart } from '#renderer/ui/lazy-part.tsx';

/**
 * The UI for lectures: their list on the Learn screen, the speaker's panel, and the audience's card beside the topology
 * view.
 */
export { lectureOffers } from './lecture-actions.ts';
export { showsFigures, useSceneView } from './use-scene-view.ts';

/* The components are loaded when they are first shown. */
export const LecturesScreen = lazyPart(async () => (await import('./list/LecturesScreen.tsx')).LecturesScreen);
export const LecturePanel = lazyPart(async () => (await import('./panel/LecturePanel.tsx')).LecturePanel);
export const LectureCard = lazyPart(async () => (await import('./card/LectureCard.tsx')).LectureCard);
export const SceneFigures = lazyPart(async () => (await import('./card/SceneFigures.tsx')).SceneFigures);
