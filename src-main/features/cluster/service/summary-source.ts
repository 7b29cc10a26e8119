import { isDeepStrictEqual } from 'node:util';
import type { LabSnapshot, LabSummary } from '#broker/cluster/lab/model/lab.ts';
import type { LoadStatus } from '#broker/cluster/load/model/load.ts';
import { Cell } from '#platform/rpc/cell.ts';
import type { ValueSource } from '#platform/rpc/serve.ts';
import { isUp } from './phase.ts';

interface SummarySources {
  lab: ValueSource<LabSnapshot>;
  faults: ValueSource<{ endedAt: number | null }[]>;
  load: ValueSource<LoadStatus>;
}

/**
 * Provides a short summary of the lab. It observes the lab's state without counting as a subscriber, so it does not
 * make Jetlab poll the nodes faster.
 */
export class SummarySource {
  readonly value = new Cell<LabSummary>({
    phase: 'off',
    up: 0,
    nodes: 0,
    faults: 0,
    load: null,
    experiment: null,
    lesson: null,
  });

  constructor(sources: SummarySources) {
    sources.lab.tap?.(({ phase, nodes }) =>
      this.change({ phase, up: nodes.filter(({ state }) => isUp(state)).length, nodes: nodes.length }),
    );
    sources.faults.tap?.((all) => this.change({ faults: all.filter(({ endedAt }) => endedAt === null).length }));
    sources.load.tap?.((load) =>
      this.change({ load: load.at === 'idle' || load.at === 'ended' ? null : load.plan.stream }),
    );
  }

  change(part: Partial<LabSummary>): void {
    const next = { ...this.value.value, ...part };
    if (!isDeepStrictEqual(next, this.value.value)) this.value.set(next);
  }
}
