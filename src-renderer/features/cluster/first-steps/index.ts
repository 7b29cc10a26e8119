import { lazyPart } from '#renderer/ui/lazy-part.tsx';

/** The "Get started" steps that the Cluster screen offers to a new user. */
export { FirstStepsStrip } from './FirstStepsStrip.tsx';

/** Loaded lazily, only while a step is offered, because it imports the code of the sample programs. */
export const FirstSteps = lazyPart(async () => (await import('./FirstSteps.tsx')).FirstSteps);
