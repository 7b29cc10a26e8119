import { lazyScreen } from '../../ui/lazy-screen.ts';

/** Logs, connections and configuration of all nodes. */
export { rttWords } from './connections-view.ts';
export { ConfigView } from './ConfigView.tsx';
export { LogView } from './LogView.tsx';

/** Loaded when it is first shown. */
export const MonitorScreen = lazyScreen(async () => (await import('./MonitorScreen.tsx')).MonitorScreen);
