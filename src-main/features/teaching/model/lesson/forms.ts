import { z } from 'zod';
import { EMPTY_DRAFT, NO_OPTIONS } from '#features/message/model/empty-draft.ts';
import { PublishDraft } from '#features/message/model/publish-draft.ts';
import type { ActionOf, LessonAction } from './action.ts';
import type { Facts } from './facts.ts';
import { nodeMeant } from './read-facts.ts';
import type { Value } from './reading.ts';

const Config = z.record(z.string(), z.unknown());

/** What the forms of the window begin with during a step, so that the learner need not copy it from the text. */
export const LessonForms = z.object({
  publish: z.object({ draft: PublishDraft, count: z.number() }).optional(),
  listen: z.object({ subject: z.string(), group: z.string(), members: z.number(), answers: z.string() }).optional(),
  stream: Config.optional(),
  consumer: Config.optional(),
  /** `node` is the one to connect to; `null` for any. */
  load: z.object({ subjects: z.array(z.string()), rate: z.number(), node: z.string().nullable() }).optional(),
  /** How many messages to pull. */
  pull: z.number().optional(),
});
export type LessonForms = z.infer<typeof LessonForms>;

/** Fills each form from the first of a step's actions that a learner would do with that form. */
export function formsOf(actions: readonly LessonAction[], facts: Facts): LessonForms {
  const forms: LessonForms = {};
  for (const action of actions) {
    if (action.do === 'publish') forms.publish ??= { draft: draftOf(action, 1), count: action.count };
    else if (action.do === 'stream.create') forms.stream ??= withoutUnset(streamConfigOf(action));
    else if (action.do === 'consumer.create') forms.consumer ??= withoutUnset(consumerConfigOf(action, facts.values));
    else if (action.do === 'pull') forms.pull ??= action.count;
    else if (action.do === 'load.start') {
      const { subjects, rate, node } = action;
      forms.load ??= { subjects, rate, node: node === undefined ? null : nodeMeant(node, facts) };
    } else if (action.do === 'listen') {
      const { subject, queue = '', members, answers = '' } = action;
      forms.listen ??= { subject, group: queue, members, answers };
    }
  }
  return forms;
}

/** The `n`th message of a publish action, from 1. */
export function draftOf({ subject, how, body, timeout, id = '' }: ActionOf<'publish'>, n: number): PublishDraft {
  const options = { ...NO_OPTIONS, messageId: id };
  return { ...EMPTY_DRAFT, subject, how, body: body.replaceAll('{{n}}', String(n)), timeoutMs: timeout, options };
}

/** The configuration of the stream that an action creates. */
export function streamConfigOf(action: ActionOf<'stream.create'>) {
  const { max_age, duplicate_window } = action;
  return {
    name: action.stream,
    subjects: action.subjects,
    num_replicas: action.replicas,
    ...(action.region !== undefined && { placement: { cluster: action.region, tags: [] } }),
    storage: action.storage,
    retention: action.retention,
    discard: action.discard,
    max_msgs: action.max_msgs,
    max_msgs_per_subject: action.max_msgs_per_subject,
    ...(max_age !== undefined && { max_age: nanos(max_age) }),
    ...(duplicate_window !== undefined && { duplicate_window: nanos(duplicate_window) }),
  };
}

const DELIVER_POLICIES = {
  all: 'all',
  new: 'new',
  last: 'last',
  'from-sequence': 'by_start_sequence',
  'from-time': 'by_start_time',
} as const;

/** The configuration of the consumer that an action creates. `values` has the start time, if the action names one. */
export function consumerConfigOf(action: ActionOf<'consumer.create'>, values: ReadonlyMap<string, Value>) {
  const { consumer, sequence = 1 } = action;
  const time = action.time === undefined ? undefined : values.get(action.time);
  return {
    name: consumer,
    ...(action.durable ? { durable_name: consumer } : { inactive_threshold: nanos(action.inactive_threshold) }),
    filter_subject: action.filter,
    ack_policy: action.ack,
    ...(action.ack !== 'none' && { ack_wait: nanos(action.ack_wait), max_deliver: action.max_deliver }),
    max_ack_pending: action.max_ack_pending,
    deliver_policy: DELIVER_POLICIES[action.deliver],
    ...(action.deliver === 'from-sequence' && { opt_start_seq: sequence }),
    ...(typeof time === 'number' && { opt_start_time: new Date(time).toISOString() }),
  };
}

/** Converts milliseconds to the nanoseconds of a configuration. */
export function nanos(ms: number): number {
  return ms * 1_000_000;
}

function withoutUnset(config: object): Record<string, unknown> {
  return Object.fromEntries(Object.entries(config).filter(([, value]) => value !== undefined));
}
