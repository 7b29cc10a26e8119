import { lazy } from 'react';

/** The way from an empty lab to a first failover. */
export { failoverOffers, showFailover } from './show-failover.ts';

/** Loaded when it is first shown. */
export const FailoverGuide = lazy(async () => ({ default: (await import('./FailoverGuide.tsx')).FailoverGuide }));
