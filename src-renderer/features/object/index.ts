import { lazyPart } from '#renderer/ui/lazy-part.tsx';

/** Object stores. */
export { objectOffers } from './object-actions.tsx';

/** The screen for object stores. Its code is loaded when it is first shown. */
export const ObjectsScreen = lazyPart(async () => (await import('./ObjectsScreen.tsx')).ObjectsScreen);
