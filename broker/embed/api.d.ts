/// <reference lib="esnext.disposable" />

/**
 * The public API of `jetlab/cluster`: real NATS clusters for the tests of any project. All names are stable: they keep
 * their meaning in later versions. This file imports nothing, because it is copied into the npm package unchanged.
 */

/** Options of `startCluster`. Unknown options are ignored, with a warning on standard error. */
export interface ClusterOptions {
  /** The number of servers: 3 by default. One server has no elections; five survive the loss of two. */
  nodes?: 1 | 3 | 5 | undefined;
  /**
   * The path of the nats-server binary, 2.10 or later. By default Jetlab looks in `JETLAB_NATS_SERVER`, in its own
   * cache and on `PATH`, and downloads the official release if it finds none.
   */
  server?: string | undefined;
  /**
   * The client port of n1. The other nodes use the following ports, and each node also needs the ports 1000, 2000, 3000
   * and 4000 above its own. By default Jetlab chooses ports that no other cluster uses. Keep that default if tests run
   * in parallel.
   */
  port?: number | undefined;
  /**
   * How long a Raft group stays without a leader after its leader was killed, paused or cut off. `'server'`, the
   * default, waits for the servers' election timeout: 4 to 9 s, as in production. `'quick'` starts a normal election at
   * once. Use `'quick'` for tests that need a new leader and do not measure how long the election takes.
   */
  elections?: 'server' | 'quick' | undefined;
  /**
   * Keeps the servers' logs in this folder, in a new subfolder for each cluster. By default the logs are deleted with
   * everything else when the cluster closes.
   */
  keepLogs?: string | undefined;
  /**
   * Lines to add to the configuration of every server, such as `max_payload: 8MB`. `{node}` is replaced with the number
   * of the node. Jetlab sets the ports, accounts, JetStream and cluster settings itself, so these lines cannot set
   * them.
   */
  config?: string | undefined;
  /**
   * A folder with a `jetlab.yaml`. The cluster starts with that project's nodes, server settings, users, streams,
   * consumers, mappings, buckets, object stores and first messages, and `reset` returns to that state. The options
   * `nodes`, `server` and `websocket` override the project's settings. The lines of `config` are appended to the
   * project's configuration lines.
   */
  project?: string | undefined;
  /**
   * Opens a WebSocket listener on every node, at `websocketUrls`. With `true`, web pages on localhost and clients
   * outside a browser may connect. Use `origins` to list the allowed pages instead: `https://app.example.com`, or the
   * word `localhost`.
   */
  websocket?: boolean | { origins: string[] } | undefined;
}

/** One server of the cluster. */
export interface ClusterNode {
  /** `n1`, `n2`, … */
  readonly name: string;
  /** Where clients connect: `nats://127.0.0.1:20000`. */
  readonly url: string;
  /** The server's own monitoring page, with `/varz`, `/jsz` and others. */
  readonly monitorUrl: string;
}

/**
 * Which connections of a node a fault affects: those to the other nodes, those of clients, or both. `nodes` is the
 * default.
 */
export type Connections = 'nodes' | 'clients' | 'all';

/** The delay and the bandwidth limit that `slow` applies. Give at least one value. */
export interface Slowness {
  /** Delay in each direction, in milliseconds, from 1 to 10,000. A round trip takes twice as long. */
  latencyMs?: number | undefined;
  /** Each delay varies at random by up to this many milliseconds. */
  jitterMs?: number | undefined;
  /** Bytes per second in each direction, at least 1,000. */
  bytesPerSecond?: number | undefined;
  connections?: Connections | undefined;
}

/** The timeout of a call that waits, such as `waitFor`. */
export interface Patience {
  /** Milliseconds until the call rejects: 30,000 by default. */
  timeoutMs?: number | undefined;
}

/** Selects the messages that a fault hits on a client's connections. */
export interface Next {
  /** How many messages the fault hits: 1 by default. */
  count?: number | undefined;
  /** The fault hits only messages on this subject, which can have wildcards. */
  subject?: string | undefined;
}

/** Selects the deliveries that a fault hits on a client's connections. */
export interface NextDelivery extends Next {
  /** The fault hits only messages of the consumer with this name. */
  consumer?: string | undefined;
}

/** A message as its client's link observed it, without its payload. */
export interface HitMessage {
  subject: string;
  /** The size of the message's payload in bytes. */
  size: number;
  /** The message's `Nats-Msg-Id`. */
  id: string | null;
  /** The stream that stores the message, if the server has reported it. */
  stream: string | null;
  sequence: number | null;
  consumer: string | null;
}

/** A fault that waits for matching messages. `heal` removes it. */
export interface Trip {
  /** Waits until the fault has hit as many messages as its `count` asks for, and resolves with the first of them. */
  hit(patience?: Patience): Promise<HitMessage>;
}

/**
 * Injects faults that hit single messages of one client. A client is all connections with the same name, as in
 * `connect({ servers, name: 'orders-api' })`. At least one such connection must already have been made. Each call
 * resolves as soon as the fault is armed.
 */
export interface Client {
  /** The publish never reaches the server. */
  loseNextPublish(options?: Next): Promise<Trip>;
  /** The stream stores the publish, and its ack never reaches the client. */
  loseNextAck(options?: Next): Promise<Trip>;
  /** The ack of a stored publish comes late: after 6,000 ms by default. */
  delayNextAck(options?: Next & { delayMs?: number | undefined }): Promise<Trip>;
  /** A delivery from a consumer never reaches the client. */
  loseNextDelivery(options?: NextDelivery): Promise<Trip>;
  /** The client's ack never reaches the server, so the server redelivers the message after `ack_wait`. */
  loseNextDeliveryAck(options?: NextDelivery): Promise<Trip>;
  /** The next delivery, and all data behind it on the connection, arrives late: after 1,000 ms by default. */
  slowNextDelivery(options?: NextDelivery & { delayMs?: number | undefined }): Promise<Trip>;
  /**
   * Resets the connection instead of passing on the next ack. By default that is a stream's ack of a publish. With
   * `consumer`, it is the client's ack of a delivery.
   */
  cutBeforeNextAck(options?: NextDelivery): Promise<Trip>;
  /**
   * The publish is not stored, and the client gets the refusal that a server would send: `no-responders` by default.
   */
  refuseNextPublish(
    options?: Next & { how?: 'no-responders' | 'stream-full' | 'permission' | 'max-payload' | undefined },
  ): Promise<Trip>;
}

/** Chooses calls. A call must meet all conditions. */
export interface CallFilter {
  /** The name of the client's connection. */
  program?: string | undefined;
  /** Only errors and warnings, such as a refusal, a nak or a duplicate. */
  errors?: boolean | undefined;
  /** A subject, which can have wildcards. */
  subject?: string | undefined;
  /** Text in the call, its headers or its payloads, in any letter case. */
  search?: string | undefined;
  /** Milliseconds since the epoch. */
  since?: number | undefined;
  /** Includes inboxes, empty pulls and the other steps of which a client library makes its methods. */
  all?: boolean | undefined;
}

/** One call of a client, with its result as the wire shows it. */
export interface Call {
  id: number;
  /** Milliseconds since the epoch. */
  at: number;
  program: string;
  node: string;
  /** Such as `publish`, `request`, `handle`, `create stream` or `put key`. */
  operation: string;
  /** The subject on the wire; empty if the call has none. */
  subject: string;
  /** What the call is about, such as a subject, `ORDERS #3` or `ORDERS/charge`. */
  target: string;
  /** Such as `stored`, `duplicate`, `answered`, `no-responders`, `refused`, `acked`, `naked` or `waiting`. */
  outcome: string;
  level: 'ok' | 'open' | 'unknown' | 'warning' | 'error';
  /** The outcome in words, and more on it, such as the server's text of an error. */
  result: string;
  resultNote: string;
  durationMs: number | null;
  /** The server's `err_code`, or the status of the answer. */
  code: number | null;
  stream: string | null;
  sequence: number | null;
  consumer: string | null;
  /** 1 for the first delivery of a message. */
  delivery: number | null;
}

/** A stored message, a call by its `id`, or the newest message with a text in its subject, headers or payload. */
export type TracedMessage = { stream: string; sequence: number } | { call: number } | { search: string };

/** The way of one message, from its first cause to its last effect. */
export interface Trace {
  /** Where the message got to, how long that took, and why. */
  sentence: string;
  /** The whole trace, as `jetlab trace` prints it. */
  text: string;
  /** `warning`: a nak, a retry or a consumer that nobody reads. `unknown`: the call log lacks a part. */
  level: Call['level'];
  /** Whether a span goes on. */
  isOpen: boolean;
  /** The end-to-end time, and the part of it in which no client had the message. Guesses are left out. */
  totalMs: number;
  waitingMs: number;
  programs: string[];
  /** Each span stands before those that it caused. */
  spans: Span[];
  /** What the trace may lack, in sentences. */
  notes: string[];
}

/** One step of a trace. */
export interface Span {
  /** Its place in `spans`, and that of the span that caused it. */
  id: number;
  parent: number | null;
  kind: 'send' | 'input' | 'stored' | 'wait' | 'absence';
  program: string | null;
  /** Such as `publish`, `request`, `delivery 2` or `waits in`. */
  name: string;
  subject: string;
  /** Milliseconds since the epoch. `endedAt` is `null` while it goes on. */
  at: number;
  endedAt: number | null;
  /** That of a `Call`, or such as `unread`, `filtered` or `given-up`. */
  outcome: string;
  result: string;
  /** The evidence that ties it to its parent. With `message`, it is not known which delivery of the message caused it. */
  tie: { by: string; certainty: 'known' | 'message' | 'guess' } | null;
  stream: string | null;
  sequence: number | null;
  consumer: string | null;
  delivery: number | null;
}

/** The traffic of a client that Jetlab's proxies have observed since the watch began. */
export interface ClientFigures {
  /** Published messages. Each attempt counts. */
  published: number;
  /** Stream acks and service replies that reached the client. */
  answered: number;
  refused: number;
  /** Deliveries of consumers that reached the client, and its acks for them. */
  taken: number;
  acked: number;
  reconnects: number;
  /** The node of each open connection. */
  nodes: string[];
  /**
   * The periods without acks or without a connection, in milliseconds since the epoch. A period appears here one second
   * after it began.
   */
  gaps: { startedAt: number; endedAt: number | null }[];
}

/**
 * What happened to the messages of a client. Jetlab compares the traffic that its proxies observed with the contents of
 * the streams.
 */
export interface ClientVerdict {
  /** Distinct messages that were published to streams. Attempts to send the same message count once. */
  published: number;
  stored: number;
  /**
   * How many distinct messages consumers delivered to the client. `takenAgain` counts those that arrived more than
   * once.
   */
  taken: number;
  takenAgain: number;
  lost: number;
  storedTwice: number;
  /** Messages that were redelivered and processed again, so that the client's result was stored twice. */
  handledTwice: number;
  /** How many messages were stored or handled after a later message on the same subject. */
  outOfOrder: number;
  /** Messages that still waited for a retry or a redelivery when `verdict` reached its timeout. */
  open: number;
  /** What the client did wrong, with the first message that shows it. */
  mistakes: { kind: string; harm: string; count: number; message: HitMessage | null; did: string }[];
  /** Questions that the evidence leaves open, as sentences. If there are any, the figures are lower bounds. */
  unknown: string[];
}

/** What a client's handler answered to one delivery of a consumer. */
export interface HandlerAnswer {
  stream: string;
  consumer: string;
  sequence: number;
  subject: string;
  /** 1 for the first delivery. */
  delivery: number;
  /** The handler's answer; `null` while it has not answered. */
  answer: 'ack' | 'nak' | 'term' | null;
  /** The delay that a nak asks for, which can be 0. `null` for any other answer. */
  delayMs: number | null;
}

/**
 * Observes the messages of one client as they pass Jetlab's proxies. The latest 100,000 publishes and as many
 * deliveries are kept, without payloads.
 */
export interface Watch {
  figures(): Promise<ClientFigures>;
  /**
   * Judges the messages from the start of the watch until now. Waits while a message can still be retried or
   * redelivered. Rejects with `streams-unread` if a stream of the client stays unreadable for 25 s.
   *
   * @param options.patienceMs how long the client may take to send a message again: 8,000 by default
   * @param options.timeoutMs how long to wait in total: 60,000 by default
   */
  verdict(options?: Patience & { patienceMs?: number | undefined }): Promise<ClientVerdict>;
  /** What the client has answered so far to each delivery that reached it, oldest first. */
  answers(): Promise<HandlerAnswer[]>;
  /** Stops the watch. Closing the cluster also does this. */
  stop(): void;
}

/** What the servers report after nodes were added, removed or replaced, or after replicas or leaders were moved. */
export interface Members {
  /** The node that has joined; `null` if none has. */
  newNode: string | null;
  /** The members of the meta group. */
  nodes: string[];
  /** The streams and consumers that the change affected. */
  groups: {
    stream: string;
    consumer: string | null;
    /** The configured number of replicas. `members` has fewer if no node could take a replica. */
    replicas: number;
    members: string[];
    leader: string | null;
    /**
     * Whether the only copy of the stream or consumer was on the removed node, or its last sequence or ack floor went
     * back.
     */
    isLost: boolean;
    /**
     * True if the stream or consumer may have lost data, and the servers' reports neither confirm nor rule out a loss.
     */
    isUnchecked: boolean;
  }[];
}

export interface Loss {
  /**
   * Allows a change that loses the only copy of a stream or consumer. Without it, the call rejects with `loses-data`.
   */
  loseData?: boolean | undefined;
}

/**
 * A running cluster of nats-server processes. Each call that injects a fault resolves once the servers, the operating
 * system or a measurement confirm the effect. Otherwise it rejects with a `ClusterError` that says what to do. Faults
 * last until `heal`, `resume` or `start`.
 */
export interface Cluster extends AsyncDisposable {
  /** The addresses of all nodes: `connect({ servers: cluster.urls })`. No user or password is needed. */
  readonly urls: string[];
  /** The `ws://` addresses of all nodes, for `wsconnect`. Empty without the option `websocket`. */
  readonly websocketUrls: string[];
  /** The servers, in the order of their names. */
  readonly nodes: readonly ClusterNode[];
  /**
   * A sentence for each part of the project that this cluster leaves out, and for each file that was read from outside
   * the project's folder. These notes are also printed to standard error. Empty without the option `project`.
   */
  readonly projectNotes: readonly string[];

  /**
   * The node that leads the stream, or one of its consumers. Waits up to 20 s for the end of an election.
   *
   *     await cluster.kill(await cluster.leaderOf('ORDERS'));
   */
  leaderOf(stream: string, consumer?: string): Promise<string>;
  /** The node that leads JetStream itself: it creates and places streams and consumers. */
  metaLeader(): Promise<string>;

  /** Ends the server at once (SIGKILL), like a crash. */
  kill(node: string): Promise<void>;
  /** Stops the server gracefully: it first hands over the groups that it leads. Not on Windows. */
  stop(node: string): Promise<void>;
  /** Starts a server that was killed or stopped. Resolves when it is ready. */
  start(node: string): Promise<void>;
  /** Stops the server and starts it again. Resolves when it is ready. */
  restart(node: string): Promise<void>;
  /** Freezes the server: its connections stay open, and it does not answer. Not on Windows. */
  pause(node: string): Promise<void>;
  /** Resumes a paused server. Resolves when it is ready. */
  resume(node: string): Promise<void>;
  /** Asks the leader of the stream or consumer to step down. Resolves with the new leader. */
  stepDown(stream: string, consumer?: string): Promise<string>;

  /** Cuts a node off from the other nodes, from clients, or from both. */
  isolate(node: string, options?: { connections?: Connections | undefined }): Promise<void>;
  /**
   * Splits the cluster: nodes of different groups cannot reach each other. Nodes that you do not name form one more
   * group. Clients still reach every node.
   *
   *     await cluster.split(['n1'], ['n2', 'n3']);
   */
  split(...groups: string[][]): Promise<void>;
  /**
   * Makes the connections of a node slow.
   *
   *     await cluster.slow('n1', { latencyMs: 50, connections: 'clients' });
   */
  slow(node: string, slowness: Slowness): Promise<void>;

  /** Starts one more node, with a name that the cluster has never had. A cluster has at most six. */
  addNode(): Promise<Members>;
  /** Moves the replicas of a node to other nodes while clients work. The node stays in the cluster. */
  evacuate(node: string): Promise<Members>;
  /** Removes a node from the cluster permanently. Clients that use its address then reach another node. */
  removeNode(node: string, options?: Loss): Promise<Members>;
  /**
   * Replaces a dead or running node with a new one. The new node takes over the old node's replicas and address.
   *
   *     await cluster.kill('n3');
   *     const { newNode } = await cluster.replaceNode('n3');
   */
  replaceNode(node: string, options?: Loss): Promise<Members>;
  /** Moves one replica of a stream with its consumers. Without `to`, the servers choose the node. */
  moveReplica(stream: string, from: string, to?: string): Promise<Members>;
  /** Spreads the leaders of streams and consumers evenly over the nodes. Needs nats-server 2.11. */
  balanceLeaders(): Promise<Members>;

  /**
   * Ends every fault and starts every node that is down. Resolves when all nodes are connected and ready, and each can
   * take a replica of a new stream.
   */
  heal(): Promise<void>;
  /**
   * Heals the cluster, and deletes all its streams with their consumers, buckets and object stores. Connections stay
   * open. This is much faster than starting a new cluster. With the option `project`, the project is then set up again.
   * The cluster returns to its original number of nodes, but the names of removed nodes are not used again.
   *
   *     afterEach(() => cluster.reset());
   */
  reset(): Promise<void>;

  /**
   * Returns an object that injects faults into single messages of the client with this connection name.
   *
   *     await cluster.client('orders-api').loseNextAck();
   */
  client(name: string): Client;
  /**
   * Starts to observe the messages of the client with this connection name. The client need not be connected yet.
   *
   *     const watch = await cluster.watch('orders-api');
   *     …
   *     expect(await watch.verdict()).toMatchObject({ lost: 0, storedTwice: 0 });
   */
  watch(name: string): Promise<Watch>;
  /**
   * Returns what the clients have done since the start or the last `reset`, oldest first: the newest 10,000 calls that
   * match. Nothing needs to be started before.
   *
   *     expect(await cluster.calls({ program: 'billing', errors: true })).toEqual([]);
   */
  calls(filter?: CallFilter): Promise<Call[]>;
  /**
   * Returns the way of one message through all clients, as far as it has come.
   *
   *     const { sentence, spans } = await cluster.trace('ORDERS', ack.seq);
   */
  trace(stream: string, sequence: number): Promise<Trace>;
  trace(message: TracedMessage): Promise<Trace>;

  /**
   * Waits until the stream and its consumers have leaders, and every replica is up to date. Replicas that you have
   * stopped or cut off do not count.
   *
   *     await cluster.waitFor('ORDERS');
   */
  waitFor(stream: string, patience?: Patience): Promise<void>;
  /**
   * Waits until the condition returns something other than `undefined`, `null` or `false`, and resolves with it. Errors
   * count as "not yet".
   *
   *     await cluster.waitFor(async () => (await consumer.info()).num_pending === 0);
   */
  waitFor<T>(condition: () => T | Promise<T>, patience?: Patience): Promise<NonNullable<Exclude<T, false>>>;

  /**
   * The log of one node, or of all nodes, oldest line first. Use it to examine a failed test; it also works after the
   * cluster has closed.
   */
  logs(node?: string): Promise<string>;
  /** Stops the servers and deletes their data. `await using` does it for you. */
  close(): Promise<void>;
}

/**
 * The error of a call that was refused, or whose effect could not be confirmed. The message says what happened and what
 * to do.
 */
export declare class ClusterError extends Error {
  override readonly name: 'ClusterError';
  /** The error code, for programs to check: `node-unknown`, `stream-not-found`, `no-leader`, … */
  readonly code: string;
  private constructor();
}

/**
 * Starts a cluster of real nats-server processes with JetStream. The cluster has its own ports and its own folder. It
 * ends when the calling process ends, even if that process is killed.
 *
 *     await using cluster = await startCluster();
 *     const nc = await connect({ servers: cluster.urls });
 */
export declare function startCluster(options?: ClusterOptions): Promise<Cluster>;
