import { isIPv6 } from 'node:net';
import type { JetlabError } from '#basics/errors/errors.ts';
import { connectionError } from '../model/errors.ts';

/** The parsed addresses of a connection. */
export interface Addresses {
  /** `host:port`, or a URL that begins with `ws://` or `wss://`, as `dial` takes them. */
  addresses: string[];
  /** The addresses for display: with their scheme, and without user and password. */
  urls: string[];
  /** At least one address begins with `tls://`. */
  wantsTls: boolean;
  /**
   * The user name in the address. If the address has a name but no password, the name is returned as `token` instead.
   */
  user?: string;
  password?: string;
  token?: string;
}

/** The address to use if a `nats` CLI context has none. */
const DEFAULT = 'nats://127.0.0.1:4222';
const PORTS: Record<string, number> = { nats: 4222, tls: 4222, ws: 80, wss: 443 };

/**
 * Parses addresses, and extracts the user, the password and `tls://`, which the NATS client would ignore.
 *
 * @param text one or more addresses, separated by commas or spaces
 * @throws JetlabError `address-invalid`
 */
export function parseAddresses(text = DEFAULT): Addresses {
  const parts = text.split(/[\s,]+/).filter((part) => part !== '');
  const all = parts.map((part) => parseAddress(part));
  const [first] = all;
  if (!first) throw invalid('The address', 'it is empty');
  if (new Set(all.map(({ isWeb }) => isWeb)).size > 1) {
    throw invalid('The list of addresses', 'WebSocket addresses (ws, wss) and others cannot be mixed');
  }
  const logins = new Map(all.flatMap(({ login }) => (login ? [[JSON.stringify(login), login] as const] : [])));
  if (logins.size > 1) throw invalid('The list of addresses', 'they have different users or passwords');
  return {
    addresses: all.map(({ address }) => address),
    urls: all.map(({ url }) => url),
    wantsTls: all.some(({ scheme }) => scheme === 'tls'),
    ...[...logins.values()][0],
  };
}

/**
 * Parses one address.
 *
 * @throws JetlabError `address-invalid`
 */
export function parseAddress(text: string) {
  const [, typed, userInfo, rest = ''] = /^(?:([a-z][a-z\d+.-]*):\/\/)?(?:(.*)@)?(.*)$/i.exec(text) ?? [];
  // Do not quote an address with `@` in an error, because it may contain a password.
  const shown = text.includes('@') ? 'The address' : `The address ${text}`;
  const scheme = (typed ?? 'nats').toLowerCase();
  const port = PORTS[scheme];
  if (port === undefined) throw invalid(shown, `Jetlab connects to nats, tls, ws and wss, not to ${scheme}`);
  const bare = isIPv6(rest) ? `[${rest}]` : rest;
  const [, host, given, path = ''] = /^(\[[^\]]+\]|[^:/?#[\]]+)(?::(\d{1,5}))?(\/.*)?$/.exec(bare) ?? [];
  if (host === undefined) throw invalid(shown, 'it must be HOST:PORT');
  if (Number(given ?? port) > 65_535 || Number(given ?? port) === 0) {
    throw invalid(shown, 'a port is from 1 to 65535');
  }
  const isWeb = scheme.startsWith('ws');
  const hostPort = `${host}:${given ?? port}`;
  const url = `${scheme}://${hostPort}${isWeb ? path.replace(/^\/$/, '') : ''}`;
  return {
    scheme,
    isWeb,
    url,
    address: isWeb ? url : hostPort,
    login: userInfo ? loginIn(userInfo) : null,
    host: host.replaceAll(/[[\]]/g, ''),
    port: Number(given ?? port),
  };
}

function loginIn(userInfo: string): Pick<Addresses, 'user' | 'password' | 'token'> {
  const colon = userInfo.indexOf(':');
  if (colon === -1) return { token: decoded(userInfo) };
  return { user: decoded(userInfo.slice(0, colon)), password: decoded(userInfo.slice(colon + 1)) };
}

/** URL-decodes the text, or returns it unchanged if that fails: a `%` may be a literal character of a password. */
function decoded(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}

function invalid(what: string, reason: string): JetlabError {
  return connectionError('address-invalid', { what, reason });
}
