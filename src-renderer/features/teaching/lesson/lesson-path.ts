/**
 * The path of the list of lessons. `pathOfLesson` gives the path of that list with one lesson open in the inspector.
 */
export const LESSONS = '/lab';

export function pathOfLesson(id: string): string {
  return `/lab/lessons/${encodeURIComponent(id)}`;
}
