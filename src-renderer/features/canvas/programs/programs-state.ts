import { useState, useEffect, useMemo } from 'react';
import { create } from 'zustand';
import type { TraceStart } from '#broker/observe/trace/model/trace.ts';
import { wayOfTrace } from '#features/canvas/model/programs/trace-way.ts';
import type { Emphasis } from '#features/design/model/system/draw.ts';
import { systemOf, type System } from '#features/design/model/system/system.ts';
import type { Canvas } from '#features/design/model/wiring/offer.ts';
import { comparePrograms, type ProgramComparison } from '#features/rollout/model/programs/compare-programs.ts';
import type { SeenUses } from '#features/rollout/model/programs/seen-uses.ts';
import { takeUse } from '#features/rollout/model/programs/take-use.ts';
import { describeUse, namesOf } from '#features/rollout/model/programs/uses.ts';
import { useTopic } from '#renderer/host/index.ts';

interface ProgramsState {
  /** The programs that the canvas shows, for the inspector. `comparison` is `null` without a design. */
  shown: { seen: SeenUses; comparison: ProgramComparison | null } | null;
  /** The trace whose way is lit. */
  trace: TraceStart | null;
}

export const usePrograms = create<ProgramsState>()(() => ({ shown: null, trace: null }));

/** Lets the inspector see the programs of the canvas. */
export function useShow(seen: SeenUses | undefined, comparison: ProgramComparison | null): void {
  useEffect(() => usePrograms.setState({ shown: seen ? { seen, comparison } : null }), [seen, comparison]);
  useEffect(() => () => usePrograms.setState({ shown: null, trace: null }), []);
}

/** Holds a design against the programs on the lab. `system` has the design together with all that runs outside it. */
export function useComparison({ design, system }: Canvas, isOn: boolean) {
  const names = useMemo(() => (isOn ? namesOf(design) : { patterns: [], services: [] }), [design, isOn]);
  const answer = useTopic(isOn ? 'design.running' : null, names);
  const running = answer && 'programs' in answer ? answer : undefined;
  const comparison = useMemo(
    () => (running ? comparePrograms(design, system, running) : null),
    [design, system, running],
  );
  useShow(comparison?.seen, comparison);

  const differences = useSameLines(
    comparison,
    JSON.stringify([comparison?.unplanned.map(describeUse), comparison?.unseen.map(describeUse)]),
  );
  const together = useMemo(
    () =>
      differences &&
      systemOf(differences.unplanned.reduce((next, use) => takeUse(next, use, differences.seen), design)),
    [design, differences],
  );
  return { comparison, differences, system: together, refusal: answer && 'refusal' in answer ? answer.refusal : null };
}

/** Keeps a value for as long as `lines` stays the same. Figures change each second, and must not cause a new layout. */
export function useSameLines<T>(value: T, lines: string): T {
  const [kept, keep] = useState({ value, lines });
  if (kept.lines === lines) return kept.value;
  keep({ value, lines });
  return value;
}

/** The way of the trace that the user has chosen; `null` if there is none. */
export function useTraceWay(system: System): Emphasis | null {
  const start = usePrograms((state) => state.trace);
  const running = usePrograms((state) => (start ? state.shown?.seen.running : undefined));
  const trace = useTopic(start && 'traces.open', start ?? { call: 0 });
  return useMemo(
    () => (running && trace && 'spans' in trace ? wayOfTrace(trace.spans, system, running) : null),
    [trace, system, running],
  );
}
