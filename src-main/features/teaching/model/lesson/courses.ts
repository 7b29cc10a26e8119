/** A way through some of the built-in lessons. */
export interface Course {
  id: string;
  title: string;
  /** The questions that the course answers. */
  summary: string;
  /** The ids of its lessons, in order. A lesson is part of one course at most. */
  lessons: readonly string[];
}

export const COURSES: readonly Course[] = [
  {
    id: 'failover',
    title: 'Failover in 45 minutes',
    summary:
      'How many nodes may fail, how long do publishers wait, and what is lost? You break a real cluster, and measure.',
    lessons: ['quorum', 'kill-versus-stop', 'one-two-three', 'cut-in-two', 'wipe-a-replica', 'rolling-restart'],
  },
  {
    id: 'delivery',
    title: 'Never lose a message',
    summary: 'Where can a message get lost, or come twice? You follow one from its publisher to the ack of its worker.',
    lessons: [
      'nobody-listens',
      'stream-remembers',
      'acks',
      'dead-letters',
      'dedup',
      'program-at-least-once',
      'program-exactly-once',
    ],
  },
  {
    id: 'design',
    title: 'Design a system',
    summary: 'Which subjects, which streams, and who waits for whom? You try each choice before you depend on it.',
    lessons: [
      'wildcards',
      'request-reply',
      'group-or-consumer',
      'retention',
      'draw-then-break',
      'slow-consumers',
      'two-holders',
    ],
  },
];
