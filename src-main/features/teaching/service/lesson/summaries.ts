import { actionsOf } from '../../model/lesson/check-lesson.ts';
import type { LessonFile } from '../../model/lesson/lesson-file.ts';
import type { LessonProgress, LessonSummary } from '../../model/lesson/lesson.ts';
import { nodeStopsOf } from '../../model/lesson/node-stops.ts';
import type { CourseEntry } from '../course-store.ts';
import type { LearnerRecord } from './learner-store.ts';
import { enterable } from './steps.ts';
import { plainBlocks } from './text-blocks.ts';

/** The list of lessons with the progress of one learner. */
export function summariesOf(
  entries: readonly CourseEntry<LessonFile>[],
  records: ReadonlyMap<string, LearnerRecord>,
): LessonSummary[] {
  const titles = new Map(entries.flatMap(({ file }) => (file === null ? [] : [[file.id, file.title] as const])));
  const isDone = (id: string): boolean => records.get(id)?.doneAt != null;
  return entries.map(({ name, from, file, problems }) => {
    const own = { file: name, from, problems };
    if (file === null) return { ...own, ...UNREAD, id: name.replace(/\.yaml$/, ''), title: name };
    return {
      ...own,
      id: file.id,
      title: file.title,
      summary: file.summary,
      chapter: file.chapter,
      goal: plainBlocks(file.goal),
      minutes: file.minutes,
      nodes: file.nodes,
      requires: file.requires.map((id) => ({ id, title: titles.get(id) ?? id, done: isDone(id) })),
      sees: file.sees,
      changes: { ...file.changes, cluster: file.changes.cluster ?? null },
      stops: nodeStopsOf(actionsOf(file)),
      steps: file.steps.length + 1,
      progress: progressOf(file, records.get(file.id)),
    };
  });
}

const UNREAD = {
  summary: '',
  chapter: { number: 0, title: '' },
  goal: [],
  minutes: 0,
  nodes: 3,
  requires: [],
  sees: [],
  changes: { streams: [], buckets: [], mappings: [], cluster: null },
  stops: null,
  steps: 0,
  progress: { at: 'not-started' as const },
};

function progressOf(file: LessonFile, record: LearnerRecord | undefined): LessonProgress {
  if (record === undefined) return { at: 'not-started' };
  const index = file.steps.findIndex(({ id }) => id === record.step);
  const step = record.step === null ? null : enterable(file, Math.max(0, index));
  if (record.doneAt !== null) return { at: 'done', when: record.doneAt, step };
  if (step === null) return { at: 'not-started' };
  return { at: 'started', step, title: file.steps[step]?.title ?? '', since: record.startedAt };
}
