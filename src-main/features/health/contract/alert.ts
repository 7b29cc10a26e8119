import { z } from 'zod';
import { command, topic } from '#platform/protocol/contract.ts';
import { Alert, Reported } from '../model/alert.ts';
import { Snooze } from '../model/snooze.ts';

/**
 * The contract for notifying the user of health findings while no window shows them. The host decides when to notify,
 * so that two windows do not notify of the same finding.
 */
export const alert = {
  'alert.value': topic({
    past: 'none',
    params: z.null(),
    value: z.object({
      /** The findings that the user was notified of and that still last. */
      told: z.array(Reported),
      /** The last notification; `null` before the first. */
      latest: Alert.nullable(),
    }),
  }),
  /** Claims an alert for display. Returns `true` to the first caller only, which then shows the notification. */
  'alert.take': command({ effect: 'write', input: Alert.pick({ at: true }), output: z.boolean() }),
  /** The findings that the user has snoozed, for all clusters. */
  'alert.snoozes': topic({ past: 'none', params: z.null(), value: z.array(Snooze) }),
  'alert.snooze': command({ effect: 'write', input: Snooze, output: z.null() }),
  'alert.wake': command({
    effect: 'write',
    input: Snooze.pick({ site: true, code: true, about: true }),
    output: z.null(),
  }),
};
