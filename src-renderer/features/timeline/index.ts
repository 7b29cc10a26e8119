/** The timeline below every screen, and the reconstruction of the cluster's state at a past moment. */
export { clusterAt, type PastCluster, type PastNode } from './cluster-at.ts';
export { EventStrip } from './EventStrip.tsx';
export { chooseEvent, momentAfter } from './step-events.ts';
export { timeEnd, useTimeView } from './time-view.ts';
export { timeAt, xOf } from './time-window.ts';
export { TimelineDock } from './TimelineDock.tsx';
export { timelineOffers } from './timeline-offers.ts';
