import { z } from 'zod';
import { Access, AccessState } from '#broker/cluster/access/model/access.ts';
import { ACCEPTS_LOSS } from '#features/cluster/model/memory-loss.ts';
import { LoginHelp } from '#features/codegen/model/login/login-help.ts';
import { command, topic } from '#platform/protocol/contract.ts';
import { CalloutHelp, RefusedLogin } from './model/callout.ts';
import { AccessAnswer } from './model/may.ts';

/** The contract for the lab's accounts, users and permissions. No topic contains a secret. */
export const access = {
  'access.state': topic({ past: 'none', params: z.null(), value: AccessState }),
  /**
   * Changes accounts, users and permissions while the servers run. A change of the login mode, the encryption or
   * the auth callout restarts the lab. A change to or from operator mode also moves the streams, and keeps the former
   * data as a saved state of the lab.
   */
  'access.write': command({
    effect: 'write',
    input: Access.extend(ACCEPTS_LOSS),
    output: z.object({ how: z.enum(['kept', 'reloaded', 'restarted']), emptied: z.array(z.string()) }),
  }),
  /**
   * Reports what a user may do with a subject, both by evaluating the permissions and by testing on a running server.
   */
  'access.ask': command({
    effect: 'write',
    input: z.object({ user: z.string(), subject: z.string() }),
    output: AccessAnswer,
  }),
  /** What a client needs to log in as this user; `null` is the default user. */
  'access.help': command({ effect: 'read', input: z.object({ user: z.string().nullable() }), output: LoginHelp }),
  /**
   * Issues new TLS certificates for the lab. The same certificate authority signs them, so clients need no new CA file.
   */
  'access.renew': command({ effect: 'write', input: z.null(), output: z.null() }),
};

/** The contract for the auth callout, which `access.write` turns on. */
export const callout = {
  /** What the user's auth callout service needs to connect and to sign its answers; `null` while the callout is off. */
  'access.callout': command({ effect: 'read', input: z.null(), output: CalloutHelp.nullable() }),
  /** The latest logins that were refused while the callout was on, newest first. */
  'access.refusals': topic({ past: 'none', params: z.null(), value: z.array(RefusedLogin) }),
};
