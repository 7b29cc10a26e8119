import type { LessonFile } from '../../../model/lesson/lesson-file.ts';
import type { LearnerRecord } from '../learner-store.ts';
import { sheetCsv } from './csv.ts';
import { sheetPage } from './page.ts';
import type { SheetRow } from './sheet-row.ts';

export interface Learner {
  name: string;
  /** The learner's progress by lesson id. */
  records: ReadonlyMap<string, LearnerRecord>;
}

/** Builds a teacher's overview: a table with the progress, predictions and results of every learner. */
export function classSheet(
  lessons: readonly Pick<LessonFile, 'id' | 'title' | 'steps'>[],
  learners: readonly Learner[],
  format: 'csv' | 'html',
  now: Date,
): { file: string; text: string } {
  const rows = learners.flatMap((learner) => rowsOf(lessons, learner));
  const day = now.toISOString().slice(0, 10);
  return { file: `jetlab-class-${day}.${format}`, text: format === 'csv' ? sheetCsv(rows) : sheetPage(rows, now) };
}

function rowsOf(
  lessons: readonly Pick<LessonFile, 'id' | 'title' | 'steps'>[],
  { name, records }: Learner,
): SheetRow[] {
  const order = new Map(lessons.map(({ id }, i) => [id, i]));
  const sorted = [...records].toSorted(
    ([a], [b]) => (order.get(a) ?? 1e6) - (order.get(b) ?? 1e6) || a.localeCompare(b),
  );
  if (sorted.length === 0) return [{ ...EMPTY, learner: name, state: 'no lesson started' }];
  return sorted.flatMap(([id, record]) => {
    const steps = lessons.find((lesson) => lesson.id === id)?.steps ?? [];
    const at = steps.findIndex((step) => step.id === record.step);
    const common = {
      ...EMPTY,
      learner: name,
      lesson: record.title,
      state: record.doneAt !== null ? 'done' : at < 0 ? 'begun' : `step ${at + 1} of ${steps.length + 1}`,
      started: formatTime(record.startedAt),
      done: formatTime(record.doneAt),
    };
    if (record.results.length === 0) return [common];
    return record.results.map(({ label, measured, predicted, isRight }) => ({
      ...common,
      label,
      measured,
      predicted: predicted ?? '',
      verdict: isRight === null ? '' : isRight ? 'as predicted' : 'not as predicted',
    }));
  });
}

const EMPTY = {
  lesson: '',
  state: '',
  started: '',
  done: '',
  label: '',
  measured: '',
  predicted: '',
  verdict: '',
};

function formatTime(at: number | null): string {
  return at === null ? '' : new Date(at).toISOString().slice(0, 16).replace('T', ' ');
}
