import { subjectsCollide } from '#basics/subject/subject.ts';

/** Whether a message can match the filters of two consumers. An empty list matches every subject. */
export function filtersOverlap(own: readonly string[], other: readonly string[]): boolean {
  return own.length === 0 || other.length === 0 || own.some((a) => other.some((b) => subjectsCollide(a, b)));
}
