import { lazyScreen } from '../../ui/lazy-screen.ts';

/** Object stores. */
export { objectOffers } from './object-actions.tsx';

/** Loaded when it is first shown. */
export const ObjectsScreen = lazyScreen(async () => (await import('./ObjectsScreen.tsx')).ObjectsScreen);
