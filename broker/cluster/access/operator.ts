import { parseDuration } from '#basics/text/duration.ts';
import type { ConfMap } from '../config/conf-text.ts';
import { jwtJetStream } from '../config/limits.ts';
import { SYSTEM_ACCOUNT, SYSTEM_USER } from '../config/server-config.ts';
import type { Limits } from '../limits/model/limits.ts';
import { calloutIssuer } from './callout.ts';
import { keyOf, seedOf, type KeyPair } from './keys.ts';
import { LAB_ACCOUNT, LAB_USER, type Share } from './model/access.ts';
import { CALLOUT_ACCOUNT, CALLOUT_USER, SENTINEL_USER } from './model/callout.ts';
import { accountsOf, loginOf, type AccountExtras, type LabAccess } from './model/lab-access.ts';
import type { PlannedRole } from './model/roles.ts';

/** A fixed issue time, so that a JWT changes only if its content does. */
const ISSUED_AT = Date.UTC(2026, 0, 1) / 1_000;

const UNLIMITED = { subs: -1, data: -1, payload: -1 };
/**
 * The limits of an account, each set to unlimited. A missing limit would be 0, and an account with 0 connections
 * refuses every client.
 */
const LIMITS = { ...UNLIMITED, imports: -1, exports: -1, wildcards: true, conn: -1, leaf: -1 };

type AccountClaims = Record<string, unknown> & { signing_keys?: unknown[] };

/**
 * Returns the server configuration for operator mode, with each account as a JWT that the operator has signed.
 *
 * @param limits the JetStream limits of the account LAB
 */
export function operatorMap(extras: AccountExtras, access: LabAccess, limits: Limits): ConfMap {
  const issuers = access.callout ? [calloutIssuer(access)] : [];
  const operator = keyOf(access.root, 'operator', 'jetlab');
  const signed = (name: string, nats: AccountClaims): [string, string] => {
    const [id, signer] = [accountPublicKey(access, name), accountKey(access, name).getPublicKey()];
    const keys = id === signer ? {} : { signing_keys: [...(nats.signing_keys ?? []), signer] };
    return [id, makeJwt(id, operator, { name, nats: { ...nats, ...keys, type: 'account', version: 2 } })];
  };
  return {
    operator: makeJwt(operator.getPublicKey(), operator, { name: 'jetlab', nats: { type: 'operator', version: 2 } }),
    system_account: accountPublicKey(access, SYSTEM_ACCOUNT),
    resolver: 'MEMORY',
    resolver_preload: Object.fromEntries([
      signed(SYSTEM_ACCOUNT, { limits: LIMITS }),
      ...(access.callout ? [signed(CALLOUT_ACCOUNT, calloutClaims(access))] : []),
      ...accountsOf(extras, access).map(({ name, mappings, roles }) =>
        signed(name, {
          limits: { ...LIMITS, ...jwtJetStream(name === LAB_ACCOUNT ? limits : {}) },
          exports: exportsOf(access.shares, name),
          imports: access.shares.filter(({ to }) => to === name).map((share) => importOf(access, share)),
          mappings: Object.fromEntries(
            mappings.map(({ subject, to }) => [subject, to.map((item) => ({ weight: 100, ...item }))]),
          ),
          signing_keys: [...roles.map((role) => scopeOf(access, role)), ...issuers],
        }),
      ),
    ]),
  };
}

export function accountPublicKey(access: LabAccess, name: string): string {
  return new Map(Object.entries(access.accountKeys ?? {})).get(name) ?? accountKey(access, name).getPublicKey();
}

/** The key that signs for an account. */
function accountKey(access: LabAccess, name: string): KeyPair {
  return keyOf(access.root, 'account', name);
}

/** Makes the JWT of a user. It names the account if another key than the account's own signs it. */
function userJwt(
  access: LabAccess,
  { user, account, issuer = accountKey(access, account) }: { user: KeyPair; account: string; issuer?: KeyPair },
  { nats, ...claims }: Claims,
): string {
  const id = accountPublicKey(access, account);
  const named = issuer.getPublicKey() === id ? {} : { issuer_account: id };
  return makeJwt(user.getPublicKey(), issuer, { ...claims, nats: { ...nats, ...named, type: 'user', version: 2 } });
}

/**
 * The JWT and the seed of a user. The user's permissions are stored in the account, under a scoped signing key. So
 * changing them needs no new credentials, and a removed user cannot log in.
 *
 * @param isFree the user has no permission limits, like the users of Jetlab itself
 */
export function credentialsOf(access: LabAccess, account: string, user: string, isFree: boolean) {
  const key = keyOf(access.root, 'user', user);
  const { expires } = loginOf(access, user);
  const signing = { user: key, account, ...(!isFree && { issuer: scopeKey(access, user) }) };
  const jwt = userJwt(access, signing, {
    name: user,
    ...(expires === null ? {} : { exp: Math.floor(Date.parse(expires) / 1_000) }),
    nats: isFree ? UNLIMITED : {},
  });
  return { jwt, seed: seedOf(key) };
}

/**
 * Returns a bearer JWT for the user "lab", with which a client logs in without a signature. This is needed because an
 * MQTT client can only send a password, and a web page should not hold a seed.
 */
export function bearerJwt(access: LabAccess): string {
  const nats = { ...UNLIMITED, bearer_token: true };
  return userJwt(
    access,
    { user: keyOf(access.root, 'user', LAB_USER), account: LAB_ACCOUNT },
    { name: LAB_USER, nats },
  );
}

export function systemCredentials(access: LabAccess) {
  return credentialsOf(access, SYSTEM_ACCOUNT, SYSTEM_USER, true);
}

/**
 * Returns the credentials with which a client triggers the auth callout in operator mode. They grant no permissions.
 * The client sends its password or token along with them, for the callout service to check.
 */
export function sentinelCredentials(access: LabAccess) {
  const key = keyOf(access.root, 'user', SENTINEL_USER);
  const nothing = { deny: ['>'] };
  const nats = { ...UNLIMITED, pub: nothing, sub: nothing, bearer_token: true };
  return {
    jwt: userJwt(access, { user: key, account: CALLOUT_ACCOUNT }, { name: 'sentinel', nats }),
    seed: seedOf(key),
  };
}

/**
 * Returns the JWT claims of the callout service's account. The service can assign a client to any account that lists
 * the service's key among its signing keys.
 */
function calloutClaims(access: LabAccess): AccountClaims {
  const service = keyOf(access.root, 'user', CALLOUT_USER).getPublicKey();
  return {
    limits: LIMITS,
    signing_keys: [calloutIssuer(access)],
    authorization: { auth_users: [service], allowed_accounts: ['*'], xkey: access.callout?.xkey },
  };
}

function scopeKey(access: LabAccess, user: string): KeyPair {
  return keyOf(access.root, 'account', `user/${user}`);
}

function scopeOf(access: LabAccess, role: PlannedRole): object {
  const { publish, subscribe, allow_responses: responses } = role;
  const { max = 1, expires = '2m' } = typeof responses === 'object' ? responses : {};
  const template = {
    ...UNLIMITED,
    ...(publish && { pub: { allow: publish.allow, deny: publish.deny } }),
    ...(subscribe && { sub: { allow: subscribe.allow, deny: subscribe.deny } }),
    ...(responses && { resp: { max, ttl: parseDuration(expires) } }),
  };
  return { kind: 'user_scope', key: scopeKey(access, role.name).getPublicKey(), role: role.name, template };
}

function exportsOf(shares: readonly Share[], account: string): object[] {
  const own = shares.filter(({ from }) => from === account);
  const unique = new Map(
    own.map(({ kind, subject }) => [`${kind} ${subject}`, { name: subject, subject, type: kind }]),
  );
  return [...unique.values()];
}

function importOf(access: LabAccess, { kind, subject, from, as }: Share): object {
  const account = accountPublicKey(access, from);
  return { name: as ?? subject, subject, account, type: kind, ...(as !== null && { local_subject: numbered(as) }) };
}

/**
 * Replaces each `*` of a subject with `$1`, `$2` and so on, which is how a JWT refers to the wildcards of the original
 * subject.
 */
function numbered(subject: string): string {
  let at = 0;
  return subject.replaceAll(/(?<=^|\.)\*(?=\.|$)/g, () => `$${(at += 1)}`);
}

type Claims = { name: string; nats: object; exp?: number };

function makeJwt(sub: string, issuer: KeyPair, claims: Claims): string {
  const body = { jti: sub, iat: ISSUED_AT, iss: issuer.getPublicKey(), sub, ...claims };
  const text = [{ typ: 'JWT', alg: 'ed25519-nkey' }, body].map((part) => base64url(JSON.stringify(part))).join('.');
  return `${text}.${base64url(issuer.sign(Buffer.from(text)))}`;
}

function base64url(value: string | Uint8Array): string {
  return Buffer.from(value).toString('base64url');
}
