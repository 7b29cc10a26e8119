import { z } from 'zod';
import { Reported } from '../model/alert.ts';
import { Snooze } from '../model/snooze.ts';

/** The health problems that the user was notified of, so that they are not reported again after a restart. */
export const ALERTS_KEY = { name: 'alerts', schema: z.array(Reported) };
export const SNOOZES_KEY = { name: 'snoozes', schema: z.array(Snooze), isSavedByUser: true };
