import { hasWildcard } from '#basics/subject/subject.ts';
import { withTimeline, noListener, type ActionListener } from '#features/event/service/with-timeline.ts';
import { readStream } from '#features/stream/service/read-stream.ts';
import type { Target } from '#features/target/service/target.ts';
import { serve, type Served } from '#platform/rpc/serve.ts';
import { schedule } from '../contract/schedule.ts';
import { messageError } from '../model/errors.ts';
import { listSchedules, storedSchedule } from './read-schedules.ts';

/** Serves the list of a stream's schedules, and their cancellation. */
export function serveSchedules(target: Target, listener: ActionListener = noListener): Served<typeof schedule> {
  return serve(schedule, {
    'schedule.list': async ({ stream, filter }) => {
      const { account } = target.run;
      return listSchedules(account, (await readStream(account, stream)).config, filter);
    },
    'schedule.cancel': async ({ stream, subject }, { actor }) => {
      const { account } = target.run;
      const stored = hasWildcard(subject) ? null : await storedSchedule(account, stream, subject);
      if (stored === null) throw messageError('schedule-not-found', { stream, subject });
      const { seq } = stored.message;
      // Cancel with a purge, which also works in streams that forbid deleting single messages. `seq` limits the purge,
      // so that a newer schedule on the subject is kept.
      const purge = () =>
        account.api.purgeStream(
          stream,
          { filter: subject, seq: seq + 1 },
          { request: `the schedule ${subject}`, stream },
        );
      await withTimeline(listener, { kind: 'message.remove', by: actor, stream, seq, secure: false }, purge);
      target.runOrNull?.pollNow();
      return { seq };
    },
  });
}
