import type { JetlabError } from '#basics/errors/errors.ts';
import { visibleText } from '#basics/text/visible-text.ts';
import { connectionError } from '../../model/errors.ts';
import { encrypt } from './encrypt.ts';
import { INFO } from './info.ts';
import type { Probe } from './probe.ts';
import type { RawConnection } from './raw-connection.ts';

/** The timeout for a response from a port. */
const ANSWER_MS = 1_200;
/** CONNECT of MQTT 3.1.1 with the client id "jetlab". */
const MQTT_CONNECT = Buffer.from('101200044d5154540402003c00066a65746c6162', 'hex');

/** Finds out which protocol a port speaks after it did not send a NATS greeting, and returns the matching error. */
export async function wrongPort(silent: RawConnection, probe: Probe): Promise<JetlabError> {
  const { host, port } = probe.address;
  const [said] = silent.received.split(/\r?\n/);
  if (said) return connectionError('port-not-nats', { host, port, said: visibleText(said.slice(0, 60)) });
  if (silent.hasEnded) return connectionError('host-hung-up', { host, port });
  // Try each protocol on a new connection. Ignore attempts that fail, because some listeners accept only one
  // connection.
  const answers = await Promise.all([asTls, asHttp, asMqtt].map((tryProtocol) => tryProtocol(probe).catch(() => null)));
  return answers.find((answer) => answer !== null) ?? connectionError('port-not-nats', { host, port, said: null });
}

async function asTls(probe: Probe): Promise<JetlabError | null> {
  const connection = probe.track(await encrypt(await probe.reach(), probe));
  const infoLine = await connection.waitFor(INFO, probe.left(500));
  return infoLine
    ? connectionError('tls-first-needed', { host: probe.address.host })
    : httpAnswer(connection, 'wss', probe);
}

async function asHttp(probe: Probe): Promise<JetlabError | null> {
  return httpAnswer(await probe.reach(), 'ws', probe);
}

async function httpAnswer(connection: RawConnection, scheme: 'ws' | 'wss', probe: Probe): Promise<JetlabError | null> {
  const { host, port } = probe.address;
  connection.write(`GET /varz HTTP/1.0\r\nHost: ${host}\r\n\r\n`);
  // Read the client port from the response of /varz, where it follows `server_id`.
  const varz = await connection.waitFor(/"server_id"[^]*?"port":\s*(\d+)/, probe.left(ANSWER_MS));
  if (varz) return connectionError('port-monitoring', { port, clientPort: Number(varz[1]) });
  if (/^Sec-WebSocket-Version:/im.test(connection.received)) {
    return connectionError('port-websocket', { port, url: `${scheme}://${host}:${port}` });
  }
  const [status] = /^HTTP\/.*/.exec(connection.received) ?? [];
  return status === undefined ? null : connectionError('port-not-nats', { host, port, said: visibleText(status) });
}

async function asMqtt(probe: Probe): Promise<JetlabError | null> {
  const connection = await probe.reach();
  connection.write(MQTT_CONNECT);
  await connection.waitFor(/./s, probe.left(ANSWER_MS));
  // An MQTT server responds with a CONNACK packet, which begins with these two bytes.
  return connection.received.startsWith(' \u0002') ? connectionError('port-mqtt', { port: probe.address.port }) : null;
}
