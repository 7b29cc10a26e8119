/**
 * Shows the replicas of a stream, consumer or bucket on those features' screens. This is a separate entry point,
 * because the Cluster screen itself imports those features.
 */
export { GroupPlates } from './GroupPlates.tsx';
