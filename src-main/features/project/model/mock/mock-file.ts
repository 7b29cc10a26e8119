import { z } from 'zod';
import { JsonValue } from '../request/json-value.ts';
import { Headers, Variables } from '../request/request-file.ts';
import { WrittenDuration, WrittenText } from '../request/written.ts';

export const MockCondition = z.object({
  subject: z.string().min(1).optional().describe('wildcards are allowed'),
  headers: z.record(z.string(), WrittenText).default({}),
  body: JsonValue.optional().describe('of an object, only the fields here are compared'),
});

/** One entry in a mock's list of answers: what to do with a matching request. The first entry that matches is used. */
export const MockAnswer = z.object({
  when: MockCondition.optional().describe('without it, every request fits'),
  times: z.number().int().min(1).optional().describe('how often it is used; then the next one that fits'),
  body: JsonValue.optional().describe(
    'a text, or values that are sent as JSON. {{request.id}} is a field of the request',
  ),
  headers: Headers.default({}),
  error: z
    .object({
      code: WrittenText.regex(/^0*[1-9]\d*$/, 'write a whole number above 0, such as 404'),
      description: z.string().min(1),
    })
    .optional()
    .describe('the way in which services of NATS refuse'),
  silent: z.boolean().default(false).describe('no answer at all'),
  delay: WrittenDuration.default(0),
  jitter: WrittenDuration.default(0).describe('up to so much longer'),
});
export type MockAnswer = z.infer<typeof MockAnswer>;

/** The file of a mock, which answers in place of a service that is not running. */
export const MockFile = z.object({
  jetlab: z.literal('mock'),
  version: z.literal(1).default(1),
  name: z.string().max(200).optional(),
  subject: z.string().min(1).max(4_096).describe('wildcards are allowed'),
  queue: z.string().min(1).max(255).optional().describe('the queue group of the service'),
  service: z
    .object({
      name: z.string().regex(/^[\w-]+$/, 'the name of a service has letters, digits, - and _'),
      version: z
        .string()
        .regex(/^\d+\.\d+\.\d+/, 'write a version such as 1.0.0')
        .default('0.0.1'),
      description: z.string().default('a mock'),
    })
    .optional()
    .describe('with it, the mock also answers $SRV.PING, INFO and STATS'),
  variables: Variables.default({}),
  answers: z.array(MockAnswer).min(1).max(1_000),
});
export type MockFile = z.infer<typeof MockFile>;
