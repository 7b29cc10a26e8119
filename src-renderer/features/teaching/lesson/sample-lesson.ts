import type { LessonSummary } from '#features/teaching/model/lesson/lesson.ts';

/** Creates a `LessonSummary` for tests. `over` overrides any of its fields. */
export function sampleLesson(over: Partial<LessonSummary> = {}): LessonSummary {
  return {
    id: 'kill-the-leader',
    file: 'kill-the-leader.yaml',
    from: 'course',
    title: 'Kill the leader under load',
    summary: 'R3, acked publishes, Kill −9. What is lost, and how long',
    chapter: { number: 2, title: 'Replication and quorum' },
    goal: [],
    minutes: 10,
    nodes: 3,
    requires: [],
    sees: [],
    changes: { streams: ['LAB_ORDERS'], buckets: [], mappings: [], cluster: 'n1 killed once' },
    stops: null,
    steps: 7,
    progress: { at: 'not-started' },
    problems: [],
    ...over,
  };
}
