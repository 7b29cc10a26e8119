import { z } from 'zod';
import type { LabSnapshot } from '#broker/cluster/lab/model/lab.ts';
import { contract, type Contract } from '#features/contracts.ts';
import { targetError } from '#features/target/model/errors.ts';
import type { Served, ValueSource } from '#platform/rpc/serve.ts';
import type { RemoteTarget } from './remote-target.ts';

/**
 * Phrases for the error that refuses a lab-only request on remote servers. Each names what only the lab has, such as "a
 * timeline". The key is the request's name in the contract, or the part of that name before the dot.
 */
const LAB_LABELS: Record<string, string> = {
  'app.diagnostics': 'a text for a bug report',
  'node.log': 'logs that Jetlab can read',
  access: 'logins that Jetlab controls',
  election: 'votes that Jetlab hears',
  class: 'a class',
  experiment: 'experiments',
  fault: 'faults',
  history: 'a history',
  lab: 'a life cycle',
  labState: 'saved states',
  lecture: 'lectures',
  lesson: 'lessons',
  limits: 'limits that Jetlab sets',
  listener: 'listeners that Jetlab opens',
  load: 'load',
  member: 'members that Jetlab can add and remove',
  metrics: 'metrics for Prometheus',
  node: 'nodes that Jetlab controls',
  presenter: 'a presenter',
  program: 'programs that Jetlab can watch, because their connections do not pass its links',
  raft: 'elections on request',
  recording: 'recordings',
  recovery: 'regions that Jetlab can recover',
  timeline: 'a timeline',
};

const still = (value: unknown): ValueSource<unknown> => ({
  subscribe(deliver) {
    if (value !== undefined) deliver(value);
    return () => undefined;
  },
});

/**
 * Implements the whole contract for servers outside the lab. Lab-only commands are refused with a reason.
 *
 * @param options.isCommandLine true for the command line: a list is sent only when it is complete, which can take
 * minutes, and lab-only topics are refused. False for a window: lists fill gradually, and lab-only topics stay empty
 */
export function remoteContract(
  target: RemoteTarget,
  served: Partial<Served<Contract>>,
  options: { isCommandLine: boolean },
): Served<Contract> {
  const labOnly = Object.entries(contract).map(([name, spec]) => {
    const what = LAB_LABELS[name] ?? LAB_LABELS[name.split('.')[0] ?? ''] ?? 'this feature';
    const refuse = () => {
      throw targetError('lab-only', { what });
    };
    // Accept any input, so that the caller gets the refusal and not a validation error.
    if (spec.kind === 'command') return [name, { spec: { ...spec, input: z.unknown() }, handler: refuse }];
    if (options.isCommandLine) return [name, { spec: { ...spec, params: z.unknown() }, handler: refuse }];
    return [name, { spec, handler: () => still(spec.kind === 'topic' ? spec.remoteValue : undefined) }];
  });
  return {
    ...(Object.fromEntries(labOnly) as Served<Contract>),
    'site.state': { spec: contract['site.state'], handler: () => target.state },
    'raft.groups': { spec: contract['raft.groups'], handler: () => target.status.groups },
    'lab.snapshot': { spec: contract['lab.snapshot'], handler: () => snapshotOf(target) },
    ...served,
    ...afterFirstPoll(target, served, options.isCommandLine),
  };
}

/**
 * Delays the lists until the first poll has finished. Before that they are empty, which would look like an account
 * without streams.
 */
function afterFirstPoll(
  target: RemoteTarget,
  served: Partial<Served<Contract>>,
  waitsForLists: boolean,
): Partial<Served<Contract>> {
  const lists = (['stream.list', 'consumer.list', 'kv.buckets', 'object.buckets'] as const).flatMap((name) => {
    const entry = served[name] as { handler(params: unknown): ValueSource<unknown> } | undefined;
    if (entry === undefined) return [];
    const handler = (params: { stream: string | null } | null): ValueSource<unknown> => ({
      subscribe(deliver) {
        const source = entry.handler(params);
        const asked = params === null ? null : params.stream;
        const isOfConsumers = params !== null && (asked !== null || waitsForLists);
        // For a window, do not wait for the complete stream list: there can be thousands of streams, so the window
        // shows them as they load.
        const wanted = isOfConsumers
          ? { consumersOf: asked }
          : name === 'stream.list' && !waitsForLists
            ? 'some'
            : 'all';
        let waiting: { value: unknown } | null = null;
        const notify = (): void => {
          if (waiting === null || !target.watch.knows(wanted)) return;
          const { value } = waiting;
          waiting = null;
          deliver(value);
        };
        const stops = [
          source.subscribe((value) => {
            waiting = { value };
            notify();
          }),
          target.watch.onAssets(notify),
        ];
        return () => stops.forEach((stop) => stop());
      },
    });
    return [[name, { ...entry, handler }] as const];
  });
  return Object.fromEntries(lists) as Partial<Served<Contract>>;
}

/** Describes the remote servers as a `LabSnapshot`, for the screens that work on both the lab and remote servers. */
function snapshotOf(target: RemoteTarget): ValueSource<LabSnapshot> {
  const now = (): LabSnapshot => {
    const { at, server, since, problem } = target.state.value;
    return {
      revision: 0,
      at: Date.now(),
      startedAt: since,
      phase: at === 'open' ? 'ready' : at === 'connecting' ? 'starting' : server === null ? 'failed' : 'degraded',
      failure: at === 'lost' ? problem : null,
      persistence: 'persistent',
      program: server && { version: server.version, path: '', source: 'path', sha256: '', verification: '' },
      boot: [],
      nodes: target.status.nodes.map((name) => ({
        name,
        state: { at: 'ready', since, pid: 0 },
        ports: { client: 0, directClient: 0, route: 0, monitor: 0 },
        vitals: null,
        storeDir: '',
      })),
      links: [],
      meta: { leader: null, term: null, since: null },
      ports: { base: 0, moved: null },
      notices: [],
    };
  };
  return {
    subscribe(deliver) {
      let nodes = '';
      const leave = [
        target.state.subscribe(() => deliver(now())),
        target.watch.onAssets(() => {
          const next = target.status.nodes.join(' ');
          if (next !== nodes) deliver(now());
          nodes = next;
        }),
      ];
      return () => leave.forEach((end) => end());
    },
  };
}
