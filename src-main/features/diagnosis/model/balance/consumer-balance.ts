import type { Figure } from '#basics/check/check-result.ts';
import { formatCount, formatCountOf } from '#basics/text/count.ts';
import { formatLength, formatUptime } from '#basics/text/elapsed.ts';
import { deliversAll, filters, givenUpOf, isPaced, lastDelivery, tally, type ConsumerCase } from '../consumer/case.ts';
import { whyRepeatsHide } from '../consumer/repeats.ts';
import { countPassedStored } from '../consumer/skipped.ts';
import { unreadOf } from '../consumer/unread.ts';
import { isDamaged } from '../damaged.ts';
import { timeOf } from '../format.ts';
import { countGivenUp } from '../given-up-remedies.ts';
import { hasChanged, streamBalance } from './stream-balance.ts';
import { repeatsCaveat, unreadCaveat, type Tally } from './tally.ts';

const NONE_SHOWN = 'unknown; the counters show none';

/** Returns the message counts of a consumer (its balance). A verdict shows them after the counts of the stream. */
export function consumerBalance(context: ConsumerCase): Figure[] {
  const { flow, of, now, first, second, apartMs } = context;
  const counted = tally(context);
  const { consumer_seq: deliveries, stream_seq: position } = second.delivered;
  const lately = deliveries - first.delivered.consumer_seq;
  // Say "last active" and not "last delivery", because the server also updates this time when a client reports
  // progress.
  const active = lastActive(lastDelivery(context), now);
  // Say "position", because the server also moves it past messages that were purged, deleted or filtered out.
  const all = `${formatCountOf(deliveries, 'time')}, position at sequence ${position}${active}`;
  const meanwhile = `${lately <= 0 ? 'none' : formatCount(lately)} in ${formatLength(apartMs)}`;
  return [
    ...(flow
      ? streamBalance(flow, now, isDamaged(context))
      : [{ label: 'Stored', value: `${of.messages}, up to sequence ${of.last_seq}` }]),
    ...filteredOut(context),
    ...passed(context),
    { label: 'Delivered', value: deliveries === 0 ? 'nothing since its counters began' : `${all}; ${meanwhile}` },
    ...(deliveries === 0 ? [] : [{ label: 'Repeated', value: repeated(context, counted) }, acked(context)]),
    {
      label: 'Waiting',
      value: `${waiting(context)}${isPaced(context) ? '; the server would not count one that it holds back for its pace' : ''}`,
    },
    ...(counted.gone === 0 ? [] : [{ label: 'Gone unread', value: unread(context, counted) }]),
  ];
}

function filteredOut({ filteredOut: others, flow }: ConsumerCase): Figure[] {
  if (!others?.messages) return [];
  const { messages, subjects, largest } = others;
  const about = flow && hasChanged(flow) ? 'about ' : '';
  const more = subjects > largest.length ? ` and ${formatCountOf(subjects - largest.length, 'other subject')}` : '';
  const value = `${about}${formatCountOf(messages, 'stored message')}, on ${largest.join(', ')}${more}`;
  return [{ label: 'Filtered out', value }];
}

/** Counts the stored messages that a later start has left out. With `deliver_policy: all`, they are a finding. */
function passed(context: ConsumerCase): Figure[] {
  const { flow, second, config } = context;
  if (!flow || deliversAll(context) || isPaced(context) || filters(context).length > 0) return [];
  const count = countPassedStored(second, flow.second);
  const value = `at least ${formatCountOf(count, 'stored message')} without a counted delivery`;
  return count === 0 ? [] : [{ label: 'Passed', value: `${value}; deliver_policy is ${config.deliver_policy}` }];
}

function lastActive(at: number | null, now: number): string {
  return at === null ? '' : `, last active ${formatUptime(now - at)} ago`;
}

function repeated(context: ConsumerCase, counted: Tally): string {
  if (counted.isExact) return `${formatCount(counted.repeats)} of these deliveries, by the call log`;
  // Never say 0: a reset, a changed filter or a deleted message can each hide redeliveries.
  const because = whyRepeatsHide(context);
  if (counted.repeats === 0) return because === null ? NONE_SHOWN : `unknown: ${because}`;
  return `at least ${formatCount(counted.repeats)} of these deliveries${repeatsCaveat(counted)}`;
}

function acked(context: ConsumerCase): Figure {
  const { config, first, second, oldest, now, apartMs } = context;
  if (config.ack_policy === 'none') return { label: 'Done', value: 'unknown: the consumer takes no acks' };
  const { ack_floor: floor, num_ack_pending: open } = second;
  const gone = givenUpOf(context);
  const growth = open - first.num_ack_pending;
  const more = growth > 0 ? ` (${formatCount(growth)} more in ${formatLength(apartMs)})` : '';
  const age = oldest?.at ? `, among them one stored ${formatUptime(now - oldest.at)} ago` : '';
  // Do not say "acked": the ack floor also moves past a message that was terminated, given up, deleted or skipped.
  const parts = [
    `ack floor at sequence ${floor.stream_seq}${lastActive(timeOf(floor.last_active), now)}`,
    `${formatCount(open)} without an ack${more}${age}`,
    ...(gone.least > 0 ? [countGivenUp(gone)] : gone.most === 0 ? [] : ['given up: unknown']),
  ];
  return { label: 'Done', value: parts.join('; ') };
}

function waiting({ first, second, next, now, apartMs }: ConsumerCase): string {
  const growth = second.num_pending - first.num_pending;
  const age = second.num_pending > 0 && next?.at ? `, the next stored ${formatUptime(now - next.at)} ago` : '';
  const change = `; ${formatCount(Math.abs(growth))} ${growth > 0 ? 'more' : 'fewer'} in ${formatLength(apartMs)}`;
  return `${formatCount(second.num_pending)} pending${age}${growth === 0 ? '' : change}`;
}

function unread(context: ConsumerCase, counted: Tally): string {
  const found = unreadOf(context);
  const lost = context.watched?.lost ?? 0;
  if ('unknown' in found)
    return `${lost > 0 ? `at least ${formatCount(lost)} while Jetlab watched; before that ` : ''}unknown: ${found.unknown}`;
  if (found.least === 0)
    return context.lost?.length ? 'unknown: the counters lack what a change of the consumer deleted' : NONE_SHOWN;
  return `at least ${formatCount(found.least)}${unreadCaveat(counted, context)}`;
}
