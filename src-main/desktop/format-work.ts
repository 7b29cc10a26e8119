import { formatCountOf } from '#basics/text/count.ts';
import type { LabSummary } from '#broker/cluster/lab/model/lab.ts';

/** The state of the cluster for the tray: "3/3 nodes up, 2 faults set". */
export function formatState({ phase, up, nodes, faults }: LabSummary): string {
  const words = {
    off: 'Cluster stopped',
    starting: 'Cluster starts',
    stopping: 'Cluster stops',
    failed: 'Start failed',
  };
  if (phase in words) return words[phase as keyof typeof words];
  const quorum = phase === 'no-quorum' ? ', no quorum' : '';
  return `${up}/${nodes} nodes up${quorum}${faults === 0 ? '' : `, ${formatCountOf(faults, 'fault')} set`}`;
}

/** Whether the lab needs the user's attention: a node is missing, or a fault is still active. */
export function isTrouble({ phase, faults }: LabSummary): boolean {
  return faults > 0 || phase === 'degraded' || phase === 'no-quorum' || phase === 'failed';
}

/**
 * Returns one line about the health problems that the user was notified of. For one problem, the line gives its cause.
 * For several, it says how many there are. Returns no line if there are none.
 */
export function formatFinding(reported: readonly { cause: string; cluster: string | null }[]): string[] {
  const [first] = reported;
  if (first === undefined) return [];
  const cause = first.cluster === null ? first.cause : `${first.cluster}: ${first.cause}`;
  return [reported.length === 1 ? cause : formatCountOf(reported.length, 'finding')];
}

/**
 * Returns one sentence for each activity that stopping the cluster would interrupt.
 *
 * @param clients the names of the connected applications, with `null` for an unnamed one. The whole list is `null` if
 * the applications are unknown.
 */
export function formatWork(summary: LabSummary, clients: readonly (string | null)[] | null): string[] {
  const { load, experiment, lesson } = summary;
  return [
    ...(experiment === null ? [] : [`The experiment “${experiment}” is running.`]),
    ...(load === null ? [] : [`A load publishes to ${load}.`]),
    ...(lesson === null ? [] : [`The lesson “${lesson}” is open.`]),
    ...formatClient(clients),
  ];
}

function formatClient(clients: readonly (string | null)[] | null): string[] {
  if (clients === null)
    return ['Jetlab does not know which applications are connected, because the servers do not answer.'];
  if (clients.length === 0) return [];
  const named = [...new Set(clients.filter((name) => name !== null))];
  const names = named.length === 0 ? '' : ` (${named.slice(0, 3).join(', ')}${named.length > 3 ? ', …' : ''})`;
  return [`${formatCountOf(clients.length, 'application')} ${clients.length === 1 ? 'is' : 'are'} connected${names}.`];
}
