import { checkSubject } from '#basics/subject/subject.ts';
import type { ConsumerConfig } from '#features/config/model/consumer/index.ts';

/** The filters of a configuration that are valid subjects. */
export function filtersOf(config: ConsumerConfig): string[] {
  const all = [...(config.filter_subjects ?? []), ...(config.filter_subject ? [config.filter_subject] : [])];
  return all.filter((filter) => checkSubject(filter).length === 0);
}
