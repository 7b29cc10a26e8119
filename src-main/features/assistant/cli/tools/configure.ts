import { z } from 'zod';
import { StreamConfig } from '#basics/nats/stream-config/schema.ts';
import { consumerFields } from '#features/config/model/consumer/fields/all.ts';
import { ConsumerConfig } from '#features/config/model/consumer/schema.ts';
import { streamFields } from '#features/config/model/stream/fields/all.ts';
import { KvBucketDraft } from '#features/kv/model/kv-config.ts';
import { plainShape } from '../../model/plain-config.ts';
import type { Call } from '../call.ts';
import { addedByOthers } from '../own-writes.ts';
import { BUCKET_FIELDS, type Plan } from '../plans/plan.ts';
import { shownName } from '../session.ts';
import { badInput, Millis, tool } from '../tool.ts';
import '#basics/errors/problem-texts.ts';

const { durable_name: _, pause_until: __, ...consumerShape } = ConsumerConfig.shape;
const bucketShape = KvBucketDraft.pick({
  history: true,
  ttl: true,
  maxBytes: true,
  replicas: true,
  storage: true,
}).shape;

const Wanted = z.strictObject({
  stream: z.strictObject({ ...plainShape(StreamConfig.shape, streamFields), name: z.string() }).optional(),
  consumer: z
    .strictObject({
      ...plainShape(consumerShape, consumerFields),
      name: z.string(),
      stream: z.string(),
      pause_for: Millis.optional().describe('pauses it for this time; 0s resumes it'),
    })
    .optional(),
  bucket: z
    .strictObject({ ...plainShape(bucketShape, BUCKET_FIELDS), name: z.string() })
    .optional()
    .describe('a key-value bucket'),
});

export const checkConfig = tool({
  name: 'check_config',
  title: 'What a configuration will do',
  description:
    'Says what configure would do with the same input, and changes nothing: what the server would refuse, what surprises later, what a change deletes, when unacked messages come again, and with traffic how large a stream grows.',
  // This schema does not list the configuration fields. The tool `configure` already lists them, and a second list
  // would use up the assistant's context window.
  input: z.strictObject({
    stream: z
      .looseObject({ name: z.string() })
      .optional()
      .describe("fields with the server's names; durations such as 7d"),
    consumer: z.looseObject({ stream: z.string(), name: z.string() }).optional(),
    bucket: z.looseObject({ name: z.string() }).optional(),
    traffic: z
      .strictObject({ rate: z.number().positive(), size: z.number().positive() })
      .optional()
      .describe('messages per second into the stream, and bytes of each'),
  }),
  does: 'reads',
  async run({ traffic, ...wanted }, call) {
    const read = Wanted.safeParse(wanted);
    if (!read.success)
      throw badInput(
        'check_config',
        read.error.issues.map(({ path, message }) => `${path.join('.')}: ${message}`).join('; '),
      );
    const { isNew, harm, review } = await planOf('check_config', read.data, call, traffic);
    return {
      would: isNew ? 'create' : 'change',
      ...review('planned'),
      cannotBeUndone: harm.length > 0 ? harm : undefined,
    };
  },
});

const NOT_IN_FILES = "Jetlab has not written this to the project's files. To keep it for other labs, add it there.";

export const configure = tool({
  name: 'configure',
  title: 'Create or change',
  description:
    "Creates one stream, durable consumer or key-value bucket, or changes the given fields of one that exists; pauses and resumes a consumer. Fields have the server's names. A new stream or bucket has 3 replicas, a new consumer explicit acks. The answer has advice, and the old values to change it back. A change that deletes the user's messages or cannot be undone, such as sealed, asks the user.",
  input: Wanted,
  does: 'changes',
  async run(wanted, call) {
    const { name, isNew, isOwn, harm, review, apply } = await planOf('configure', wanted, call);
    if (harm.length > 0 && (!isOwn || (await addedByOthers(call, name.split('/')[0] ?? name))))
      call.agree({ kind: 'delete', act: `${isNew ? 'create' : 'change'} ${name}`, effect: harm.join(' ') });
    const created = await apply();
    if (isNew) call.session.made.set(name, created);
    return {
      [isNew ? 'created' : 'changed']: shownName(name),
      ...review('applied'),
      project: call.session.cli.project === null ? undefined : NOT_IN_FILES,
    };
  },
});

/** Plans the requested configuration. The planners are imported lazily, because they have many rules. */
async function planOf(
  name: string,
  { stream, consumer, bucket }: z.output<typeof Wanted>,
  call: Call,
  traffic?: { rate: number; size: number },
): Promise<Plan> {
  const isOne = [stream, consumer, bucket].filter((item) => item !== undefined).length === 1;
  if (isOne && stream) return (await import('../plans/stream-plan.ts')).streamPlan(stream, call, traffic);
  if (isOne && consumer) return (await import('../plans/consumer-plan.ts')).consumerPlan(consumer, call);
  if (isOne && bucket) return (await import('../plans/bucket-plan.ts')).bucketPlan(bucket, call);
  throw badInput(name, 'give exactly one of stream, consumer and bucket');
}
