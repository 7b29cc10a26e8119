import { z } from 'zod';
import { PublishDraft } from '#features/message/model/publish-draft.ts';
import { JsonValue } from './json-value.ts';
import { WrittenDuration, WrittenText } from './written.ts';

/** The maximum length of a request file. A large body belongs in a `bodyFile`. */
export const MAX_REQUEST_CHARACTERS = 200_000;

/** The name of a variable, which a text can refer to as `{{orderId}}`. */
export const VariableName = z
  .string()
  .regex(/^[A-Za-z][A-Za-z0-9_-]{0,63}$/, 'write a name of letters, digits, - and _ that begins with a letter');

export const Variables = z.record(VariableName, JsonValue).describe('values for the fields of the request: {{name}}');
export type Variables = z.infer<typeof Variables>;

const Subject = z.string().trim().min(1).max(4_096);
const Name = z.string().min(1).max(255);
/** Headers as they are written: each with a value, or with a list of values. */
export const Headers = z.record(z.string(), z.union([WrittenText, z.array(WrittenText)]));

/**
 * The expectations that are checked after a request: what a stream or a bucket must contain, and what a consumer must
 * receive.
 */
const After = {
  stored: z
    .array(
      z.object({
        stream: Name,
        subject: Subject.describe('the newest message of this subject is compared'),
        headers: Headers.optional().describe('headers of that message'),
        body: JsonValue.optional(),
      }),
    )
    .max(50)
    .default([]),
  keys: z
    .array(
      z.object({
        bucket: Name,
        key: Name,
        value: JsonValue.optional(),
        exists: z.boolean().default(true),
      }),
    )
    .max(50)
    .default([]),
  consumers: z
    .array(
      z.object({
        stream: Name,
        consumer: Name,
        gets: z.number().int().min(0).max(1_000).describe('how many of the messages that came since the step began'),
      }),
    )
    .max(50)
    .default([]),
};

/** How long a step waits for an ack or an answer. */
export const TIMEOUT_MS = { shortest: 10, usual: 5_000, longest: 120_000 };
/** The default of `eventually`. */
export const EVENTUALLY_MS = 3_000;

export const Expectation = z.object({
  stream: Name.optional().describe('the stream that stores the message'),
  duplicate: z.boolean().optional().describe('whether the stream has stored the same message id before'),
  refused: z
    .union([z.boolean(), z.string().min(1)])
    .optional()
    .describe('true, the error code of the server, or a part of the reason'),
  answer: JsonValue.optional().describe('the answer of the service. Of an object, only the fields here are compared'),
  headers: Headers.optional().describe('headers of the answer'),
  error: WrittenText.min(1).optional().describe('the code of the error that the service sends, or a part of its text'),
  answers: z.number().int().min(0).max(1_000).optional().describe('how many answers come'),
  within: WrittenDuration.optional().describe('the time until the ack or the answer'),
  ...After,
  eventually: WrittenDuration.optional().describe('how long to wait for stored, keys, consumers and further answers'),
});
export type Expectation = z.infer<typeof Expectation>;

/** A sequence number, or a `{{…}}` field whose value is a sequence number. */
const Sequence = z.union([
  PublishDraft.shape.options.shape.expectedLastSequence,
  z.string().regex(/^\{\{[^{}]+\}\}$/, 'write a whole number from 0 to 2^53, or one field such as {{seq}}'),
]);

export const RequestStep = z.object({
  name: z.string().max(200).optional(),
  subject: Subject,
  how: PublishDraft.shape.how
    .default('jetstream')
    .describe('jetstream waits for the ack of a stream, request for the answer of a service, core for nothing'),
  headers: Headers.default({}),
  body: JsonValue.optional().describe('a text, or values that are sent as JSON'),
  encoding: PublishDraft.shape.encoding.default('text').describe('base64: the body is bytes, without fields'),
  bodyFile: z.string().min(1).optional().describe('the body is the content of this file, beside the request'),
  options: z
    .object({
      ...PublishDraft.shape.options.shape,
      messageId: WrittenText,
      expectedLastSequence: Sequence,
      expectedLastSubjectSequence: Sequence,
      expectedLastMessageId: WrittenText,
      ttl: WrittenText,
      scheduleTtl: WrittenText,
      increment: WrittenText,
    })
    .partial()
    .default({})
    .describe('what the stream must check or do, as on the Publish form'),
  timeout: WrittenDuration.optional().describe(
    'how long to wait for the ack or the answer: 5s, or a longer expect.within',
  ),
  expect: Expectation.optional(),
  keep: z
    .record(VariableName, z.string().min(1).max(500))
    .default({})
    .describe('values of the answer or the ack for later steps and files, by their path: orderId: answer.id'),
});
export type RequestStep = z.infer<typeof RequestStep>;

const head = {
  jetlab: z.literal('request'),
  version: z.literal(1).default(1),
  name: z.string().max(200).optional(),
  about: z.string().max(5_000).optional(),
  variables: Variables.default({}),
};

/** A file with one request; its fields are at the top level of the file. */
export const SingleRequest = z.object({ ...RequestStep.shape, ...head });
/** A file with several requests, which are sent in order. */
export const RequestSequence = z.object({ ...head, steps: z.array(RequestStep).min(1).max(200) });

/** A parsed request file, whether it was written as a single request or as a sequence. */
export interface RequestFile {
  name: string | null;
  about: string | null;
  variables: Variables;
  steps: RequestStep[];
}
