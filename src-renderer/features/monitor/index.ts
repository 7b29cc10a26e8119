import { lazyPart } from '../../ui/lazy-part.tsx';

/** Logs, connections and configuration of all nodes. */
export { rttWords } from './connections-view.ts';
export { ConfigView } from './ConfigView.tsx';
export { LogView } from './LogView.tsx';

/** Loaded when it is first shown. */
export const MonitorScreen = lazyPart(async () => (await import('./MonitorScreen.tsx')).MonitorScreen);
