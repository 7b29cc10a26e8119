import { basename } from 'node:path';
import { fileURLToPath } from 'node:url';
import { ConnectionColour, type Connection, type ConnectionId } from '#basics/nats/connection.ts';
import { connectionError } from '../model/errors.ts';
import type { AuthMethod, OwnConnection } from '../model/own-connection.ts';
import { parseAddresses } from './addresses.ts';
import { describeContext, readPasted, refuseUnsupported, SEED } from './login-of.ts';
import type { ContextFields } from './nats-contexts.ts';
import { contentOf, fileAt, secretOf } from './references.ts';

const PATH = /^(?:file:\/\/|~?[\\/]|[a-z]:[\\/]).*$/i;

const KINDS: Partial<Record<AuthMethod, Connection['login']>> = {
  password: 'password',
  token: 'token',
  nkey: 'nkey',
  seed: 'nkey',
  creds: 'credentials',
  jwt: 'credentials',
};

/** Converts a connection made in Jetlab to the fields of a `nats` CLI context. */
export function fieldsOf(own: OwnConnection, secret: string | null): ContextFields {
  const { way, user, file } = own;
  return {
    url: own.url,
    ...(way === 'password' && { user, password: secret ?? undefined }),
    ...(way === 'token' && { token: secret ?? undefined }),
    ...(way === 'nkey' && { nkey: file }),
    ...(way === 'creds' && { creds: file }),
    ...(way === 'jwt' && { user_jwt: secret ?? undefined }),
    ...((way === 'seed' || (way === 'jwt' && SEED.test(secret ?? ''))) && { user_seed: secret ?? undefined }),
    ca: own.ca,
    cert: own.cert,
    key: own.key,
    tls_first: own.tlsFirst,
    jetstream_domain: own.domain,
    jetstream_api_prefix: own.apiPrefix || undefined,
    inbox_prefix: own.inboxPrefix || undefined,
  };
}

export function describeOwn(id: ConnectionId, own: OwnConnection): Connection {
  const file = { name: own.name, path: '', isSelected: false, problem: null };
  const described = describeContext({ ...file, fields: fieldsOf(own, null) });
  return { ...described, id, colour: own.colour, login: KINDS[own.way] ?? described.login };
}

interface Pasted {
  found: Partial<OwnConnection>;
  secret: string | null;
}

/**
 * Parses pasted text for the connection form: addresses, a context file or a credentials file, or the path of such a
 * file.
 *
 * @throws JetlabError `paste-unknown`, `address-invalid`, `login-unsupported`, `file-unreadable`
 */
export function pastedConnection(pasted: string): Pasted {
  const text = pasted.trim().replace(/^(["'])(.*)\1$/, '$2');
  if (!PATH.test(text)) return partsOf(readPasted(pasted));
  const path = text.startsWith('file://') ? fileURLToPath(text) : text;
  const source = fileAt(path);
  const content = source.text.trim();
  if (content.startsWith('{')) {
    const { found, secret } = partsOf(readPasted(content));
    return { found: { name: basename(path, '.json'), ...found }, secret };
  }
  // Store the file's path and not its content, so that the connection keeps working when the file is replaced.
  if (/\beyJ/.test(content)) return partsOf({ creds: path });
  if (SEED.test(content)) return partsOf({ nkey: path });
  throw connectionError('paste-unknown', { reason: `${source.name} is no context and has no credentials.` });
}

function partsOf(fields: ContextFields): Pasted {
  refuseUnsupported(fields);
  const { urls, user, password, token } = fields.url === undefined ? { urls: [] } : parseAddresses(fields.url);
  const { secret, ...account } = accountIn({
    ...fields,
    ...(user !== undefined && { user, password }),
    ...(token !== undefined && { token }),
  });
  const found: Record<keyof OwnConnection, unknown> = {
    name: undefined,
    url: urls.join(', '),
    way: undefined,
    user: undefined,
    file: undefined,
    ...account,
    ca: fields.ca,
    cert: fields.cert,
    key: fields.key,
    tlsFirst: fields.tls_first,
    colour: ConnectionColour.safeParse(fields.color_scheme).data,
    domain: fields.jetstream_domain,
    apiPrefix: fields.jetstream_api_prefix,
    inboxPrefix: fields.inbox_prefix,
  };
  const set = Object.entries(found).filter(([, value]) => value !== undefined && value !== '');
  return { found: Object.fromEntries(set) as Partial<OwnConnection>, secret: secret ?? null };
}

/** Returns the login method that the `nats` CLI would prefer among those in the fields. */
function accountIn(fields: ContextFields): Partial<OwnConnection> & { secret?: string | undefined } {
  const { user, password, creds, nkey, user_jwt: jwt, user_seed: seed, token } = fields;
  if (user) return { way: 'password', user, secret: password && secretOf(password) };
  if (creds) return isText(creds) ? { way: 'jwt', secret: contentOf(creds).text } : { way: 'creds', file: creds };
  if (nkey) return isText(nkey) ? { way: 'seed', secret: contentOf(nkey).text } : { way: 'nkey', file: nkey };
  if (jwt) return { way: 'jwt', secret: [jwt, seed ?? ''].map(secretOf).join('\n') };
  if (seed) return { way: 'seed', secret: secretOf(seed) };
  return token ? { way: 'token', secret: secretOf(token) } : {};
}

/** Whether a path field holds the file's content itself, as a `data:` URL. */
function isText(value: string): boolean {
  return /^data:/i.test(value);
}
