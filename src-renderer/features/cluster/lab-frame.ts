import { useMemo } from 'react';
import type { LabSnapshot } from '#broker/cluster/lab/model/lab.ts';
import { portBlock } from '#broker/cluster/ports/model/port-block.ts';
import type { RaftGroup } from '#broker/cluster/raft/model/raft.ts';
import type { TimelineEvent } from '#features/event/model/event.ts';
import { useLiveTopic } from '#renderer/host/index.ts';
import { useReplay } from '#renderer/state/replay.ts';
import { useTimeline } from '#renderer/state/timeline.ts';

/**
 * Returns the nodes and links to draw for a past moment that has no recorded snapshot; `null` if there are none.
 * Normally the live lab's nodes and links are used. For an imported recording, they are derived from the recording's
 * events.
 */
export function useLabFrame(): LabSnapshot | null {
  const live = useLiveTopic('lab.snapshot', null) ?? null;
  const isForeign = useReplay((state) => state.opened !== null);
  const events = useTimeline((state) => state.log.events);
  return useMemo(() => (isForeign ? frameOf(namesIn(events)) : live), [isForeign, events, live]);
}

/** Builds the list of the streams' Raft groups from the timeline events that mention them. */
export function groupsIn(events: readonly TimelineEvent[], nodes: readonly string[]): RaftGroup[] {
  const ids = new Set(events.flatMap((event) => (event.group?.startsWith('stream/') ? [event.group] : [])));
  return [...ids].map((id) => {
    const stream = id.slice('stream/'.length);
    return {
      id,
      kind: 'stream',
      label: stream,
      stream,
      consumer: null,
      replicas: nodes.length,
      leader: null,
      term: null,
      quorum: { needed: Math.floor(nodes.length / 2) + 1, online: nodes.length, held: true },
      members: nodes.map((node) => ({ node, role: 'unknown', behind: null, percent: null })),
    };
  });
}

function namesIn(events: readonly TimelineEvent[]): string[] {
  const leaders = events.flatMap((event) => (typeof event.facts['leader'] === 'string' ? [event.facts['leader']] : []));
  return [...new Set([...events.flatMap((event) => event.node ?? []), ...leaders])].toSorted();
}

function frameOf(names: readonly string[]): LabSnapshot | null {
  if (names.length === 0) return null;
  const block = portBlock(4222, names);
  return {
    revision: 0,
    at: 0,
    startedAt: null,
    phase: 'ready',
    failure: null,
    persistence: 'persistent',
    program: null,
    boot: [],
    nodes: names.flatMap((name) => {
      const ports = block.nodes[name];
      const state = { at: 'starting' as const, since: 0, pid: 0, attempt: 1 };
      return ports ? [{ name, state, ports, vitals: null, storeDir: '' }] : [];
    }),
    links: Object.keys(block.links).flatMap((id) => {
      const [from, to] = id.split('-');
      if (!from || !to) return [];
      const bytesPerSecond = { up: 0, down: 0 };
      return [
        {
          id,
          from,
          to,
          proxyPort: 0,
          targetPort: 0,
          mode: 'pass',
          route: 'unknown',
          rttMs: null,
          since: 0,
          bytesPerSecond,
        },
      ];
    }),
    meta: { leader: null, term: null, since: null },
    ports: { base: 4222, moved: null },
    notices: [],
  };
}
