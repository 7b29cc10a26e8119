import { lazyPart } from '#renderer/ui/lazy-part.tsx';

/** What the first screen offers a newcomer. */
export { FirstStepsStrip } from './FirstStepsStrip.tsx';

/** Loaded lazily, only while a step is offered, because it imports the code of the sample programs. */
export const FirstSteps = lazyPart(async () => (await import('./FirstSteps.tsx')).FirstSteps);
