import { once } from 'node:events';
import { request as httpRequest, type IncomingMessage } from 'node:http';
import { expect, vi } from 'vitest';
import { WebSocket, type ClientOptions } from 'ws';
import { type Actor, type LogLine } from '#broker/cluster/lab/model/node.ts';
import { tempFolder } from '#core/testing/temp-folder.ts';
import { node as nodePart } from '#features/cluster/contract/node.ts';
import type { Contract } from '#features/contracts.ts';
import { settings as settingsPart } from '#features/settings/contract/settings.ts';
import { type Settings } from '#features/settings/model/settings.ts';
import { Cell } from '../../rpc/cell.ts';
import { createHost } from '../../rpc/create-host.ts';
import { ItemFeed } from '../../rpc/item-feed.ts';
import type { Served } from '../../rpc/serve.ts';
import { workspaceFiles } from '../../workspace/paths.ts';
import { startControlServer, type ControlServer } from '../control-server.ts';
import { openPageServer, type PageServer } from '../page-server.ts';

export const initialSettings: Settings = {
  theme: 'system',
  projector: false,
  portBase: null,
  startWithApp: true,
  lastWindow: 'ask',
  timelineOpen: true,
  timelineOpenElsewhere: false,
  notes: '',
  looksForReleases: false,
  alerts: 'critical',
  firstStepsDone: [],
  sampleLanguage: 'TypeScript',
};

export const logLine = (seq: number, text = 'Server is ready'): LogLine => ({
  node: 'n1',
  seq,
  at: 1,
  level: 'INF',
  text,
});

/** A control server for tests, in a temporary workspace. Its host implements only a subset of the contract. */
export class TestControl implements AsyncDisposable {
  readonly #folder = tempFolder();
  parts = partHost();
  #server: ControlServer | null = null;

  static async start(options: StartOptions = {}): Promise<TestControl> {
    const control = new TestControl();
    await control.startAgain(options);
    return control;
  }

  get workspace(): string {
    return this.#folder.path;
  }

  get runFile(): string {
    return workspaceFiles(this.workspace).runFile;
  }

  get server(): ControlServer {
    if (this.#server === null) throw new Error('the control server is not started');
    return this.#server;
  }

  async startAgain({
    rendererDir = null,
    helloMs = 60_000,
    heartbeatMs = 60_000,
    meanwhile,
  }: StartOptions = {}): Promise<void> {
    await this.#server?.close();
    const { lastAddress } = workspaceFiles(this.workspace);
    const pages = await openPageServer({ rendererDir, port: 0, lastAddress });
    await meanwhile?.(pages);
    this.#server = startControlServer(pages, {
      hostFor: this.parts.hostFor,
      runFile: this.runFile,
      lastAddress,
      hostKind: 'web',
      version: '1.2.3',
      timeouts: { helloMs, heartbeatMs },
    });
  }

  dial(options: ClientOptions = {}, path = '/control'): ReturnType<typeof dial> {
    return dial(this.server, options, path);
  }

  /** Sends a request with exactly this path and these headers, without normalising them. */
  async get(path: string, headers: Record<string, string> = {}) {
    const request = httpRequest({ host: '127.0.0.1', port: this.server.port, path, headers });
    request.end();
    const [response] = (await once(request, 'response')) as [IncomingMessage];
    let body = '';
    for await (const chunk of response) body += String(chunk);
    return { status: response.statusCode, headers: response.headers, body };
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#server?.close();
    this.#folder[Symbol.dispose]();
  }
}

interface StartOptions {
  /** Called after the page server has opened and before the control server starts. */
  meanwhile?: (pages: PageServer) => Promise<unknown>;
  rendererDir?: string | null;
  helloMs?: number;
  heartbeatMs?: number;
}

/**
 * Creates a host that implements only a subset of the contract, for tests of the connection between client and host.
 */
export function partHost() {
  const settings = new Cell<Settings>(initialSettings);
  const log = new ItemFeed<LogLine>({ held: () => [logLine(0)], everyMs: 5, bound: 100_000 });
  const actors: string[] = [];
  const answers = { hold: null as Promise<void> | null };
  const part = {
    'settings.value': settingsPart['settings.value'],
    'settings.update': settingsPart['settings.update'],
    'node.log': nodePart['node.log'],
  };
  const served = {
    'settings.value': { spec: part['settings.value'], handler: () => settings },
    'settings.update': {
      spec: part['settings.update'],
      handler: async (change: Partial<Settings>, caller: { actor: string }) => {
        await answers.hold;
        actors.push(caller.actor);
        settings.set({ ...settings.value, ...change });
        return settings.value;
      },
    },
    'node.log': { spec: part['node.log'], handler: () => log },
  } as unknown as Served<Contract>;
  return {
    settings,
    log,
    actors,
    answers,
    hostFor: (actor: Actor) => createHost(served, { actor }),
  };
}

/** Retries the assertions until they pass, for up to 30 s. */
export function soon(expectation: () => void): Promise<void> {
  return vi.waitFor(expectation, { timeout: 30_000 });
}

/** A raw socket, with which a test can send frames that no client of Jetlab would send. */
export function dial(server: Pick<ControlServer, 'port' | 'token'>, options: ClientOptions, path: string) {
  const socket = new WebSocket(`ws://127.0.0.1:${server.port}${path}`, options);
  const frames: { t: string; [key: string]: unknown }[] = [];
  socket.on('message', (data) => {
    const frame = JSON.parse(String(data)) as (typeof frames)[number];
    // Leaves out heartbeats, which arrive on a timer between the other frames.
    if (frame.t !== 'beat') frames.push(frame);
  });
  socket.on('error', () => {});
  const sendFrame = (frame: unknown): void => socket.send(JSON.stringify(frame));
  return {
    socket,
    frames,
    say: sendFrame,
    hello: async (more: object = {}) => {
      await once(socket, 'open');
      sendFrame({ t: 'hello', token: server.token, ...more });
      await soon(() => expect(frames[0]).toEqual({ t: 'welcome', version: '1.2.3' }));
    },
    closed: async () => {
      const [code] = (await once(socket, 'close')) as [number];
      return code;
    },
    status: async () => {
      const [, response] = await once(socket, 'unexpected-response');
      return (response as { statusCode: number }).statusCode;
    },
  };
}
