import { isSubset, subjectsCollide } from '#basics/subject/subject.ts';
import { formatFew } from '#basics/text/count.ts';
import type { Difference } from '#features/design/model/compare/compare.ts';
import { streamSubjects, type Design } from '#features/design/model/document.ts';

/** A subject that a stream stores now, and that no stream stores after an apply. */
export interface EndedSubject {
  subject: string;
  /**
   * The probable new name of `subject`. It is set if the stream loses exactly one subject and gains exactly one, which
   * suggests a rename.
   */
  now: string | null;
  /** The narrower subjects that are still stored. */
  except: string[];
}

/** The subjects that an apply stops storing. Applications that still publish on them would lose messages. */
export function endedSubjects(design: Design, differences: readonly Difference[]): EndedSubject[] {
  const planned = design.streams.flatMap(streamSubjects);
  return differences.flatMap(({ kind, state, fields }) => {
    const changed = fields.find(({ field }) => field === 'subjects');
    if (kind !== 'stream' || state !== 'differs' || changed === undefined) return [];
    const [before, after] = [changed.live, changed.plan].map((list) => (Array.isArray(list) ? list.map(String) : []));
    const ended = (before ?? []).filter((subject) => !planned.some((other) => isSubset(subject, other)));
    const added = (after ?? []).filter((subject) => before?.includes(subject) !== true);
    const now = ended.length === 1 && added.length === 1 ? (added[0] ?? null) : null;
    return ended.map((subject) => {
      const except = planned.filter((other) => subjectsCollide(other, subject));
      return { subject, now: except.length === 0 ? now : null, except };
    });
  });
}

/** Such as "orders.>, except orders.placed". */
export function formatEnded({ subject, except }: EndedSubject): string {
  return except.length === 0 ? subject : `${subject}, except ${formatFew(except)}`;
}
