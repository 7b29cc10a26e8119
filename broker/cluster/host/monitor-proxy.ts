import { once } from 'node:events';
import { readdirSync, readFileSync } from 'node:fs';
import { Agent, createServer, request, type IncomingMessage, type ServerResponse } from 'node:http';
import { join } from 'node:path';
import { pipeline } from 'node:stream';
import { text } from 'node:stream/consumers';
import { labError } from '../lab/model/errors.ts';
import { whyFromPage } from '../monitor/index.ts';
import { describeHolder } from '../ports/index.ts';
import type { ServerSpec } from './protocol.ts';

const HOST = '127.0.0.1';
const LOGGED_PORT = /^Starting http monitor on 127\.0\.0\.1:(\d+)$/;
const PORT_IN_FILE = /"monitoring":\["http:\/\/127\.0\.0\.1:(\d+)"/;
/** The pages in which a server names its own monitor port or base path. */
const NAMES_ADDRESS = /^\/(?:varz)?(?:\?|$)/;
const NOT_FOR_PAGES = { 'cross-origin-resource-policy': 'same-origin', 'x-content-type-options': 'nosniff' };

/**
 * The monitor port of one server process. nats-server lets every web page read its monitor (`handleResponse` in
 * server/monitor.go). So the server listens on a random port below a secret path, and this proxy has the known port.
 *
 *     curl, Jetlab ──► 8222 /varz ──► no web page? ──► random port /SECRET/varz
 *
 * It listens only while the process lives, so that a node that is down refuses connections as a bare server does.
 */
export class MonitorProxy {
  readonly #spec: ServerSpec;
  readonly #agent = new Agent({ keepAlive: true });
  // Like the server, it never closes an idle connection, which would fail a request that is on its way.
  readonly #listener = createServer({ keepAliveTimeout: 0 }, (asked, answer) => this.#pass(asked, answer));
  #serverPort: number | null = null;

  private constructor(spec: ServerSpec) {
    this.#spec = spec;
  }

  /** @throws JetlabError `port-in-use` */
  static async open(spec: ServerSpec): Promise<MonitorProxy> {
    const proxy = new MonitorProxy(spec);
    const port = spec.ports.monitor;
    try {
      await once(proxy.#listener.listen({ host: HOST, port, exclusive: true }), 'listening');
    } catch (cause) {
      throw labError('port-in-use', { port, holder: await describeHolder(port) }, { cause });
    }
    // A connection that cannot be accepted leaves the port open.
    proxy.#listener.on('error', () => undefined);
    return proxy;
  }

  /** The server's own monitor port; `null` until the server has named it. */
  get serverPort(): number | null {
    return (this.#serverPort ??= portInFile(this.#spec.dir));
  }

  /** Call it with the text of each log line of the server. */
  noteLine(line: string): void {
    this.#serverPort ??= Number(LOGGED_PORT.exec(line)?.[1]) || null;
  }

  close(): void {
    this.#listener.close();
    this.#listener.closeAllConnections();
    this.#agent.destroy();
  }

  #pass(asked: IncomingMessage, answer: ServerResponse): void {
    const { method, url = '/' } = asked;
    const refusal = whyFromPage(asked);
    if (refusal !== null)
      return void answer.writeHead(403, { ...NOT_FOR_PAGES, 'content-type': 'text/plain' }).end(`${refusal}\n`);
    const port = this.serverPort;
    if (port === null || !url.startsWith('/')) return void answer.destroy();
    const { monitorPath, ports } = this.#spec;
    // The server has its first page at the base path itself, without a slash.
    const path = monitorPath + url.replace(/^\/(?=\?|$)/, '');
    const call = request({ host: HOST, port, method, path, agent: this.#agent }, (response) => {
      const { 'content-type': type, location } = response.headers;
      answer.writeHead(response.statusCode ?? 502, {
        ...NOT_FOR_PAGES,
        ...(type && { 'content-type': type }),
        ...(location && { location: location.replace(monitorPath, '') }),
      });
      if (!NAMES_ADDRESS.test(url)) return void pipeline(response, answer, () => undefined);
      text(response).then(
        (page) => answer.end(page.replaceAll(monitorPath, '').replace(/(?<="http_port": ?)-?\d+/, `${ports.monitor}`)),
        () => answer.destroy(),
      );
    });
    call.on('error', () => answer.destroy());
    // A paused server never answers, so the request ends when its client gives up.
    answer.on('close', () => answer.writableFinished || call.destroy());
    call.end();
  }
}

/**
 * Reads the monitor port from the server's ports file, for a server that logs to syslog. The log comes first, because
 * the file is written only after JetStream has read its store.
 */
function portInFile(dir: string): number | null {
  try {
    const name = readdirSync(dir).find((file) => file.endsWith('.ports'));
    return name === undefined ? null : Number(PORT_IN_FILE.exec(readFileSync(join(dir, name), 'utf8'))?.[1]) || null;
  } catch {
    return null;
  }
}
