import { formatBytes } from '#basics/text/bytes.ts';
import { formatLength } from '#basics/text/elapsed.ts';
import type { BootStep, BootStepId } from '#broker/cluster/lab/model/lab.ts';
import type { Style } from '#cli/format/style.ts';

const NAMES: Record<BootStepId, string> = {
  'server-program': 'server program',
  processes: 'processes',
  routes: 'routes',
  'meta-leader': 'meta leader',
  jetstream: 'JetStream',
};
const WIDTH = Math.max(...Object.values(NAMES).map((name) => name.length));

/** Formats a finished boot step with its evidence and its duration. */
export function stepLine(step: BootStep, style: Style): string {
  const name = NAMES[step.id].padEnd(WIDTH);
  const took = step.tookMs === null ? '' : `  ${style.faint(formatLength(step.tookMs))}`;
  const mark = step.state === 'failed' ? style.bad('failed') : style.good('done  ');
  return `${mark}  ${name}  ${step.evidence}${took}`;
}

/** Formats a running boot step: what it waits for, and its progress. */
export function runningLine(step: BootStep, style: Style): string {
  const { progress } = step;
  const figure = (value: number): string => (progress?.unit === 'B' ? formatBytes(value) : String(value));
  const of = progress === null || progress.total === null ? '' : ` of ${figure(progress.total)}`;
  const done = progress === null ? '' : `  ${figure(progress.done)}${of}`;
  return `${style.late('…     ')}  ${NAMES[step.id].padEnd(WIDTH)}  ${step.evidence}${done}`;
}

/**
 * Tracks the progress of a lab start across snapshots of the lab. For each snapshot it finds the running boot step and
 * the steps that have ended since the last one, so that each ended step is printed once.
 */
export class BootReport {
  #reported = new Map<BootStepId, BootStep['state']>();
  #startedAt: number | null = null;

  /** @param startedAt identifies the run of the lab; the report starts again with each run */
  take(steps: readonly BootStep[], startedAt: number | null): { ended: BootStep[]; running: BootStep | null } {
    if (startedAt !== this.#startedAt) this.#reported.clear();
    this.#startedAt = startedAt;
    const ended = steps.filter((step) => isOver(step) && this.#reported.get(step.id) !== step.state);
    for (const step of ended) this.#reported.set(step.id, step.state);
    return { ended, running: steps.find((step) => step.state === 'running') ?? null };
  }
}

function isOver(step: BootStep): boolean {
  return step.state === 'done' || step.state === 'failed';
}
