import { setMaxListeners } from 'node:events';
import { commandError } from '#basics/errors/command-errors.ts';
import type { JetlabError } from '#basics/errors/errors.ts';
import { toErrorData } from '#basics/errors/to-error-data.ts';
import type { ConnectionId } from '#basics/nats/connection.ts';
import type { Host } from '#features/contracts.ts';
import type { Batch } from '../protocol/contract.ts';
import { ClientFrame, type HostFrame } from '../protocol/wire.ts';
import { limits } from './limits.ts';
import { Sink } from './sink.ts';

type OnRefused = (error: JetlabError) => void;

/**
 * The host's API with loose types, so that a client's input can be passed on unchecked. The host validates the input.
 */
interface UntypedHost {
  call(name: string, input: unknown, gone?: AbortSignal): Promise<unknown>;
  watch(name: string, params: unknown, onValue: (value: unknown) => void, onRefused: OnRefused): () => void;
  follow(
    name: string,
    params: unknown,
    onBatch: (batch: Batch<unknown>, restarted: boolean) => void,
    onRefused: OnRefused,
  ): () => void;
}

const BEAT_MS = 1_000;

export interface Connection {
  /** Accepts one frame from the client, valid or not. */
  receive(frame: unknown): void;
  /** Call this when a slow transport can accept data again. */
  drained(): void;
  /** Ends all subscriptions. Answers to calls that are still running are not sent. */
  close(): void;
}

/**
 * Connects one client to the host: parses the client's frames, passes its calls and subscriptions to the host, and
 * sends the results back as frames. Both transports use it; it knows nothing of sockets or IPC.
 *
 * @param options.ownsWork whether the work that the client starts ends with the connection
 * @param options.isCongested whether the transport has too much unsent data; always `false` if it cannot know
 * @param options.onBadFrame called for a frame that is not part of the protocol; ignored by default
 */
export function serveConnection(options: {
  host: Host;
  /** Returns the API for a connection to servers outside the lab. */
  hostOf?: (target: ConnectionId) => Host;
  isFeed: (name: string) => boolean;
  ownsWork?: boolean;
  send: (frame: HostFrame) => void;
  isCongested?: () => boolean;
  onBadFrame?: (reason: string) => void;
}): Connection {
  const hostOf = (target: ConnectionId | undefined): UntypedHost => {
    if (target === undefined) return options.host as unknown as UntypedHost;
    if (!options.hostOf) throw commandError('connection-unknown', { id: target });
    return options.hostOf(target) as unknown as UntypedHost;
  };
  const watches = new Map<number, { stop: () => void; outlet: Sink }>();
  let callsWaiting = 0;
  let isOpen = true;
  const gone = new AbortController();
  // Remove Node's limit on the number of listeners: each fault that this client injects adds a listener to this signal,
  // and `jetlab try` injects many faults.
  setMaxListeners(0, gone.signal);

  const send = (frame: HostFrame): void => {
    if (isOpen) options.send(frame);
  };
  const refuse = (id: number, error: unknown, name: string): void =>
    send({ t: 'refusal', id, error: toErrorData(error, name) });

  async function call({ id, name, input, site }: Extract<ClientFrame, { t: 'call' }>): Promise<void> {
    if (callsWaiting >= limits.maxCalls) {
      refuse(
        id,
        commandError('not-allowed', {
          reason: `more than ${limits.maxCalls} requests are waiting`,
          wayOut: 'Wait for the answers, then try again.',
        }),
        name,
      );
      return;
    }
    callsWaiting++;
    try {
      const output = await hostOf(site).call(name, input, options.ownsWork ? gone.signal : undefined);
      send({ t: 'answer', id, ok: true, output: output ?? null });
    } catch (error) {
      refuse(id, error, name);
    } finally {
      callsWaiting--;
    }
  }

  function watch({ id, name, params, site }: Extract<ClientFrame, { t: 'watch' }>): void {
    unwatch(id);
    if (watches.size >= limits.maxWatches) {
      refuse(
        id,
        commandError('not-allowed', {
          reason: `this window watches more than ${limits.maxWatches} things`,
          wayOut: 'Close some views, then try again.',
        }),
        name,
      );
      return;
    }
    const sink = new Sink(id, send, isCongested);
    try {
      const host = hostOf(site);
      const onRefused: OnRefused = (error) => refuse(id, error, name);
      const stop = options.isFeed(name)
        ? host.follow(name, params, (batch, restarted) => sink.batch(batch, restarted), onRefused)
        : host.watch(name, params, (value) => sink.value(value), onRefused);
      watches.set(id, { stop, outlet: sink });
    } catch (error) {
      refuse(id, error, name);
    }
  }

  function unwatch(id: number): void {
    watches.get(id)?.stop();
    watches.delete(id);
  }

  const isCongested = options.isCongested ?? (() => false);
  const beat = setInterval(() => {
    if (!isCongested()) send({ t: 'beat', at: Date.now() });
  }, BEAT_MS);
  beat.unref();

  return {
    receive(raw) {
      if (!isOpen) return;
      const parsed = ClientFrame.safeParse(raw);
      if (!parsed.success) {
        options.onBadFrame?.('a frame that is not part of the protocol');
        return;
      }
      const frame = parsed.data;
      switch (frame.t) {
        case 'call':
          void call(frame);
          break;
        case 'watch':
          watch(frame);
          break;
        case 'unwatch':
          unwatch(frame.id);
          break;
        case 'hello':
          // A hello needs no handling here: the socket server has already checked it, and with IPC, Electron identifies
          // the sender.
          break;
      }
    },
    drained() {
      for (const { outlet } of watches.values()) outlet.flush();
    },
    close() {
      isOpen = false;
      clearInterval(beat);
      for (const id of Array.from(watches.keys())) unwatch(id);
      gone.abort();
    },
  };
}
