/** Elections as Jetlab hears them. */
import { lazy } from 'react';

export { ElectionLayer } from './ElectionLayer.tsx';
export { ElectionNews } from './ElectionNews.tsx';
export { HeardEntries } from './HeardEntries.tsx';

export const ElectionReplay = lazy(async () => ({ default: (await import('./ElectionReplay.tsx')).ElectionReplay }));
