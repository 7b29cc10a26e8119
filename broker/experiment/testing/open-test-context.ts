import type { NatsConnection } from '@nats-io/nats-core';
import { isServerError } from '#basics/errors/client-errors.ts';
import { translateServerError } from '#basics/errors/server-errors.ts';
import type { Injection } from '#broker/cluster/fault/model/fault.ts';
import { FaultCluster } from '#broker/cluster/fault/testing/fault-cluster.ts';
import { NO_LOGIN } from '#broker/cluster/login/index.ts';
import type { ExperimentContext, ContextEvent } from '../run/context.ts';

/** Starts a cluster of nats-server processes that can take faults, and returns an `ExperimentContext` for it. */
export async function openTestContext(): Promise<
  AsyncDisposable & { faults: FaultCluster; context: ExperimentContext }
> {
  const faults = await FaultCluster.open();
  const { lab } = faults;
  const events = new Set<(event: ContextEvent) => void>();
  const connections = await Promise.all(lab.nodes.map((node) => lab.connectSystem(node)));
  const seen = new Set<string>();
  for (const connection of connections) listen(connection, events, seen);
  const account = await lab.connect();
  const context: ExperimentContext = {
    nodes: lab.nodes,
    servers: lab.nodes.map((node, i) => ({ node, url: lab.urls[i] ?? '' })),
    login: NO_LOGIN,
    guests: {
      change: () => Promise.reject(new Error('This stage has no logins')),
      loginOf: () => NO_LOGIN,
    },
    members: {
      nodeOf: (aim) => faults.injector.nodeOf(aim),
      make: () => Promise.reject(new Error('This stage has fixed members')),
    },
    stateOf: (node) => lab.state(node),
    ask: (node) => faults.context.ask(node),
    request: async (subject, body, request) => {
      const answer = await account.request(subject, JSON.stringify(body), { timeout: 5_000 });
      const fields = answer.json<Record<string, unknown>>();
      if (isServerError(fields['error'])) throw translateServerError(fields['error'], { request });
      return fields;
    },
    onEvent: (listener) => {
      events.add(listener);
      return () => events.delete(listener);
    },
    faults: {
      inject: (recipe, boundMs) =>
        faults.injector.inject(recipe, { by: 'cli', secondReplica: 'touch', ...(boundMs === null ? {} : { boundMs }) }),
      clear: (id) => faults.injector.clear(id),
      onChange: (listener) => follow(faults.reported, listener),
    },
  };
  return {
    faults,
    context,
    [Symbol.asyncDispose]: () => faults[Symbol.asyncDispose](),
  };
}

/**
 * Calls the listener for each new entry of `reported`, the list to which the test cluster appends its fault changes.
 */
function follow(reported: Injection[], listener: (injection: Injection) => void): () => void {
  let seen = reported.length;
  const timer = setInterval(() => {
    for (; seen < reported.length; seen += 1) listener(reported[seen]!);
  }, 20);
  return () => clearInterval(timer);
}

function listen(
  connection: NatsConnection,
  listeners: ReadonlySet<(event: ContextEvent) => void>,
  seen: Set<string>,
): void {
  const kinds = { 'STREAM.LEADER_ELECTED': 'leader-elected', 'STREAM.QUORUM_LOST': 'quorum-lost' } as const;
  for (const [subject, kind] of Object.entries(kinds)) {
    connection.subscribe(`$JS.EVENT.ADVISORY.${subject}.>`, {
      callback: (_, message) => {
        const { id, timestamp, stream, leader } = message.json<{
          id: string;
          timestamp: string;
          stream: string;
          leader?: string;
        }>();
        if (seen.has(id)) return;
        seen.add(id);
        const event = { kind, at: Date.parse(timestamp), stream, consumer: null, leader: leader ?? null };
        for (const listener of listeners) listener(event);
      },
    });
  }
}
