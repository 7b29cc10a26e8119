import { Agent, request } from 'node:http';

/** Why a node's monitor port gave no usable answer. */
export type MonitorFailure =
  | { at: 'refused'; reason: string }
  | { at: 'silent'; afterMs: number }
  | { at: 'unreadable'; reason: string };

/**
 * Thrown if a node's monitor port does not answer, or its answer cannot be parsed. This is normal while nodes stop and
 * start.
 */
export class MonitorError extends Error {
  readonly node: string;
  readonly failure: MonitorFailure;

  constructor(node: string, path: string, failure: MonitorFailure) {
    super(`${node} ${path}: ${describeFailure(failure)}`);
    this.name = 'MonitorError';
    this.node = node;
    this.failure = failure;
  }
}

export interface MonitorAnswer {
  status: number;
  body: string;
}

/** Fetches a monitoring endpoint of a server, such as `/varz`, over HTTP or in another way. */
export interface MonitorSource {
  get(path: string, timeoutMs: number): Promise<MonitorAnswer>;
  close(): void;
}

/** The largest response that Jetlab reads. A node with ten thousand streams and consumers responds with about 30 MB. */
const LARGEST_BODY = 64 * 1024 * 1024;

/**
 * Sends GET requests to one node's monitor port over keep-alive connections. It uses `node:http`, which needs less CPU
 * for this than `fetch`. Every request has a time limit, because a paused node accepts connections and never answers. A
 * socket on which a request timed out is not reused.
 */
export class MonitorHttp implements MonitorSource {
  readonly #node: string;
  readonly #port: number;
  readonly #basePath: string;
  /** Four sockets, because one poll of a node makes four parallel requests. */
  readonly #agent = new Agent({ keepAlive: true, maxSockets: 4, scheduling: 'lifo' });

  constructor(node: string, port: number, basePath = '') {
    this.#basePath = basePath;
    this.#node = node;
    this.#port = port;
  }

  get(path: string, timeoutMs: number): Promise<MonitorAnswer> {
    return new Promise((resolve, reject) => {
      const fail = (failure: MonitorFailure) => {
        clearTimeout(deadline);
        reject(new MonitorError(this.#node, path, failure));
        call.destroy();
      };
      const address = { host: '127.0.0.1', port: this.#port, path: this.#basePath + path };
      const call = request({ ...address, agent: this.#agent }, (response) => {
        const chunks: Buffer[] = [];
        let size = 0;
        response.on('data', (chunk: Buffer) => {
          size += chunk.length;
          if (size > LARGEST_BODY) fail({ at: 'unreadable', reason: `more than ${LARGEST_BODY} bytes` });
          else chunks.push(chunk);
        });
        response.on('error', (error) => fail({ at: 'refused', reason: error.message }));
        response.on('end', () => {
          clearTimeout(deadline);
          resolve({ status: response.statusCode ?? 0, body: Buffer.concat(chunks).toString('utf8') });
        });
      });
      const deadline = setTimeout(() => fail({ at: 'silent', afterMs: timeoutMs }), timeoutMs);
      call.on('error', (error) => fail({ at: 'refused', reason: error.message }));
      call.end();
    });
  }

  /** Closes the keep-alive connections. Open requests fail. */
  close(): void {
    this.#agent.destroy();
  }
}

function describeFailure(failure: MonitorFailure): string {
  if (failure.at === 'silent') return `no answer within ${failure.afterMs} ms`;
  return failure.reason;
}
