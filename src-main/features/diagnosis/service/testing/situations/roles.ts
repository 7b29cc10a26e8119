import type { SituationContext } from '../situation-context.ts';

/** Connects as one of the users in `ROLES`. */
export const as = (at: SituationContext, user: string) => at.servers.connect({ user, pass: user });

/** Users and mappings for the situations that need them. */
export const ROLES = `
name: doctor
mappings:
  - subject: moved.from
    to: [{ subject: moved.nowhere }]
  - subject: moved.other
    to: [{ subject: taken.new }]
roles:
  - { name: no-deliver, subscribe: { deny: [deliver.>] } }
  - { name: no-inbox, subscribe: { deny: [_INBOX.>] } }
  - { name: no-pull, publish: { deny: [$JS.API.CONSUMER.MSG.NEXT.>] } }
  - { name: no-ack, publish: { deny: [$JS.ACK.>] } }
  - { name: no-publish, publish: { deny: [secret.>] } }
`;
