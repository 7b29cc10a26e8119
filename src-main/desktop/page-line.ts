import { setTimeout as delay } from 'node:timers/promises';
import { ipcMain, type WebContents } from 'electron';
import { toErrorData } from '#basics/errors/to-error-data.ts';
import { version } from '#core/version.ts';
import type { Host } from '#features/contracts.ts';
import type { LoopbackSocket } from '#platform/control/loopback-socket.ts';
import { openLine } from '#platform/control/open-line.ts';
import { serveConnection, type Connection } from '#platform/control/serve-connection.ts';
import { messagesOf } from '#platform/protocol/long-frame.ts';
import { ClientFrame, type HostFrame } from '#platform/protocol/wire.ts';
import { isAppPage } from './app-protocol.ts';

const CHANNEL = 'jetlab:frame';
const RECONNECT_MS = 250;

interface LineOptions {
  runFile: string;
  /** Resolves when the host takes connections. */
  hostStarted: Promise<unknown>;
  /** Answers the requests about the window itself. */
  windowPart: Host;
}

/**
 * Connects each page that a window loads with the host. Only the main frame of an app page is heard. The page never
 * gets the host's token.
 */
export function connectPages(contents: WebContents, options: LineOptions): void {
  let line = new PageLine(contents, options);
  const onFrame = ({ sender, senderFrame }: Electron.IpcMainEvent, frame: unknown): void => {
    if (sender === contents && senderFrame?.parent === null && isAppPage(senderFrame.url)) line.receive(frame);
  };
  ipcMain.on(CHANNEL, onFrame);
  // A reload or a crash of the page ends its subscriptions. The next page subscribes again.
  contents.on('did-navigate', () => {
    if (!line.isUsed) return;
    line.close();
    line = new PageLine(contents, options);
  });
  contents.once('destroyed', () => {
    ipcMain.off(CHANNEL, onFrame);
    line.close();
  });
}

/** The connection of one page. The host's frames go to the page as text, so that this process need not parse them. */
class PageLine {
  isUsed = false;
  readonly #contents: WebContents;
  readonly #own: Connection;
  #socket: LoopbackSocket | null = null;
  /** What the page has sent before the host was there; `null` from then on. */
  #early: ClientFrame[] | null = [];
  #isClosed = false;

  constructor(contents: WebContents, { runFile, hostStarted, windowPart }: LineOptions) {
    this.#contents = contents;
    // Only the host's own beats show that it is alive.
    const send = (frame: HostFrame): void => {
      if (frame.t !== 'beat') this.#send(frame);
    };
    this.#own = serveConnection({ host: windowPart, hostOf: () => windowPart, isFeed: () => false, send });
    hostStarted.then(
      () => this.#keepConnected(runFile),
      () => undefined,
    );
  }

  receive(raw: unknown): void {
    this.isUsed = true;
    const frame = ClientFrame.safeParse(raw).data;
    if (frame === undefined || frame.t === 'hello') return;
    const isOwn = frame.t !== 'unwatch' && frame.name.startsWith('window.');
    if (isOwn || frame.t === 'unwatch') this.#own.receive(frame);
    if (isOwn) return;
    if (this.#early === null) this.#forward(frame);
    else this.#early.push(frame);
  }

  close(): void {
    this.#isClosed = true;
    this.#own.close();
    this.#socket?.close();
  }

  async #keepConnected(runFile: string): Promise<void> {
    while (!this.#isClosed) {
      const line = await openLine(runFile, { as: 'app', ownsWork: false }, () => undefined);
      if (line?.version === version && !this.#isClosed) await this.#use(line.socket);
      line?.socket.close();
      await delay(RECONNECT_MS);
    }
  }

  /** Resolves when the socket has closed. */
  async #use(socket: LoopbackSocket): Promise<void> {
    const early = this.#early;
    [this.#socket, this.#early] = [socket, null];
    socket.onText = (text) => this.#send(text);
    if (early === null) this.#send({ t: 'reach', isOpen: true });
    for (const frame of early ?? []) this.#forward(frame);
    await new Promise<void>((resolve) => (socket.onClose = resolve));
    this.#socket = null;
    this.#send({ t: 'reach', isOpen: false });
  }

  #forward(frame: ClientFrame): void {
    try {
      for (const message of messagesOf(frame)) this.#socket?.send(message);
    } catch (error) {
      if (frame.t === 'call') this.#send({ t: 'refusal', id: frame.id, error: toErrorData(error, frame.name) });
    }
  }

  #send(frame: HostFrame | string): void {
    if (this.#isClosed || this.#contents.isDestroyed() || this.#contents.isCrashed()) return;
    this.#contents.send(CHANNEL, typeof frame === 'string' ? frame : JSON.stringify(frame));
  }
}
