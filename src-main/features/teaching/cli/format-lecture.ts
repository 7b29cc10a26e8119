import { formatLength } from '#basics/text/elapsed.ts';
import type { Style } from '#cli/format/style.ts';
import { table } from '#cli/format/table.ts';
import type { LectureSummary, LectureTrial, SceneSummary } from '../model/lecture/lecture.ts';

/** Formats the output of `jetlab lecture list`. */
export function lectureLines(lectures: readonly LectureSummary[], style: Style): string[] {
  return table(
    [
      { title: 'ID' },
      { title: 'LECTURE' },
      { title: 'MINUTES', align: 'right' },
      { title: 'SCENES', align: 'right' },
      { title: '' },
    ],
    lectures.map(({ id, title, minutes, scenes, problems }) => [
      id,
      style.strong(title),
      minutes === 0 ? '' : String(minutes),
      String(scenes.length),
      problems[0]
        ? style.bad(`line ${problems[0].line}: ${problems[0].text}`)
        : `${scenes.filter(({ takes }) => takes !== null).length} tried here`,
    ]),
  );
}

/** Formats the output of `jetlab lecture try`. */
export function trialLines({ scenes }: LectureTrial, style: Style): string[] {
  return table(
    [{ title: 'SCENE' }, { title: 'THE LAB NEEDS' }, { title: 'BACK' }, { title: '' }],
    scenes.map(({ title, takes, begins, failure }) => [
      style.strong(title),
      formatRange(takes),
      formatRange(begins),
      failure === null ? '' : style.bad(failure.message),
    ]),
  );
}

function formatRange(takes: SceneSummary['takes']): string {
  if (takes === null) return 'unknown';
  const [from, to] = [formatLength(takes.from), formatLength(takes.to)];
  return from === to ? to : `${from} to ${to}`;
}
