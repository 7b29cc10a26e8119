/** Clients with a deliberate fault. */
export { type FaultyClient, openFaultyClient } from './faulty-client.ts';
export { type ClientPlan, MARK_HEADER, type Wrong } from './protocol.ts';
export type { Taken } from './member-protocol.ts';
export { launchMember, type Member } from './member.ts';
