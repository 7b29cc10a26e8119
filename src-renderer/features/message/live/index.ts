import { lazyPart } from '#renderer/ui/lazy-part.tsx';

/** The Live screen, which shows messages on any subject as they arrive. */
export { liveOffers, tailSource } from './live-actions.tsx';
export { LiveTabs, prefersMessages } from './LiveTabs.tsx';

/** The Live screen. Its code is loaded when it is first shown. */
export const LiveScreen = lazyPart(async () => (await import('./LiveScreen.tsx')).LiveScreen);
