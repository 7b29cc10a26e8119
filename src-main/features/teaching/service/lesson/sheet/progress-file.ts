import { z } from 'zod';
import { teachingError } from '../../../model/errors.ts';
import { LearnerRecord, type Profile } from '../learner-store.ts';
import type { Learner } from './class-sheet.ts';

/** The progress of one learner, for a teacher who collects it from many machines. */
const ProgressFile = z.object({
  jetlab: z.literal('progress'),
  version: z.literal(1),
  learner: z.object({ id: z.string().max(60), name: z.string().max(60) }),
  savedAt: z.number(),
  /** The learner's progress by lesson id. */
  lessons: z.record(z.string().max(60), LearnerRecord),
});
type ProgressFile = z.infer<typeof ProgressFile>;

export function progressFile(
  { id, name }: Profile,
  records: ReadonlyMap<string, LearnerRecord>,
  savedAt: number,
): { file: string; text: string } {
  const lessons = Object.fromEntries(records);
  const progress: ProgressFile = { jetlab: 'progress', version: 1, learner: { id, name }, savedAt, lessons };
  const plain =
    name
      .toLowerCase()
      .replace(/[^\p{L}\p{N}]+/gu, '-')
      .replace(/^-|-$/g, '') || 'learner';
  return { file: `${plain}.jetlab-progress.json`, text: `${JSON.stringify(progress, null, 2)}\n` };
}

/**
 * Reads the learners from collected progress files. If a learner has several files, the newest is used.
 *
 * @throws JetlabError `progress-unreadable` with the name of the first file that is not a progress file
 */
export function learnersIn(files: readonly { name: string; text: string }[]): Learner[] {
  const newest = new Map<string, ProgressFile>();
  for (const { name, text } of files) {
    const progress = parsed(name, text);
    const known = newest.get(progress.learner.id);
    if (known === undefined || known.savedAt < progress.savedAt) newest.set(progress.learner.id, progress);
  }
  return [...newest.values()]
    .map(({ learner, lessons }) => ({ name: learner.name, records: new Map(Object.entries(lessons)) }))
    .toSorted((a, b) => a.name.localeCompare(b.name));
}

function parsed(name: string, text: string): ProgressFile {
  try {
    return ProgressFile.parse(JSON.parse(text));
  } catch (cause) {
    throw teachingError('progress-unreadable', { name }, { cause });
  }
}
