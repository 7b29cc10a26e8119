import type { SituationId } from '#broker/observe/verdict/model/situations.ts';

/** How a trial stops nodes, for the question about the streams in memory. */
export const STOPS_NODE = { cause: 'The trial stops a node', stops: 'in-turn' } as const;

const STOPPING = new Set<SituationId>(['node-killed', 'leader-killed', 'rolling-restart', 'jetstream-gone']);

export function stopsNodes(situations: readonly SituationId[]): boolean {
  return situations.some((id) => STOPPING.has(id));
}
