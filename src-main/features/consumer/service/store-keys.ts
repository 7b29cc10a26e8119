import { z } from 'zod';
import { KeptLoss } from '../model/retained.ts';

/** Messages that a stream deleted because one of its consumers was changed, newest first. */
export const CONSUMER_LOSSES_KEY = { name: 'consumer-losses', schema: z.array(KeptLoss) };
