/** Faults of links, nodes and disks. */
export { clearAllFaults, clearFault } from './clear-actions.ts';
export { ConsumerFaults } from './ConsumerFaults.tsx';
export { crossedLinks, type Cut, cutOf } from './cut-line.ts';
export { cutDrawn } from './cut-drawn.ts';
export { faultAction } from './fault-action.ts';
export { FaultsSet } from './FaultsSet.tsx';
export { faultOffers } from './fault-offers.ts';
export { blackHoleLink, cutLink } from './link-actions.ts';
export { type LinkMark, markLink } from './link-mark.ts';
export { type LinkTarget, siteTarget } from './link-target.ts';
export { LinkFaultsPanel } from './LinkFaultsPanel.tsx';
export { blackHoleNode, isolateNode, rejoinNode } from './node-fault-actions.ts';
export { goesOnAt, isCutOff, isolationOf, markNode, type NodeMark } from './node-mark.ts';
export { NodeFaults } from './NodeFaults.tsx';
export { isSetFault, readLink, setAt, stops, touching } from './read-link.ts';
export { useRttRecorder } from './rtt-store.ts';
export { SplitMenu } from './SplitMenu.tsx';
export { useFaultAnnouncements } from './use-fault-announcements.ts';
