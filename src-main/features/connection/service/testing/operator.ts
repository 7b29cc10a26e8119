import { nkeys } from '@nats-io/transport-node';

type KeyPair = ReturnType<typeof nkeys.createUser>;

const base64url = (value: string | Uint8Array): string => Buffer.from(value).toString('base64url');

/** A JWT of NATS, signed with an NKey. */
function makeJwt(subject: KeyPair, issuer: KeyPair, nats: object, claims: object = {}): string {
  const times = { iat: Math.floor(Date.now() / 1_000), ...claims };
  const body = { jti: subject.getPublicKey(), iss: issuer.getPublicKey(), sub: subject.getPublicKey(), ...times, nats };
  const text = `${base64url('{"typ":"JWT","alg":"ed25519-nkey"}')}.${base64url(JSON.stringify(body))}`;
  return `${text}.${base64url(issuer.sign(Buffer.from(text)))}`;
}

const unlimited = { subs: -1, data: -1, payload: -1 };
const limits = {
  ...unlimited,
  imports: -1,
  exports: -1,
  wildcards: true,
  conn: -1,
  leaf: -1,
  mem_storage: -1,
  disk_storage: -1,
  streams: -1,
  consumer: -1,
};

/**
 * Creates a NATS operator with one account for tests. Returns a server configuration for it, and a function that
 * creates credentials for the account's users.
 *
 * @param own the account's limits, with the field names of an account JWT
 */
export function makeOperator(own: object = {}) {
  const [operator, system, account] = [nkeys.createOperator(), nkeys.createAccount(), nkeys.createAccount()];
  const accounts = [
    {
      key: system,
      jwt: makeJwt(system, operator, {
        limits: { ...limits, mem_storage: 0, disk_storage: 0 },
        type: 'account',
        version: 2,
      }),
    },
    { key: account, jwt: makeJwt(account, operator, { limits: { ...limits, ...own }, type: 'account', version: 2 }) },
  ];
  return {
    account: account.getPublicKey(),
    config: `
      operator: "${makeJwt(operator, operator, { type: 'operator', version: 2 })}"
      system_account: "${system.getPublicKey()}"
      resolver: MEMORY
      resolver_preload: { ${accounts.map(({ key, jwt }) => `${key.getPublicKey()}: "${jwt}"`).join(', ')} }`,
    /**
     * Creates a user of the account.
     *
     * @param claims additional JWT claims, such as `exp`
     */
    user(claims: object = {}): { jwt: string; seed: string } {
      const user = nkeys.createUser();
      const jwt = makeJwt(user, account, { ...unlimited, type: 'user', version: 2 }, claims);
      return { jwt, seed: new TextDecoder().decode(user.getSeed()) };
    },
  };
}
