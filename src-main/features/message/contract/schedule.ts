import { z } from 'zod';
import { command } from '#platform/protocol/contract.ts';
import { PendingSchedule } from '../model/pending-schedule.ts';

const stream = z.string().min(1).max(255);

export const schedule = {
  /**
   * Lists the message schedules of a stream, sorted by when they fire next. The server has no such list, so Jetlab
   * reads the first message of each subject that matches `filter`. The number of subjects read is limited, and `unread`
   * counts the rest.
   */
  'schedule.list': command({
    effect: 'read',
    input: z.object({ stream, filter: z.string().min(1).max(1_024).default('>') }),
    output: z.object({ schedules: z.array(PendingSchedule), unread: z.number().int() }),
  }),
  /** Deletes the schedule on this subject. The messages that it has published stay. */
  'schedule.cancel': command({
    effect: 'write',
    input: z.object({ stream, subject: z.string().min(1).max(1_024) }),
    output: z.object({ seq: z.number() }),
  }),
};
