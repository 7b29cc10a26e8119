import { lazyPart } from '#renderer/ui/lazy-part.tsx';

/** Key-value buckets. */
export { kvOffers } from './kv-actions.tsx';

/** The screen for key-value buckets. Its code is loaded when it is first shown. */
export const KvScreen = lazyPart(async () => (await import('./KvScreen.tsx')).KvScreen);

/**
 * The dialog that resolves a conflict between two edits of a text. It is loaded at the first conflict, so it needs a
 * `WhenLoaded` around it.
 *
 * @public for optional features
 */
export const MergeDialog = lazyPart(async () => (await import('./entry/MergeDialog.tsx')).MergeDialog);
