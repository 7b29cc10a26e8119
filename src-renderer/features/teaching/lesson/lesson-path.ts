/** The path of the courses, with which Learn opens. */
export const LEARN = '/lab';
/** The path of the list of all lessons. */
export const LESSONS = '/lab/lessons';

/** The path of the list of all lessons, with one of them open in the inspector. */
export function pathOfLesson(id: string): string {
  return `${LESSONS}/${encodeURIComponent(id)}`;
}
