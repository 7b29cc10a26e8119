import { once } from 'node:events';
import { connect, createServer, type AddressInfo, type Server, type Socket } from 'node:net';
import { pipeline, Transform } from 'node:stream';
import { connect as encrypt, TLSSocket } from 'node:tls';
import type { Dialed } from '#basics/node/process/socket.ts';
import { loginAnswer, type Login } from '../login/index.ts';
import { parseJson } from './connect-info.ts';
import { FrameReader } from './frame-reader.ts';
import type { Frame } from './frame.ts';

const HOST = '127.0.0.1';
const CREDENTIAL = /^(?:user|pass|auth_token|jwt|sig|nkey)$/i;

/** A login for which ports are open. */
export interface PortLogin {
  /** A name keeps its ports until the lab stops, also while it is not set. */
  name: string;
  login: Login;
  /** The ports of the client links. Each gets one port in front of it. */
  targets: readonly number[];
  /** The certificate and key with which the ports ask for TLS, as PEM; `null` in a lab without encryption. */
  tls: { cert: string; key: string } | null;
}

/**
 * Ports on which every client is logged in as one user, whatever login it gives or leaves out.
 *
 *     program ──► login port ──► client link ──► server
 *
 * A client learns only the other ports of the same login, so that no failover takes it into another account.
 */
export class LoginPorts {
  /** For each name, its listeners by the port of their client link. */
  readonly #listeners = new Map<string, Map<number, Server>>();
  /** The connections to the client links, with the login's name and the program's own socket. */
  readonly #relays = new Map<Socket, { name: string; program: Socket; target: number }>();
  #logins: readonly PortLogin[] = [];

  /** Serves these logins and no others. Returns the ports of each, in the order of its targets. */
  async set(logins: readonly PortLogin[]): Promise<number[][]> {
    this.#logins = logins;
    for (const [link, { name, program }] of this.#relays)
      if (!logins.some((login) => login.name === name)) for (const socket of [link, program]) socket.destroy();
    return Promise.all(logins.map(({ name, targets }) => Promise.all(targets.map((to) => this.#listen(name, to)))));
  }

  /** The program's own socket behind a connection that a client link has accepted; `null` if it came directly. */
  behind(dialed: Dialed | null): Dialed | null {
    const [, relay] =
      this.#relays.entries().find(([link, { target }]) => target === dialed?.to && link.localPort === dialed.from) ??
      [];
    const { remotePort: from, localPort: to } = relay?.program ?? {};
    return from === undefined || to === undefined ? null : { from, to };
  }

  async close(): Promise<void> {
    for (const listeners of this.#listeners.values()) for (const listener of listeners.values()) listener.close();
    this.#listeners.clear();
    await this.set([]);
  }

  async #listen(name: string, target: number): Promise<number> {
    const listeners = this.#listeners.get(name) ?? new Map<number, Server>();
    const listener =
      listeners.get(target) ??
      createServer({ allowHalfOpen: true, noDelay: true }, (program) => this.#accept(program, name, target))
        .on('error', () => undefined)
        .listen(0, HOST);
    this.#listeners.set(name, listeners.set(target, listener));
    if (!listener.listening) await once(listener, 'listening');
    return portOf(listener);
  }

  #accept(program: Socket, name: string, target: number): void {
    const wanted = this.#logins.find((login) => login.name === name);
    if (wanted === undefined) return void program.destroy();
    const link = connect({ host: HOST, port: target, allowHalfOpen: true, noDelay: true });
    const drop = (): void => {
      for (const socket of [program, link]) socket.destroy();
    };
    this.#relays.set(link, { name, program, target });
    program.on('error', drop);
    link.on('error', drop).on('close', () => this.#relays.delete(link));

    const ownAddress = (address: unknown): string[] => {
      const listener = this.#listeners.get(name)?.get(Number(String(address).split(':').at(-1)));
      return listener?.listening ? [`${HOST}:${portOf(listener)}`] : [];
    };
    const greeting = new FrameReader();
    const onGreeting = (chunk: Buffer): void => {
      const frames: Frame[] = [];
      greeting.read(chunk, (frame) => frames.push(frame));
      if (frames[0] === undefined) return;
      link.off('data', onGreeting).off('end', drop).pause();
      program.write(Buffer.concat([...frames.map((frame) => toProgram(frame, ownAddress)), greeting.rest()]));
      const { login, tls } = wanted;
      // NATS begins TLS after the greeting.
      const near = tls === null ? program : new TLSSocket(program, { ...tls, isServer: true });
      const far = tls === null ? link : encrypt({ ...login.tls, socket: link, host: HOST });
      const { nonce } = fieldsOf(frames[0]);
      const toServer = loggingIn(loginAnswer(login, typeof nonce === 'string' ? nonce : undefined));
      const ended = (error: unknown): void => {
        if (error) drop();
      };
      pipeline(near, rewriting(toServer), far, ended);
      pipeline(
        far,
        rewriting((frame) => toProgram(frame, ownAddress)),
        near,
        ended,
      );
    };
    link.on('data', onGreeting).on('end', drop);
  }
}

/** Makes INFO ask for no login, and name only the ports of this login. */
function toProgram(frame: Frame, ownAddress: (address: unknown) => string[]): Buffer {
  if (frame.verb !== 'INFO') return bytesOf(frame);
  const {
    auth_required: _auth,
    tls_verify: _verify,
    ws_connect_urls: _web,
    connect_urls: urls,
    ...info
  } = fieldsOf(frame);
  return line('INFO', { ...info, ...(Array.isArray(urls) && { connect_urls: urls.flatMap(ownAddress) }) });
}

/** Puts the credentials into each CONNECT. An open lab takes a client without any CONNECT, so that one gets one. */
function loggingIn(credentials: object): (frame: Frame) => Buffer {
  let isLoggedIn = false;
  return (frame) => {
    if (isLoggedIn && frame.verb !== 'CONNECT') return bytesOf(frame);
    isLoggedIn = true;
    if (frame.verb !== 'CONNECT')
      return Buffer.concat([line('CONNECT', { verbose: false, ...credentials }), bytesOf(frame)]);
    const options = Object.entries(fieldsOf(frame)).filter(([name]) => !CREDENTIAL.test(name));
    return line('CONNECT', { ...Object.fromEntries(options), ...credentials });
  };
}

function rewriting(rewrite: (frame: Frame) => Buffer): Transform {
  const reader = new FrameReader();
  return new Transform({
    transform(chunk: Buffer, _, done) {
      const parts: Buffer[] = [];
      reader.read(chunk, (frame) => parts.push(rewrite(frame)));
      done(null, Buffer.concat(parts));
    },
  });
}

function fieldsOf(frame: Frame): Record<string, unknown> {
  return { ...(parseJson(frame.arguments) as object | null) };
}

function bytesOf({ bytes, start, end }: Frame): Buffer {
  return bytes.subarray(start, end);
}

function line(verb: string, fields: object): Buffer {
  return Buffer.from(`${verb} ${JSON.stringify(fields)}\r\n`);
}

function portOf(listener: Server): number {
  return (listener.address() as AddressInfo).port;
}
