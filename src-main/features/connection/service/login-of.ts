import { X509Certificate } from 'node:crypto';
import { nkeys } from '@nats-io/transport-node';
import { isJetlabError } from '#basics/errors/errors.ts';
import { connectionId } from '#basics/nats/connection-name.ts';
import { ConnectionColour, type Connection, type ConnectionId } from '#basics/nats/connection.ts';
import { fileText } from '#basics/text/file-text.ts';
import type { Login } from '#broker/cluster/login/index.ts';
import { connectionError } from '../model/errors.ts';
import { parseAddresses, type Addresses } from './addresses.ts';
import { parseContext, type ContextFields, type ContextFile } from './nats-contexts.ts';
import { bytesAt, contentOf, fileAt, secretOf, type Source } from './references.ts';

const JWT = /eyJ[\w-]+\.[\w-]+\.[\w-]+/;
/** The NKey seed of a user, which begins with SU. */
export const SEED = /\bSU[A-Z2-7]{56}\b/;

/**
 * Returns the addresses and the login from the fields of a context, or of a connection made in Jetlab. Reads the files
 * that the fields name.
 *
 * @throws JetlabError with the field or file that cannot be used
 */
export async function readLogin(fields: ContextFields): Promise<{ addresses: string[]; login: Login }> {
  return loginOf(fields);
}

/**
 * Parses pasted text into the fields of a context. The text can be addresses, or the content of a context file or of a
 * credentials file.
 *
 * @throws JetlabError `paste-unknown`, `address-invalid`
 */
export function readPasted(pasted: string): ContextFields {
  const text = pasted.replace(/^\uFEFF/, '').trim();
  if (text.startsWith('{')) {
    const { fields, problem } = parseContext(text, 'The text');
    if (problem !== null) throw connectionError('paste-unknown', { reason: problem });
    return fields;
  }
  const [jwt] = JWT.exec(text) ?? [];
  const [seed] = SEED.exec(text) ?? [];
  if (jwt !== undefined || seed !== undefined) {
    return { ...(jwt !== undefined && { user_jwt: jwt }), ...(seed !== undefined && { user_seed: seed }) };
  }
  if (text === '' || text.startsWith('-----')) {
    throw connectionError('paste-unknown', { reason: 'Jetlab found no address and no credentials in the text.' });
  }
  const { urls, user, password, token } = parseAddresses(text.replace(/^(["'`])(.*)\1$/s, '$2'));
  return {
    url: urls.join(','),
    ...(user !== undefined && { user }),
    ...(password !== undefined && { password }),
    ...(token !== undefined && { token }),
  };
}

/**
 * Returns the connection id of a `nats` CLI context. Spaces are escaped, because the id becomes part of the window's
 * URL.
 */
export function idOf({ name }: Pick<ContextFile, 'name'>): ConnectionId {
  return connectionId('context', name);
}

/** Converts a `nats` CLI context to its entry in the list of connections, which contains no secrets. */
export function describeContext(file: ContextFile): Connection {
  const { fields } = file;
  const found = attempt(() => parseAddresses(fields.url));
  const used = file.problem === null ? attempt(() => loginOf(fields)) : { problem: file.problem };
  return {
    id: idOf(file),
    label: file.name,
    description: fields.description ?? '',
    colour: ConnectionColour.safeParse(fields.color_scheme).data ?? null,
    urls: file.problem === null ? (found.value?.urls ?? []) : [],
    login: kindOf(fields, found.value),
    isSelected: file.isSelected,
    mayChange: false,
    problem: used.problem ?? null,
  };
}

function loginOf(fields: ContextFields): { addresses: string[]; login: Login } {
  refuseUnsupported(fields);
  const { addresses, wantsTls, ...inAddress } = parseAddresses(fields.url);
  const tls = tlsOf(fields);
  const apiPrefix = apiPrefixOf(fields);
  const inboxPrefix = fields.inbox_prefix?.replace(/\.$/, '');
  return {
    addresses,
    login: {
      ...accountOf(fields, inAddress),
      ...((wantsTls || tls) && { tls: tls ?? {} }),
      ...(apiPrefix !== undefined && { apiPrefix }),
      ...(inboxPrefix !== undefined && { inboxPrefix }),
    },
  };
}

/**
 * Selects the login method with the same precedence as the `nats` CLI. Like the CLI, it sends a token in addition to
 * the selected method.
 */
function accountOf(fields: ContextFields, inAddress: Pick<Addresses, 'user' | 'password' | 'token'>): Login {
  const token = inAddress.token ?? (fields.token && secretOf(fields.token));
  const also = token ? { token } : {};
  if (!fields.user) {
    if (fields.creds) return { ...credentialsIn(contentOf(fields.creds)), ...also };
    if (fields.nkey) return { seed: seedIn(contentOf(fields.nkey)), ...also };
    const seed = fields.user_seed && seedIn({ text: secretOf(fields.user_seed), name: 'The field for the seed' });
    const jwt = fields.user_jwt && jwtIn({ text: secretOf(fields.user_jwt), name: 'The field for the JWT' });
    if (jwt || seed) return { ...(jwt && { jwt }), ...(seed && { seed }), ...also };
  }
  const { user = fields.user, password = fields.password && secretOf(fields.password) } = inAddress;
  return { ...(user !== undefined && { user, password: password ?? '' }), ...also };
}

function credentialsIn(source: Source): Login {
  return { jwt: jwtIn(source), seed: seedIn(source) };
}

/**
 * Extracts the JWT from a credentials file. Accepts any line endings and surrounding text. The NATS client is stricter,
 * and refuses some files that were saved on Windows or by an editor.
 */
function jwtIn({ text, name }: Source): string {
  const [jwt] = JWT.exec(text) ?? [];
  if (jwt === undefined) throw connectionError('login-not-in-file', { file: name, wanted: 'JWT of a user' });
  return jwt;
}

function seedIn({ text, name }: Source): string {
  const [seed] = SEED.exec(text) ?? [];
  if (seed === undefined) throw connectionError('login-not-in-file', { file: name, wanted: 'seed of a user (SU…)' });
  try {
    nkeys.fromSeed(new TextEncoder().encode(seed));
    return seed;
  } catch (cause) {
    // The last letters of a seed are a checksum, so a seed that fails here was mistyped.
    throw connectionError('login-not-in-file', { file: name, wanted: 'seed without a typing error' }, { cause });
  }
}

function tlsOf({ ca, cert, key, tls_first }: ContextFields): Login['tls'] {
  // Ignore a certificate without its key, as the `nats` CLI does.
  const own = cert && key ? { cert: certificateAt(cert), key: keyAt(key) } : {};
  const tls = { ...(ca && { ca: certificateAt(ca) }), ...own, ...(tls_first === true && { handshakeFirst: true }) };
  return Object.keys(tls).length === 0 ? undefined : tls;
}

/**
 * Reads a certificate file, and returns it as PEM. Also accepts the binary DER format, which Windows exports and which
 * begins with 0x30.
 */
function certificateAt(path: string): string {
  const { bytes, name } = bytesAt(path);
  try {
    if (bytes[0] === 0x30) return new X509Certificate(bytes).toString();
  } catch (cause) {
    throw connectionError('login-not-in-file', { file: name, wanted: 'certificate' }, { cause });
  }
  const text = fileText(name, bytes);
  if (/-----BEGIN (?:TRUSTED )?CERTIFICATE-----/.test(text)) return text;
  throw connectionError('login-not-in-file', { file: name, wanted: 'certificate' });
}

function keyAt(path: string): string {
  const { text, name } = fileAt(path);
  if (/-----BEGIN (?:\w+ )*PRIVATE KEY-----/.test(text) && !text.includes('ENCRYPTED')) return text;
  throw connectionError('login-not-in-file', { file: name, wanted: 'private key without a passphrase' });
}

function apiPrefixOf({ jetstream_domain, jetstream_api_prefix }: ContextFields): string | undefined {
  return jetstream_domain ? `$JS.${jetstream_domain}.API` : jetstream_api_prefix?.replace(/\.$/, '');
}

/** @throws JetlabError `login-unsupported` */
export function refuseUnsupported(fields: ContextFields): void {
  if (fields.socks_proxy) throw connectionError('login-unsupported', { way: 'socks_proxy' });
  if (fields.windows_cert_store) throw connectionError('login-unsupported', { way: 'windows_cert_store' });
  if (fields.oidc) throw connectionError('login-unsupported', { way: 'oidc' });
  if (fields.nsc) throw connectionError('login-unsupported', { way: 'nsc' });
}

function kindOf(fields: ContextFields, inAddress: Addresses | undefined): Connection['login'] {
  if (fields.user) return 'password';
  if (fields.creds || fields.user_jwt || fields.nsc) return 'credentials';
  if (fields.nkey || fields.user_seed) return 'nkey';
  if (inAddress?.user !== undefined) return 'password';
  if (fields.token || inAddress?.token !== undefined) return 'token';
  return fields.cert && fields.key ? 'certificate' : 'none';
}

function attempt<T>(read: () => T): { value?: T; problem?: string } {
  try {
    return { value: read() };
  } catch (error) {
    if (isJetlabError(error)) return { problem: error.message };
    throw error;
  }
}
