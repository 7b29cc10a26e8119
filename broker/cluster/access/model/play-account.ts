import type { AccountExtras, LabAccess } from './lab-access.ts';

/** The name of the account in which Play runs a design. The name is reserved: no other account can have it. */
export const PLAY_ACCOUNT = 'jetlab@play';

/** The prefix of the connection names of stand-ins, the clients that simulate a design's services. */
export const STAND_IN_NAME = 'jetlab-stand-in';

/** Returns the lab's access settings, plus the account in which Play runs a design unless `play` is `null`. */
export function withPlayAccount(access: LabAccess, play: AccountExtras | null): LabAccess {
  return play === null ? access : { ...access, tenants: [...access.tenants, { name: PLAY_ACCOUNT, ...play }] };
}
