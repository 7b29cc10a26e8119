import type { AccountExtras } from '#domain/access/lab-access.ts';

/**
 * Tells services which subject names a target uses now, while or after subjects are renamed. Implemented by the feature
 * that renames subjects.
 */
export interface SubjectNames {
  /** Translates the subjects of a stream that is restored from an earlier time to their current names. */
  newNames(subjects: readonly string[]): string[];
  /**
   * Returns both the old and the new names for the filters of a restored stream's consumers, which may still have to
   * read messages with old names.
   */
  bothNames(filters: readonly string[]): string[];
  /** @throws JetlabError `subject-renamed` if the stream would listen on the old name of a renamed subject */
  requireNewNames(stream: string, subjects: readonly string[]): void;
  /** @throws JetlabError `rename-under-way` if `next` removes the subject mapping that an unfinished rename needs */
  requireMappings(next: AccountExtras): void;
}

/** The default implementation, in which nothing is renamed. */
export const namesAsTheyAre: SubjectNames = {
  newNames: (subjects) => [...subjects],
  bothNames: (filters) => [...filters],
  requireNewNames: () => undefined,
  requireMappings: () => undefined,
};
