import { z } from 'zod';
import type { Ledger } from '../../program/model/ledger.ts';

/** What a program's handler answered to one delivery. */
export const HandlerAnswer = z.object({
  stream: z.string(),
  consumer: z.string(),
  sequence: z.number(),
  subject: z.string(),
  /** 1 for the first delivery. */
  delivery: z.number(),
  /** `null` until the handler has answered. */
  answer: z.enum(['ack', 'nak', 'term']).nullable(),
  /** The delay that a nak asks for, which can be 0. `null` for any other answer. */
  delayMs: z.number().nullable(),
});
export type HandlerAnswer = z.infer<typeof HandlerAnswer>;

/** Lists how the program answered each delivery that reached it (ack, nak or term), oldest delivery first. */
export function answersOf({ taken }: Ledger, program: string): HandlerAnswer[] {
  return taken
    .filter((item) => item.program === program && item.hasArrived)
    .map(({ stream, consumer, sequence, subject, attempt, reply, nakDelayMs }) => ({
      stream,
      consumer,
      sequence,
      subject,
      delivery: attempt,
      answer: reply,
      delayMs: nakDelayMs,
    }));
}
