import type { TimelineEvent } from '#features/event/model/event.ts';
import type { RaftGroup } from '../../../raft/model/raft.ts';
import type { LabSnapshot, LinkSnapshot } from '../lab.ts';
import type { NodeSnapshot, NodeState } from '../node.ts';

/* A healthy lab and its parts, for tests. Each test overrides the fields that matter to it. */

export const KILLED: NodeState & { at: 'stopped' } = {
  at: 'stopped',
  since: 0,
  how: 'killed',
  by: 'app',
  lastPid: 1,
  exitCode: null,
  signal: 'SIGKILL',
};

export function sampleNode(name: string, state: NodeState = { at: 'ready', since: 0, pid: 1 }): NodeSnapshot {
  const ports = { client: 4222, directClient: 5222, route: 6222, monitor: 8222 };
  return { name, state, ports, vitals: null, storeDir: 'store' };
}

/** @param id such as `n1-n2` */
export function sampleLink(id: string, over: Partial<LinkSnapshot> = {}): LinkSnapshot {
  const [from = '', to = ''] = id.split('-');
  return {
    id,
    from,
    to,
    proxyPort: 7222,
    targetPort: 6223,
    mode: 'pass',
    route: 'connected',
    rttMs: 0.3,
    since: 0,
    bytesPerSecond: { up: 0, down: 0 },
    ...over,
  };
}

/** Builds a Raft group for tests. By default it is the stream ORDERS with three replicas, led by n1. */
export function sampleGroup(over: Partial<RaftGroup> = {}): RaftGroup {
  const leader = over.leader === undefined ? 'n1' : over.leader;
  return {
    id: 'stream/ORDERS',
    kind: 'stream',
    label: 'ORDERS',
    stream: 'ORDERS',
    consumer: null,
    replicas: 3,
    leader,
    term: 1,
    quorum: { needed: 2, online: 3, held: true },
    members: ['n1', 'n2', 'n3'].map((node) => ({
      node,
      role: node === leader ? 'leader' : 'follower',
      behind: 0,
      percent: 100,
    })),
    ...over,
  };
}

export function sampleLab(over: Partial<LabSnapshot> = {}): LabSnapshot {
  return {
    revision: 1,
    at: 0,
    startedAt: 0,
    phase: 'ready',
    failure: null,
    persistence: 'persistent',
    program: null,
    boot: [],
    nodes: ['n1', 'n2', 'n3'].map((name) => sampleNode(name)),
    links: ['n1-n2', 'n2-n3', 'n3-n1'].map((id) => sampleLink(id)),
    meta: { leader: 'n1', term: 1, since: 0 },
    ports: { base: 4222, moved: null },
    notices: [],
    ...over,
  };
}

export function sampleEvent(over: Partial<TimelineEvent> & Pick<TimelineEvent, 'id' | 'at'>): TimelineEvent {
  return {
    lane: 'advisories',
    kind: 'advisory',
    endedAt: null,
    open: false,
    title: `event ${over.id}`,
    text: '',
    severity: 'info',
    actor: null,
    node: null,
    group: null,
    causeId: null,
    facts: {},
    ...over,
  };
}
