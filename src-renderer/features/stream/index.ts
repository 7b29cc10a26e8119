import { lazyPart } from '#renderer/ui/lazy-part.tsx';

/** The Streams screen. Also exports the preview of what a deletion would remove, which the bucket dialogs use too. */
export { LossesView } from './dialogs/LossesView.tsx';
export { useLosses } from './dialogs/use-losses.ts';
export { undoToast } from './snapshots/undo.tsx';
export { newStream, ordersExample, streamOffers } from './stream-actions.tsx';

/** The Streams screen. Its code is loaded when it is first shown. */
export const StreamsScreen = lazyPart(async () => (await import('./StreamsScreen.tsx')).StreamsScreen);
