import { rm } from 'node:fs/promises';
import { toErrorData } from '#basics/errors/to-error-data.ts';
import { outliveErrors } from '#basics/node/process/outlive-errors.ts';
import { labError } from '../lab/model/errors.ts';
import { OwnedLinks, type ClientEvents } from './owned-links.ts';
import { OwnedServers } from './owned-servers.ts';
import { identifyProcess } from './process-identity.ts';
import { isCancellable, Request, systemNow, ToBrokerHost, type AnyRequest, type FromBrokerHost } from './protocol.ts';
import { RequestHandler } from './request-handler.ts';

/** Reads the clients' connections, and answers the requests about them. */
export interface Observer extends ClientEvents {
  answer(request: AnyRequest, cancelled: AbortSignal): unknown;
}

const OWN: ReadonlySet<string> = new Set(Request.options.map(({ shape }) => shape.do.value));

/**
 * Makes this process the broker host: a small separate process that owns the servers and the links.
 * A busy window then does not slow the servers and links down, and they always end when the app ends.
 *
 *     host ──fork, IPC──> broker host ──spawn, pipes──> n1 n2 n3
 *                              └── links: route and client ports
 *
 * Arguments: the run file, the pid of the parent, and any files and folders to delete at the end. The process is
 * detached, so that Ctrl-C in the parent's terminal does not reach it. When the parent ends, the IPC channel closes.
 */
export async function serveBrokerHost(observer: Observer): Promise<void> {
  const [runFile, parentPid, ...temporary] = process.argv.slice(2);
  if (runFile === undefined || parentPid === undefined || process.send === undefined) {
    process.stderr.write('The broker host is a part of Jetlab. You cannot start it yourself.\n');
    process.exit(2);
  }

  const links = new OwnedLinks((refusal) => void send({ t: 'refusal', refusal }), observer);
  const servers = new OwnedServers({
    runFile,
    owners: { brokerHost: { pid: process.pid, startTime: null }, parent: { pid: Number(parentPid), startTime: null } },
    onExit: (exit) => void send({ t: 'exit', exit }),
    onLine: (line) => handler.lineWritten(line),
  });
  const handler = new RequestHandler({
    servers,
    links,
    sendLines: (follower, lines, dropped) => send({ t: 'log', follower, lines, dropped }),
    close: endAll,
  });

  /** The requests that are being carried out, by id. */
  const open = new Map<number, AbortController>();

  process.on('message', (message) => void answer(message));
  process.on('disconnect', () => void endAndExit());
  process.on('SIGTERM', () => void endAndExit());
  // Ignores the signals of the terminal. They are meant for the parent, which decides what to do.
  process.on('SIGINT', () => undefined);
  process.on('SIGHUP', () => undefined);
  // The log is a file, and its disk can be full.
  process.stderr.on('error', () => undefined);
  outliveErrors((error) => {
    void send({ t: 'failure', error: toErrorData(error, 'The broker host') });
    process.stderr.write(`${new Date().toISOString()} ${error.stack}\n`);
  });

  void noteOwners(Number(parentPid));
  if (process.connected) await send({ t: 'ready' });
  else await endAndExit();

  /**
   * Records the start times of this process and its parent. On Windows this takes up to a second, so the caller does not
   * await it.
   */
  async function noteOwners(parent: number): Promise<void> {
    const [own, parents] = await Promise.all([identifyProcess(process.pid), identifyProcess(parent)]);
    servers.noteOwners({
      brokerHost: { pid: process.pid, startTime: own?.startTime ?? null },
      parent: { pid: parent, startTime: parents?.startTime ?? null },
    });
  }

  async function answer(message: unknown): Promise<void> {
    const asked = ToBrokerHost.safeParse(message);
    if (!asked.success) {
      process.stderr.write(`${new Date().toISOString()} a request that cannot be read: ${asked.error.message}\n`);
      return;
    }
    if (asked.data.t === 'cancel') return open.get(asked.data.id)?.abort();
    const { id, request, startBy } = asked.data;
    const cancel = new AbortController();
    open.set(id, cancel);
    try {
      // A process that was frozen or busy reads the request before its cancellation.
      if (systemNow() > startBy && isCancellable(request)) throw labError('broker-host-late', { request: request.do });
      const value = await (OWN.has(request.do)
        ? handler.handle(Request.parse(request), cancel.signal)
        : observer.answer(request, cancel.signal));
      await send({ t: 'done', id, value });
    } catch (error) {
      await send({ t: 'refused', id, error: toErrorData(error, request.do) });
    }
    open.delete(id);
    if (request.do === 'close') process.exit(0);
  }

  async function endAll(): Promise<void> {
    await Promise.all([servers.endAll(), links.close()]);
    // Failures are ignored, because a path that cannot be deleted must not keep this process from exiting.
    const gone = temporary.map((path) => rm(path, { recursive: true, force: true, maxRetries: 5 }));
    await Promise.allSettled(gone);
  }

  async function endAndExit(): Promise<void> {
    await endAll().finally(() => process.exit(0));
  }
}

/**
 * Sends a message to the parent. Never rejects: when the channel closes, the `disconnect` event shuts everything down.
 */
function send(message: FromBrokerHost): Promise<void> {
  return new Promise((resolve) => {
    if (!process.connected) return resolve();
    process.send?.(message, undefined, undefined, () => resolve());
  });
}
