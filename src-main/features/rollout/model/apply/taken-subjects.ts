import { subjectsCollide } from '#basics/subject/subject.ts';
import type { LiveAssets } from '#features/design/model/compare/live.ts';
import { streamSubjects, type PlannedStream } from '#features/design/model/document.ts';
import type { ApplyStep } from './apply-plan.ts';

/** Refuses each step that gives a stream a subject of another one that no step changes, as after its rename. */
export function refuseTakenSubjects(steps: readonly ApplyStep[], live: LiveAssets): ApplyStep[] {
  const changed = new Set(steps.filter(({ kind }) => kind === 'stream').map(({ name }) => name));
  const staying = live.streams.filter(({ name }) => !changed.has(name));
  return steps.map((step) => {
    if (step.request.do !== 'put-stream') return step;
    const wanted = streamSubjects(step.request.config as PlannedStream);
    const reasons = staying.flatMap((other) => {
      const taken = streamSubjects(other).find((subject) => wanted.some((own) => subjectsCollide(own, subject)));
      return taken === undefined ? [] : `${other.name} already stores ${taken}: delete it, or change its subjects`;
    });
    return reasons.length === 0 ? step : { ...step, refused: [...step.refused, ...reasons] };
  });
}
