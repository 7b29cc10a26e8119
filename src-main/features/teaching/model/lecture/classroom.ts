import { z } from 'zod';

/** An IP address at which learners can reach this computer. */
export const ClassAddress = z.object({
  address: z.string().max(45),
  /** The name of the network card: `wlan0`, `en0`. */
  network: z.string(),
  /** Whether this is a loopback address, which only this computer can use. */
  isLoopback: z.boolean(),
});
export type ClassAddress = z.infer<typeof ClassAddress>;

export const Guess = z.union([z.string().max(40), z.number()]);
export type Guess = z.infer<typeof Guess>;

/** The page that learners open while the presenter shares it. */
export const Classroom = z.object({
  /** The address of the page, without the join code: `http://192.168.1.5:4280`. */
  url: z.string(),
  code: z.string(),
  /** Whether the audience's window shows the address and the code. */
  showsCode: z.boolean(),
  /** How many learners' pages have polled in the last seconds. */
  learners: z.number().int(),
  /** The guesses for the present question, one for each learner. */
  guesses: z.array(Guess),
});
export type Classroom = z.infer<typeof Classroom>;
