import type { LoadStatus } from '#broker/cluster/load/model/load.ts';

export function isLoadActive(status: LoadStatus | undefined): boolean {
  return status?.at === 'running' || status?.at === 'paused';
}
