/** The faults that Jetlab can inject, and the checks that prove their effect. */
export { ClusterContext, type ClusterContextOptions } from './cluster-context.ts';
export { type EndedBy, FaultInjector, type InjectOptions } from './fault-injector.ts';
export type { MarkedMessage } from './marked-message.ts';
export type { FaultTarget } from './fault.ts';
