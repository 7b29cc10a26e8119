import { lazy } from 'react';

/** Messages of a stream. */
export const MessagesTab = lazy(async () => ({ default: (await import('./MessagesTab.tsx')).MessagesTab }));
export { messageOffers } from './message-actions.tsx';
