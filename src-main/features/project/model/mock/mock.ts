import { z } from 'zod';

/** A request that a mock got. */
export const MockCall = z.object({
  at: z.number(),
  subject: z.string(),
  /** The body with secrets masked. A long body is truncated, and then ends with `…`. */
  body: z.string(),
  /** What the mock did, such as "answered", "refused with 503", "silent" or "no answer fits". */
  did: z.string(),
});
export type MockCall = z.infer<typeof MockCall>;

/** A mock file, as an entry in the list of mocks. */
export const MockEntry = z.object({
  /** The path of the file within the folder of mocks, such as `payments.yaml`. */
  path: z.string(),
  name: z.string(),
  /** The subject on which the mock answers; `null` if the file has a mistake. */
  subject: z.string().nullable(),
  problem: z.string().nullable(),
  /** An id for the current content of the file, which changes when the content does. */
  version: z.string(),
});
export type MockEntry = z.infer<typeof MockEntry>;

/** A mock that runs. */
export const RunningMock = z.object({
  id: z.string(),
  /**
   * The path of the mock's file. For a file in the folder of mocks, it is the path that the list of mocks shows;
   * otherwise it is absolute.
   */
  file: z.string(),
  name: z.string(),
  subject: z.string(),
  /** The version of the file's text that the mock currently uses. */
  version: z.string(),
  startedAt: z.number(),
  calls: z.number().int(),
  /** The last 50 requests, newest first. */
  last: z.array(MockCall),
  /**
   * The other services on the mock's subject. A service in the mock's queue group shares the requests with the mock.
   * Any other service answers in addition to the mock.
   */
  others: z.array(z.string()),
  /** Why the mock is not answering, or is not using the newest text of its file. */
  problem: z.string().nullable(),
  /** Probable mistakes in its text, such as unknown fields. */
  remarks: z.array(z.string()),
});
export type RunningMock = z.infer<typeof RunningMock>;
