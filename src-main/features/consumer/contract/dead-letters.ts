import { z } from 'zod';
import { PublishDraft } from '#features/message/model/publish-draft.ts';
import { PublishResult } from '#features/message/model/publish.ts';
import { command, topic } from '#platform/protocol/contract.ts';
import { DeadLetter, DeadLetterCapture } from '../model/dead-letters.ts';
import { RepublishPlan } from '../model/republish.ts';

/** A selection of dead letters by stream, consumer and message sequences. `null` means all. */
const Choice = z.object({
  stream: z.string().nullable(),
  consumer: z.string().nullable(),
  seqs: z.array(z.number().int().positive()).nullable(),
});

export const deadLetters = {
  'deadLetters.capture': topic({ past: 'none', params: z.null(), value: DeadLetterCapture }),
  /** Creates the stream that stores the max-deliveries and terminated advisories from now on. */
  'deadLetters.create': command({
    effect: 'write',
    input: z.object({
      name: z.string().min(1).max(255),
      replicas: z.number().int().min(1).max(5),
      /** The stream's max_age in nanoseconds; 0 means no limit. */
      maxAge: z.number().min(0),
    }),
    output: z.object({ stream: z.string() }),
  }),
  /**
   * Returns a page of dead letters, newest first. `before` is an advisory sequence: only older advisories are listed.
   */
  'deadLetters.list': command({
    effect: 'read',
    input: z.object({
      before: z.number().nullable(),
      stream: z.string().nullable(),
      consumer: z.string().nullable(),
      limit: z.number().int().min(1).max(100),
    }),
    output: z.object({
      letters: z.array(DeadLetter),
      /** The value to pass as `before` for the next page; `null` on the last page. */
      next: z.number().nullable(),
    }),
  }),
  /** Returns a dead letter's complete message, in the form needed to edit it and publish it again. */
  'deadLetters.message': command({
    effect: 'read',
    input: z.object({ stream: z.string(), seq: z.number().int().positive() }),
    output: z.object({
      subject: z.string(),
      headers: z.array(z.tuple([z.string(), z.string()])),
      /** Base64. */
      payload: z.string(),
    }),
  }),
  /** Previews republishing these dead letters, on their own subjects or on another one. */
  'deadLetters.plan': command({
    effect: 'read',
    input: Choice.extend({ subject: z.string().nullable() }),
    output: RepublishPlan,
  }),
  /** Deletes the advisories of these dead letters, but not their messages. */
  'deadLetters.forget': command({ effect: 'write', input: Choice, output: z.object({ notices: z.number() }) }),
  /**
   * Publishes a dead letter's message again, edited or unchanged. Only after the new message is stored does it delete
   * the old message, the advisory or both, as requested.
   */
  'deadLetters.republish': command({
    effect: 'write',
    input: z.object({
      advisorySeq: z.number().int().positive(),
      /** The sequences of other advisories about the same message. They are deleted together with the main advisory. */
      moreAdvisories: z.array(z.number().int().positive()).optional(),
      draft: PublishDraft.nullable(),
      /** If there is no `draft`: publish the unchanged message on this subject instead of its original one. */
      subject: z.string().nullable().optional(),
      removeMessage: z.boolean(),
      removeAdvisory: z.boolean(),
    }),
    output: z.object({ result: PublishResult, removed: z.array(z.enum(['message', 'advisory'])) }),
  }),
  /** Deletes the message from its stream, the advisory from its stream, or both. */
  'deadLetters.remove': command({
    effect: 'write',
    input: z.object({
      advisorySeq: z.number().int().positive(),
      message: z.boolean(),
      advisory: z.boolean(),
    }),
    output: z.object({ removed: z.array(z.enum(['message', 'advisory'])) }),
  }),
};
