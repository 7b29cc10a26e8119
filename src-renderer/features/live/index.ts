import { lazyScreen } from '../../ui/lazy-screen.ts';

/** Live tails over any subjects. */
export { liveOffers, tailSource } from './live-actions.tsx';

/** Loaded when it is first shown. */
export const LiveScreen = lazyScreen(async () => (await import('./LiveScreen.tsx')).LiveScreen);
