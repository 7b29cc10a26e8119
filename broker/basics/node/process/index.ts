/** The user's own commands as processes: starting them, ending them with their children, and knowing their connections. */

export { outliveErrors } from './outlive-errors.ts';
export { ProcessGroup, type Launch } from './process-group.ts';
export { FINDS_OWNERS_QUICKLY, ownerOfSocket } from './socket-owner.ts';
export type { Owner } from './socket.ts';
