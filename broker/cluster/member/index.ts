/** Adds, evacuates, removes and replaces the nodes of a running cluster, and moves its replicas and leaders. */
export { MemberChanges, type ChangeOptions } from './member-changes.ts';
export type { MemberLab } from './member-lab.ts';
export { restoreSize } from './restore-size.ts';
export { untilReplicated } from './until-replicated.ts';
