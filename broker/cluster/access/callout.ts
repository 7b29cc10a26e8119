import { createHmac } from 'node:crypto';
import type { ConfMap } from '../config/conf-text.ts';
import { keyOf, type KeyPair } from './keys.ts';
import { LAB_USER } from './model/access.ts';
import { CALLOUT_ACCOUNT, CALLOUT_USER } from './model/callout.ts';
import type { LabAccess } from './model/lab-access.ts';

/**
 * The names of the auth callout service's files in the access folder. The `@` prevents a clash with the credentials
 * file of a user.
 */
export const CALLOUT_FILES = {
  password: 'callout@service.password',
  creds: 'callout@service.creds',
  issuer: 'callout@issuer.nk',
  sentinel: 'callout@client.creds',
};

/**
 * Returns the default key pair with which the auth callout service signs its responses. It is not used if the user has
 * configured another issuer.
 */
export function ownIssuer(access: LabAccess): KeyPair {
  return keyOf(access.root, 'account', 'callout/issuer');
}

/** The public key with which the servers verify the responses of the auth callout service. */
export function calloutIssuer(access: LabAccess): string {
  return access.callout?.issuer ?? ownIssuer(access).getPublicKey();
}

/** The password of the auth callout service outside operator mode. It stays the same across restarts. */
export function calloutPassword(access: LabAccess): string {
  return createHmac('sha256', access.root).update('callout/password').digest('hex').slice(0, 32);
}

/**
 * Returns the configuration for an auth callout outside operator mode: the callout service's account, and the
 * `authorization` block. Both are empty if the lab has no callout.
 */
export function calloutMaps(access: LabAccess): { accounts: ConfMap; top: ConfMap } {
  if (!access.callout) return { accounts: {}, top: {} };
  const { xkey } = access.callout;
  const callout = {
    issuer: calloutIssuer(access),
    account: CALLOUT_ACCOUNT,
    // These users bypass the callout. The user "lab" is among them because edges log in as "lab", and the servers send
    // every leaf connection to the callout unless its user is listed here.
    auth_users: [CALLOUT_USER, LAB_USER],
    // List only the callout service's own account, so that the servers call the service only for logins that their
    // configuration does not accept. Jetlab can then log in while the service is down, and users can be added or
    // removed without a server restart.
    allowed_accounts: [CALLOUT_ACCOUNT],
    ...(xkey !== undefined && { xkey }),
  };
  return {
    accounts: { [CALLOUT_ACCOUNT]: { users: [{ user: CALLOUT_USER, password: calloutPassword(access) }] } },
    top: { authorization: { auth_callout: callout } },
  };
}
