import { lookup } from 'node:dns/promises';
import type { Socket } from 'node:net';
import type { Duplex } from 'node:stream';
import { createWebSocketStream, WebSocket } from 'ws';
import { isJetlabError, type JetlabError } from '#basics/errors/errors.ts';
import { toErrorData } from '#basics/errors/to-error-data.ts';
import type { Login } from '#broker/cluster/login/index.ts';
import { trustSystemAuthorities } from '#platform/nats/authorities.ts';
import type { Diagnosis, ServerDiagnosis } from '../../model/diagnosis.ts';
import { connectionError } from '../../model/errors.ts';
import { parseAddress } from '../addresses.ts';
import { askJetStream, checkJetStream, checkPermissions, deniedIn } from './ask-jetstream.ts';
import { checkCertificate, encrypt, ownCertificateProblem } from './encrypt.ts';
import { INFO, isForServers, parseInfo, type ServerInfo } from './info.ts';
import { logIn } from './log-in.ts';
import { Probe, type LookUp } from './probe.ts';
import type { RawConnection } from './raw-connection.ts';
import { Steps } from './steps.ts';
import { wrongPort } from './wrong-port.ts';

/** How long to wait for the server's INFO. A server sends it at once, unless it expects the TLS handshake first. */
const INFO_TIMEOUT_MS = 1_500;

interface Options {
  withinMs: number;
  /** Resolves a host name. The default is the system's resolver. */
  lookUp?: LookUp;
}

/**
 * Tests a connection step by step to find the cause of a failure, because the client library mostly reports only
 * "timeout". The first steps use raw sockets: host name, port, protocol, encryption, certificate and login. The last
 * two, JetStream and permissions, connect with the client library, as Jetlab does.
 *
 * The login is sent only after the certificate is verified, and never in clear text if the user asked for TLS.
 */
export async function examine(addresses: readonly string[], login: Login, options: Options): Promise<Diagnosis> {
  const servers = await Promise.all(addresses.map((address) => examineServer(address, login, options)));
  return { works: servers.some(({ problem }) => problem === null), servers };
}

async function examineServer(address: string, login: Login, options: Options): Promise<ServerDiagnosis> {
  const began = performance.now();
  const endpoint = parseAddress(address);
  const steps = new Steps();
  let info: ServerInfo | null = null;
  let problem: ServerDiagnosis['problem'] = null;
  using probe = new Probe(endpoint, login, options.withinMs);
  try {
    const { lookUp = lookup } = options;
    await steps.run(
      'name',
      () => probe.lookUp(lookUp),
      (found) => `${endpoint.host} is ${found}.`,
    );
    const open = await steps.run(
      'port',
      () => probe.reach(),
      () => `Port ${endpoint.port} is open.`,
    );
    const greeted = await greet(open, probe, steps);
    info = greeted.info;
    await steps.run('login', () => logIn(greeted.connection, greeted.info, probe), String);
    const answers = await askJetStream(probe);
    if (!deniedIn(answers)) await steps.run('jetstream', () => checkJetStream(answers, probe), String);
    await steps.run('permissions', () => checkPermissions(answers, probe), String);
  } catch (error) {
    const isUnknownIssuer = isJetlabError(error, 'certificate-untrusted') && login.tls?.ca === undefined;
    if (isUnknownIssuer && trustSystemAuthorities()) {
      return examineServer(address, login, { ...options, withinMs: probe.left() });
    }
    problem = toErrorData(error, `The test of ${endpoint.url}`);
  }
  const server = info && { name: info.server_name, version: info.version, cluster: info.cluster ?? null };
  return { url: endpoint.url, steps: steps.all, problem, server, tookMs: Math.round(performance.now() - began) };
}

/** Runs the steps before the login: protocol (the NATS greeting), encryption and certificate. */
async function greet(
  open: RawConnection,
  probe: Probe,
  steps: Steps,
): Promise<{ connection: RawConnection; info: ServerInfo }> {
  const { isWeb, scheme, host } = probe.address;
  const isTlsFirst = isWeb ? scheme === 'wss' : probe.login.tls?.handshakeFirst === true;
  const first = isTlsFirst ? await secured(open, probe, steps) : open;
  const connection = isWeb ? probe.track(webStream(first, probe)) : first;
  const info = await steps.run(
    'protocol',
    () => readInfo(connection, probe),
    ({ version, server_name }) => `nats-server ${version} answers (${server_name}).`,
  );
  if (isTlsFirst) return { connection, info };
  if (!isWeb && (info.tls_required || info.tls_available))
    return { connection: await secured(connection, probe, steps), info };
  const refuse = () => {
    if (probe.login.tls) throw connectionError('tls-not-offered', { host });
  };
  await steps.run('encryption', refuse, () => '');
  steps.skip('encryption', 'The connection is not encrypted.');
  return { connection, info };
}

async function secured(clear: RawConnection, probe: Probe, steps: Steps): Promise<RawConnection> {
  const { host } = probe.address;
  const isGreeted = clear.received !== '';
  const find = async () => {
    try {
      return await encrypt(clear, probe);
    } catch (cause) {
      if (isJetlabError(cause)) throw cause;
      const error = cause as Error;
      const failed = connectionError('tls-failed', { host, reason: error.message }, { cause });
      throw ownCertificateProblem(error, probe) ?? (isGreeted ? failed : await misfit(probe, error));
    }
  };
  const secure = await steps.run(
    'encryption',
    find,
    (found) => `The connection is encrypted (${found.getProtocol()}).`,
  );
  const connection = probe.track(secure);
  await steps.run('certificate', () => checkCertificate(secure, host), String);
  return connection;
}

async function readInfo(connection: RawConnection, probe: Probe): Promise<ServerInfo> {
  const { isWeb, host, port } = probe.address;
  await connection.waitFor(/\n/, probe.left(INFO_TIMEOUT_MS));
  const [, text] = INFO.exec(connection.received) ?? [];
  if (text === undefined) {
    throw (
      ownCertificateProblem(connection.error, probe) ??
      (await (isWeb ? misfit(probe, connection.error) : wrongPort(connection, probe)))
    );
  }
  const info = parseInfo(text);
  if (info === null) throw connectionError('port-not-nats', { host, port, said: 'INFO' });
  if (!isForServers(info)) return info;
  const clientPort = Number(/\d+$/.exec(info.connect_urls[0] ?? '')?.[0]) || null;
  throw connectionError('port-for-servers', { port, clientPort });
}

/**
 * Finds out why a port refused a WebSocket or a TLS-first handshake, and returns the matching error. It connects again
 * without encryption to see which protocol the port speaks.
 */
async function misfit(probe: Probe, error: Error | null): Promise<JetlabError> {
  const { isWeb, scheme, host, port } = probe.address;
  const clear = await probe.reach();
  await clear.waitFor(/\n/, probe.left(INFO_TIMEOUT_MS));
  if (INFO.test(clear.received)) {
    return isWeb
      ? connectionError('port-not-websocket', { host, port })
      : connectionError('tls-first-unwanted', { host });
  }
  const problem = await wrongPort(clear, probe);
  if (!isWeb || !isJetlabError(problem, 'port-websocket')) return problem;
  const isSecure = problem.details.url.startsWith('wss');
  if (scheme === 'ws' && isSecure) return problem;
  if (scheme === 'wss' && !isSecure) return connectionError('tls-not-offered', { host });
  return connectionError('connection-refused', { host, said: error?.message ?? 'no answer' }, { cause: error });
}

/** Starts a WebSocket on a connection that is already open, and returns the stream that carries the NATS protocol. */
function webStream(connection: RawConnection, probe: Probe): Duplex {
  const stream = connection.release();
  const socket = new WebSocket(probe.address.url.replace(/^wss/, 'ws'), {
    createConnection: () => stream as Socket,
    perMessageDeflate: false,
    handshakeTimeout: probe.left(3_000),
  });
  return createWebSocketStream(socket);
}
