import { NO_LOGIN_HELP, type Destination, type LoginHelp } from '#features/codegen/model/login/login-help.ts';
import { parseAddresses } from './addresses.ts';
import type { ContextFields } from './nats-contexts.ts';
import { pathIn } from './references.ts';

/**
 * Returns what a program needs to connect with the settings of this context or connection. The result has no secrets:
 * programs read passwords and tokens from environment variables, and all other secrets from files.
 *
 * @throws JetlabError `address-invalid`
 */
export function destinationOf(fields: ContextFields): Destination {
  const { urls, user = fields.user, token = fields.token } = parseAddresses(fields.url);
  const { ca, cert, key } = fields;
  const own = cert && key ? { cert: pathIn(cert), key: pathIn(key) } : {};
  const account = user ? { user } : { ...fileOf(fields), hasToken: Boolean(token) };
  const { jetstream_domain: domain, jetstream_api_prefix: apiPrefix, inbox_prefix: inboxPrefix, tls_first } = fields;
  return {
    servers: urls,
    login: { ...NO_LOGIN_HELP, ...account, ...(ca && { ca: pathIn(ca) }), ...own },
    ...(domain && { domain }),
    ...(apiPrefix && { apiPrefix }),
    ...(inboxPrefix && { inboxPrefix }),
    ...(tls_first && { tlsFirst: true }),
  };
}

/**
 * Selects the login file with the same precedence as the `nats` CLI. If the secret is not stored in a file, returns a
 * placeholder name such as `user.creds`.
 */
function fileOf({ creds, nkey, user_jwt, user_seed }: ContextFields): Partial<LoginHelp> {
  if (creds) return { creds: pathIn(creds) ?? 'user.creds' };
  if (nkey) return { nkey: pathIn(nkey) ?? 'user.nk' };
  if (user_jwt) return { creds: 'user.creds' };
  return user_seed ? { nkey: 'user.nk' } : {};
}
