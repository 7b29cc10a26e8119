import type { AccountExtras } from '#broker/cluster/access/model/lab-access.ts';

/**
 * Tells services which subject names a target uses now, while or after subjects are renamed. Implemented by the feature
 * that renames subjects.
 */
export interface SubjectNames {
  /** Translates the subjects of a stream that is restored from an earlier time to their current names. */
  newNames(subjects: readonly string[]): string[];
  /**
   * Returns the filters of a restored stream's consumers with both their old and their new subject names, because those
   * consumers may still have to read messages stored under the old names.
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
