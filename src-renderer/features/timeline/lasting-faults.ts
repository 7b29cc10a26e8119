import { operationOfEvent } from '#broker/cluster/lab/model/node-operations.ts';
import type { EventKind } from '#features/event/model/event-kinds.ts';
import type { TimelineEvent } from '#features/event/model/event.ts';

/**
 * The events that start, stop or reset the whole cluster. Each of them ends the bars that the timeline draws for killed
 * or stopped nodes.
 */
const ENDS_ALL = new Set<EventKind>(['lab.ready', 'lab.stop', 'lab.reset']);

/**
 * Gives the events for killing or stopping a node a duration, so that the plot can draw them as bars. The host reports
 * these events without one. Each bar lasts until the node is ready again, or is killed or stopped again.
 */
export function lastingFaults(events: readonly TimelineEvent[]): TimelineEvent[] {
  const endOfNode = new Map<string, number>();
  let endOfAll: number | null = null;
  const drawn = events.toReversed().map((event) => {
    if (ENDS_ALL.has(event.kind)) {
      endOfAll = event.at;
      endOfNode.clear();
      return event;
    }
    if (event.node === null) return event;
    if (event.kind === 'node.ready') {
      endOfNode.set(event.node, event.at);
      return event;
    }
    if (!takesDown(event) || event.open || event.endedAt !== null) return event;
    const end = endOfNode.get(event.node) ?? endOfAll;
    endOfNode.set(event.node, event.at);
    return { ...event, endedAt: end, open: end === null };
  });
  return drawn.toReversed();
}

/**
 * Whether the event is an action, such as a kill or a restart, that takes its node down until the node is reported
 * ready again.
 */
function takesDown({ kind }: TimelineEvent): boolean {
  const operation = operationOfEvent(kind);
  return operation !== null && operation.leavesGroups && (operation.after === 'down' || operation.after === 'starting');
}
