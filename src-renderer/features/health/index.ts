import { lazyPart } from '#renderer/ui/lazy-part.tsx';

/** Shows the cluster's health findings, and marks the affected nodes, streams and consumers in their lists. */
export { AlertSettings } from './AlertSettings.tsx';
export { BrowserAlerts } from './BrowserAlerts.tsx';
export { HealthBadge } from './HealthBadge.tsx';
export { HealthMark } from './HealthMark.tsx';
export { openAsset } from './asset-links.tsx';
export { useWorst } from './use-health.ts';

/** The Health tab. Its code is loaded when it is first shown. */
export const HealthTab = lazyPart(async () => (await import('./HealthTab.tsx')).HealthTab);
