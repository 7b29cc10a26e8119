import { isSameValue, type FieldChange } from '../config-diff.ts';
import { withConsumerDefaults, type CompleteConsumerConfig } from './defaults.ts';
import { consumerFields } from './fields/all.ts';
import type { ConsumerConfig, ConsumerFieldName } from './schema.ts';

/** The change of one consumer field, which can be a field that this version of Jetlab does not know. */
export type ConsumerChange = FieldChange<ConsumerFieldName | (string & {})>;

/**
 * Returns the changes that an update makes, in the order of the form. A change that the server would refuse includes
 * the reason. Rules: `server/consumer.go`, checkNewConsumerConfig. Not checked: whether a client subscribes to the
 * deliver subject, which only the server knows.
 */
export function diffConsumerConfig(before: ConsumerConfig, after: ConsumerConfig): ConsumerChange[] {
  const [from, to] = [withConsumerDefaults(before), withConsumerDefaults(after)];
  const known = consumerFields.map((field) => field.name as string);
  const others = [...new Set([...Object.keys(before), ...Object.keys(after)])].filter((name) => !known.includes(name));
  return [...known, ...others.toSorted()].flatMap((field) => {
    // The server omits `false`, 0 and an empty text.
    if (isSameValue(from[field] || null, to[field] || null)) return [];
    if (field === 'opt_start_time' && Date.parse(from[field] ?? '') === Date.parse(to[field] ?? '')) return [];
    const rule = Object.hasOwn(RULES, field) ? RULES[field] : undefined;
    return [{ field, from: from[field], to: to[field], ...rule?.(from, to) }];
  });
}

type Verdict = Pick<ConsumerChange, 'refused' | 'code' | 'moves' | 'note'>;
const never = (what: string) => (): Verdict => ({
  refused: `You cannot change ${what} of a consumer. Create a new consumer instead.`,
  code: 10012,
});

const RULES: Record<string, (from: CompleteConsumerConfig, to: CompleteConsumerConfig) => Verdict> = {
  durable_name: () => ({ refused: 'You cannot rename a consumer.', code: 10017 }),
  name: (from, to) =>
    (from.durable_name || from.name) === (to.durable_name || to.name)
      ? {}
      : { refused: 'You cannot rename a consumer.', code: 10017 },
  deliver_policy: never('the start'),
  opt_start_seq: never('the start'),
  opt_start_time: never('the start'),
  ack_policy: never('the ack policy'),
  replay_policy: never('the replay policy'),
  mem_storage: never('the storage'),
  idle_heartbeat: never('the heartbeat'),
  flow_control: never('the flow control'),
  max_waiting: never('the number of waiting pulls'),
  deliver_subject: (from, to) => {
    const [was, is] = [from.deliver_subject ?? '', to.deliver_subject ?? ''];
    if (was === '' || is === '')
      return { refused: 'You cannot change a push consumer to a pull consumer, or the other way round.', code: 10012 };
    return { note: 'The server refuses this while a client subscribes to the old subject.' };
  },
  filter_subject: () => ({ note: FILTER_NOTE }),
  filter_subjects: () => ({ note: FILTER_NOTE }),
  max_ack_pending: (from, to) =>
    to.max_ack_pending > 0 && (from.max_ack_pending < 0 || to.max_ack_pending < from.max_ack_pending)
      ? {
          note: 'Messages that are already in flight stay there. The server delivers more when fewer than this are in flight.',
        }
      : {},
  num_replicas: () => ({ moves: 'The servers add or remove copies of its state.' }),
  // Treat a change of `pause_until` as refused, because the server silently ignores this field in an update.
  pause_until: () => ({ refused: 'Use Pause and Resume to change this.' }),
};
const FILTER_NOTE =
  'The consumer continues from its present position. It does not deliver older messages, even if the new filter matches them.';
