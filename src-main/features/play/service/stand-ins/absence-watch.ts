import { formatLength } from '#basics/text/elapsed.ts';
import type { PlanLine, PlayPlan } from '../../model/plan.ts';
import type { StandIn } from './stand-in.ts';

/**
 * Detects consumers that had no reader for longer than their `inactive_threshold`. In production the server would
 * delete such a consumer. In Play it survives, because Play creates consumers without that field.
 */
export class AbsenceWatch {
  #lines: readonly PlanLine[] = [];
  readonly #awaySince = new Map<string, number>();
  readonly #findings = new Map<string, string>();

  /** One sentence for each consumer that the server would have deleted. */
  get findings(): string[] {
    return [...this.#findings.values()];
  }

  use({ lines }: PlayPlan): void {
    this.#lines = lines.filter(({ consumer }) => consumer !== null && consumer.inactiveMs !== null);
    for (const key of this.#awaySince.keys())
      if (!this.#lines.some((line) => line.key === key)) this.#awaySince.delete(key);
  }

  check(standIns: ReadonlyMap<string, StandIn>, now: number): void {
    for (const { key, readers, consumer } of this.#lines) {
      const inactiveMs = consumer?.inactiveMs ?? Infinity;
      // A reader also counts as absent if handling one message takes longer than `inactive_threshold`, because the
      // reader does not pull meanwhile.
      const isReading = ({ knobs, instances }: StandIn): boolean =>
        knobs.isOwnProgram || (knobs.handleMs < inactiveMs && instances.some(({ isConnected }) => isConnected));
      if (readers.flatMap((name) => standIns.get(name) ?? []).some(isReading)) {
        this.#awaySince.delete(key);
        continue;
      }
      const since = this.#awaySince.get(key) ?? now;
      this.#awaySince.set(key, since);
      if (now - since < inactiveMs || this.#findings.has(key)) continue;
      this.#findings.set(
        key,
        `The consumer ${consumer?.name} of ${consumer?.stream} had no reader for more than ${formatLength(inactiveMs)}. The server would have deleted it with its position, and Play has kept it.`,
      );
    }
  }
}
