import { noListener, type ActionListener } from '#features/event/service/with-timeline.ts';
import type { Journal } from '#platform/workspace/journal.ts';
import { formatInterruptedJob } from './format-attempt.ts';

/**
 * Returns a listener that keeps each job in the journal while it runs. For remote servers it is the only action
 * listener, because they have no timeline.
 */
export function journalJobs(journal: Journal): ActionListener {
  return {
    ...noListener,
    onJob(job) {
      const notice = formatInterruptedJob(job);
      const entry = notice === null ? null : journal.begin({ notice });
      return () => entry?.[Symbol.dispose]();
    },
  };
}
