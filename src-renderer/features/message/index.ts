import { lazyPart } from '#renderer/ui/lazy-part.tsx';

/** Messages of a stream. */
export const MessagesTab = lazyPart(async () => (await import('./MessagesTab.tsx')).MessagesTab);
export { messageOffers, searchAllOffers, showMessages } from './message-actions.ts';
export { subjectContextMenu, subjectGroup } from './subject-menu.ts';
export { useMissing } from './use-missing.ts';
