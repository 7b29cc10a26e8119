import { z } from 'zod';
import { NODE_NAME } from '../lab/model/node-name.ts';
import type { PortLogin } from '../link/index.ts';
import { ClientProtocol, Refusal } from '../link/model/listeners.ts';

/**
 * Messages between the host and the broker host it forked, over Node's IPC channel.
 *
 *     host                                  broker host
 *                                       <-  { t: 'ready' }                        once, when it takes requests
 *     { t: 'ask', id, request }         ->
 *                                       <-  { t: 'done', id, value } | { t: 'refused', id, error }
 *                                       <-  { t: 'exit', exit }                   a server ended
 *                                       <-  { t: 'log', follower, lines, dropped }
 *                                       <-  { t: 'refusal', refusal }             a link refused a client
 *
 * Both ends check what they receive. When the channel closes, the broker host ends its servers.
 */
const node = z.string().regex(NODE_NAME);
const port = z.number().int().min(1).max(65_535);
const pid = z.number().int().positive();

export const ServerSpec = z.object({
  node,
  /** The path of the nats-server binary. */
  program: z.string().min(1),
  configPath: z.string().min(1),
  /** The node's own folder. It is the server's working directory, and contains the log file. */
  dir: z.string().min(1),
  ports: z.object({ client: port, directClient: port, route: port, monitor: port }),
  /** The `http_base_path` of the configuration. */
  monitorPath: z.string().startsWith('/'),
});
export type ServerSpec = z.infer<typeof ServerSpec>;

const LinkSpec = z.object({
  id: z.string(),
  kind: z.enum(['route', 'client', 'gateway', 'leaf']),
  listenPort: port,
  targetPort: port,
});

const ClientListeners = z.object({
  ports: z.array(z.object({ protocol: ClientProtocol, host: z.ipv4(), port, targetPort: port })).readonly(),
  origins: z.array(z.string()).readonly(),
  logins: z
    .array(z.object({ user: z.string(), password: z.string() }))
    .readonly()
    .nullable(),
});

const milliseconds = z.number().min(0).max(60_000);

const FlowShape = z.object({
  held: z.boolean(),
  latency: z.object({ ms: milliseconds, jitterMs: milliseconds, seed: z.number().int() }).nullable(),
  bandwidth: z.object({ bytesPerSecond: z.number().positive(), line: z.string().optional() }).nullable(),
  slice: z.object({ maxBytes: z.number().int().positive(), delayMs: milliseconds }).nullable(),
});

const LinkMode = z.discriminatedUnion('at', [
  z.object({ at: z.literal('pass') }),
  z.object({ at: z.literal('reset') }),
  z.object({ at: z.literal('hold'), direction: z.enum(['both', 'up', 'down']) }),
  z.object({ at: z.literal('shape'), up: FlowShape, down: FlowShape, slowCloseMs: milliseconds }),
]);

export const Request = z.discriminatedUnion('do', [
  z.object({ do: z.literal('open-links'), specs: z.array(LinkSpec) }),
  /** Closes all links if `links` is left out. */
  z.object({ do: z.literal('close-links'), links: z.array(z.string()).optional() }),
  z.object({ do: z.literal('set-link-mode'), link: z.string(), mode: LinkMode }),
  z.object({ do: z.literal('set-listeners'), link: z.string(), listeners: ClientListeners }),
  z.object({ do: z.literal('set-login-ports'), logins: z.array(z.custom<PortLogin>()) }),
  z.object({ do: z.literal('set-clients-blocked'), isBlocked: z.boolean() }),
  z.object({ do: z.literal('link-stats') }),
  z.object({ do: z.literal('spawn-server'), spec: ServerSpec }),
  z.object({
    do: z.literal('signal-server'),
    node,
    how: z.enum(['term', 'interrupt', 'kill', 'stop', 'cont', 'lame-duck']),
  }),
  /**
   * Writes the server id from /varz to the run file. After a crash, the next start recognises the leftover server by
   * this id.
   */
  z.object({ do: z.literal('note-server-id'), node, pid, serverId: z.string() }),
  z.object({ do: z.literal('follow-log'), follower: z.number().int(), nodes: z.array(node) }),
  z.object({ do: z.literal('unfollow-log'), follower: z.number().int() }),
  z.object({ do: z.literal('close') }),
]);
export type Request = z.infer<typeof Request>;

/** One of the requests above, or one that the broker host passes on to its `Observer`. */
const AnyRequest = z.looseObject({ do: z.string() });
export type AnyRequest = z.infer<typeof AnyRequest>;

/** Milliseconds on a clock that all processes of the machine share, and that nobody can set. */
export const systemNow = (): number => Number(process.hrtime.bigint() / 1_000_000n);

/** These only free something or pass on what the host knows. Nobody would repeat them, so they are done however late. */
const ALWAYS_DONE = /^(?:close|end-|unfollow-|note-|set-groups|watch-programs|configure-log)/;

/** Whether the broker host leaves a request undone once the host has stopped waiting for it. */
export function isCancellable(request: AnyRequest): boolean {
  return !ALWAYS_DONE.test(request.do);
}

export const ToBrokerHost = z.discriminatedUnion('t', [
  /** `startBy` is a time of `systemNow`. */
  z.object({ t: z.literal('ask'), id: z.number().int(), request: AnyRequest, startBy: z.number() }),
  z.object({ t: z.literal('cancel'), id: z.number().int() }),
]);
export type ToBrokerHost = z.infer<typeof ToBrokerHost>;

export const LinkStatsList = z.array(
  z.object({
    id: z.string(),
    mode: LinkMode,
    connections: z.number().int(),
    dials: z.number().int(),
    bytesUp: z.number(),
    bytesDown: z.number(),
    refused: z.number().int(),
  }),
);

export const Spawned = z.object({ pid });

const LogLineMessage = z.object({
  node,
  seq: z.number().int(),
  at: z.number(),
  level: z.enum(['DBG', 'TRC', 'INF', 'WRN', 'ERR', 'FTL']),
  text: z.string(),
});

export const NodeExit = z.object({
  node,
  pid,
  exitCode: z.number().int().nullable(),
  signal: z.string().nullable(),
  /** Milliseconds since the epoch. */
  at: z.number(),
  /** The last lines of the server's output, oldest first. */
  logTail: z.array(z.string()),
  /** The text of the server's fatal (`[FTL]`) log line. */
  fatal: z.string().nullable(),
});
export type NodeExit = z.infer<typeof NodeExit>;

const SentError = z.object({
  code: z.string(),
  message: z.string(),
  help: z.string(),
  details: z.record(z.string(), z.unknown()),
  cause: z.string().optional(),
});

export const FromBrokerHost = z.discriminatedUnion('t', [
  z.object({ t: z.literal('ready') }),
  z.object({ t: z.literal('done'), id: z.number().int(), value: z.unknown() }),
  z.object({
    t: z.literal('refused'),
    id: z.number().int(),
    error: SentError,
  }),
  z.object({ t: z.literal('failure'), error: SentError }),
  z.object({ t: z.literal('exit'), exit: NodeExit }),
  z.object({ t: z.literal('refusal'), refusal: Refusal }),
  z.object({
    t: z.literal('log'),
    follower: z.number().int(),
    lines: z.array(LogLineMessage),
    dropped: z.number().int(),
  }),
]);
export type FromBrokerHost = z.infer<typeof FromBrokerHost>;
