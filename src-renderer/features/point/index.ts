import { lazy } from 'react';

/** The door of the feature: a ring around the element that Jetlab points at. */
export { usePointed } from './pointed.ts';

/** Loaded when it is first shown. */
export const PointRing = lazy(async () => ({ default: (await import('./PointRing.tsx')).PointRing }));
