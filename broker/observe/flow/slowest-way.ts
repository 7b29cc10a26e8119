import { CallRecord } from '../call/record.ts';
import { isInput } from '../trace/snapshot.ts';
import type { Step, Ties } from '../trace/ties.ts';
import { newest } from './figures.ts';
import type { InputCalls } from './inputs.ts';
import type { SeenWay } from './model/flows.ts';

const SAMPLES = 9;
const MAX_STEPS = 60;

/** The way with the highest median time from its first cause to the end of an input. */
export function slowestWay(
  inputs: readonly InputCalls[],
  serviceOf: (call: CallRecord) => string,
  ties: Ties,
): SeenWay | null {
  const ways = inputs.flatMap(({ calls }) => {
    const ended = calls
      .slice(-2_000)
      .filter(({ outcome }) => outcome === 'acked' || outcome === 'received' || outcome === 'replied');
    const own = newest(ended, ties.snapshot.now, SAMPLES).flatMap((call) => wayTo(call, serviceOf, ties) ?? []);
    return own.toSorted((a, b) => a.totalMs - b.totalMs)[own.length >> 1] ?? [];
  });
  // An ack can come just after the last program has got the message, and the way to that says more.
  const longest = Math.max(0, ...ways.map(({ totalMs }) => totalMs));
  const [way] = ways
    .filter(({ totalMs }) => totalMs >= 0.9 * longest)
    .toSorted((a, b) => b.stages - a.stages || b.totalMs - a.totalMs);
  if (way === undefined) return null;
  const { stages: _stages, ...seen } = way;
  return seen;
}

function wayTo(
  last: CallRecord,
  serviceOf: (call: CallRecord) => string,
  ties: Ties,
): (SeenWay & { stages: number }) | null {
  const calls = [last];
  let step: Step = last;
  for (let depth = 0; depth < MAX_STEPS; depth += 1) {
    const cause = ties.causeOf(step);
    if (cause === null || (cause.tie.certainty === 'guess' && cause.tie.by !== 'same message')) break;
    step = cause.step;
    if (step instanceof CallRecord) calls.unshift(step);
  }
  const [first = last] = calls;
  if (first === last) return null;

  const end = last.endedAt ?? last.at;
  let inProgramsMs = 0;
  const waits = calls.flatMap((call, at) => {
    if (!isInput(call)) return [];
    inProgramsMs += (calls[at + 1]?.at ?? end) - call.at;
    return { stream: call.stream, ms: call.at - (calls[at - 1] ?? call).at };
  });
  const [longest] = waits.toSorted((a, b) => b.ms - a.ms);
  return {
    from: serviceOf(first),
    to: serviceOf(last),
    totalMs: end - first.at,
    inProgramsMs,
    waitsIn: longest?.stream ?? null,
    stages: waits.length,
  };
}
