import type { WindowFeature } from '#renderer/features/feature.ts';
import { lazyPart } from '#renderer/ui/lazy-part.tsx';

/**
 * The trial feature. It adds a button to each connected program that puts the program through several situations, like
 * `jetlab try`.
 */
export const trial: WindowFeature = {
  slots: { 'program.more': lazyPart(async () => (await import('./TryButton.tsx')).TryButton) },
};
