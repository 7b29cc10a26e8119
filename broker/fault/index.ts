/** The faults that Jetlab can set, and their proofs. */
export { ClusterStage, type ClusterStageOptions } from './cluster-stage.ts';
export { type EndedBy, FaultDesk, type InjectOptions } from './fault-desk.ts';
export type { MarkedMessage } from './marked-message.ts';
export type { Target } from './fault.ts';
