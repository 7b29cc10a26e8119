import { isNodeName } from '#broker/cluster/lab/model/node-name.ts';
import { operationOfEvent } from '#broker/cluster/lab/model/node-operations.ts';
import type { ReportHistory } from '#broker/experiment/index.ts';
import type { ExperimentRun } from '#broker/experiment/model/experiment.ts';
import { StoredEventKind, type TimelineEvent } from '#features/event/model/event.ts';

type Description = Pick<TimelineEvent, 'lane' | 'kind' | 'title' | 'text'> & Partial<TimelineEvent> & { at: number };

/**
 * The shortest period without publish acks that is shown on the timeline. Jetlab's load generator uses the same limit.
 */
const SHOWN_GAP_MS = 250;

/**
 * Converts an experiment's report to timeline events, oldest first: the experiment itself, its faults, elections,
 * changes of quorum, and periods without publish acks.
 */
export function reportEvents(run: ExperimentRun, history: ReportHistory): TimelineEvent[] {
  const reported: Description[] = [
    {
      lane: 'publish',
      kind: 'load.run',
      at: 0,
      endedAt: history.lengthMs,
      title: run.name,
      text: `Publishers of run ${run.number}: ${run.figures.acked} acked.`,
    },
    ...history.faults.flatMap(faultEvents),
    ...run.marks.map(markEvent),
    ...history.gaps
      .filter((gap) => gap.lengthMs >= SHOWN_GAP_MS)
      .map((gap): Description => ({
        lane: 'publish',
        kind: 'publish.gap',
        at: gap.from,
        endedAt: gap.from + gap.lengthMs,
        title: `${(gap.lengthMs / 1_000).toFixed(1)} s`,
        text: `${gap.publisher} waited for acks, but none came.`,
        severity: 'down',
      })),
  ];
  return reported
    .toSorted((a, b) => a.at - b.at)
    .map((event, index) => ({
      endedAt: null,
      open: false,
      severity: 'info',
      actor: null,
      node: null,
      group: null,
      causeId: null,
      facts: {},
      ...event,
      id: index + 1,
      at: run.startedAt + event.at,
      ...(event.endedAt == null ? {} : { endedAt: run.startedAt + event.endedAt }),
    }));
}

function faultEvents(fault: ReportHistory['faults'][number]): Description[] {
  const text = `Fault of the experiment: ${fault.title}. ${fault.proof.evidence}`.trim();
  const operation = fault.kind === null ? null : operationOfEvent(`fault.${fault.kind}`);
  const span = { lane: 'actions' as const, at: fault.startedAt, endedAt: fault.endedAt, text };
  if (operation === null) {
    const kind = fault.kind === null ? 'client' : StoredEventKind.parse(`fault.${fault.kind}`);
    return [{ ...span, kind, title: fault.title }];
  }
  return fault.resolved
    .filter((name) => isNodeName(name))
    .flatMap((node): Description[] => {
      const own = { ...span, kind: operation.kind, node, title: `${node}: ${fault.title}` };
      if (operation.after === 'paused') return [own];
      const down: Description = { ...own, endedAt: null, severity: 'down' };
      if (fault.endedAt === null) return [down];
      const text = `${node} was running again.`;
      return [down, { lane: 'advisories', kind: 'node.ready', at: fault.endedAt, node, title: `${node} ready`, text }];
    });
}

function markEvent({ kind, at, title, group, leader }: ExperimentRun['marks'][number]): Description {
  switch (kind) {
    case 'elected': {
      const text = `${leader ?? 'An unknown node'} leads ${labelOf(group)}.`;
      return { lane: 'elections', kind: 'leader.elected', at, title, text, node: leader, group, facts: { leader } };
    }
    case 'quorum-lost':
      return { lane: 'elections', kind: 'quorum.lost', at, title, text: title, group, severity: 'down' };
    case 'client':
    case 'max-deliveries':
    case 'slept':
      return { lane: 'advisories', kind: 'advisory', at, title, text: title };
  }
}

/** Converts a group's id to its display name: `stream/ORDERS` -> "ORDERS". */
function labelOf(group: string | null): string {
  return group?.split('/').at(-1) ?? 'a group';
}
