import type { StreamConfig } from '#basics/nats/stream-config/schema.ts';
import { withStreamDefaults, type CompleteStreamConfig } from './defaults.ts';
import { diffStreamConfig, lossOf } from './diff.ts';

/** An effect of an update that no later update can undo. */
export interface PermanentChange {
  /**
   * `deletes`: the update deletes stored messages. `locks`: it blocks later writes or deletions, or stops a mirror.
   * `enables`: it turns on a feature that cannot be turned off.
   */
  kind: 'deletes' | 'locks' | 'enables';
  /** The effect, in whole sentences. */
  text: string;
}

/** What a stream has now, as `stream.get` reports it. */
export interface StreamContent {
  messages: number;
  bytes: number;
  consumers: number;
  subjects: number;
  /** The time of the oldest message, in RFC 3339. */
  first_ts: string;
}

const ONE_WAY_SWITCHES = {
  sealed: { kind: 'locks', text: 'The stream is sealed: it takes no message again, and nobody can unseal it.' },
  deny_delete: { kind: 'locks', text: 'Nobody can delete single messages, or turn deny_delete off again.' },
  deny_purge: { kind: 'locks', text: 'Nobody can purge the stream, or turn deny_purge off again.' },
  allow_msg_ttl: { kind: 'enables', text: 'Nobody can turn allow_msg_ttl off again.' },
  allow_msg_schedules: { kind: 'enables', text: 'Nobody can turn allow_msg_schedules off again.' },
} as const satisfies Record<string, PermanentChange>;

/**
 * Returns the effects of an update that cannot be undone; none if the server refuses the update.
 *
 * @param now milliseconds since the epoch
 */
export function permanentChanges(
  before: StreamConfig,
  after: StreamConfig,
  content: StreamContent,
  now: number,
): PermanentChange[] {
  const [from, to] = [withStreamDefaults(before), withStreamDefaults(after)];
  const changes = diffStreamConfig(before, after, content);
  if (changes.some(({ refused }) => refused !== undefined)) return [];
  return changes.flatMap((change): PermanentChange[] => {
    const { field } = change;
    if (Object.hasOwn(ONE_WAY_SWITCHES, field)) return [ONE_WAY_SWITCHES[field as keyof typeof ONE_WAY_SWITCHES]];
    if (field === 'mirror')
      return [{ kind: 'locks', text: `The stream stops copying ${from.mirror?.name}, and cannot be a mirror again.` }];
    const text = field === 'discard' ? lossByDiscard(to, content) : lossOf(change);
    return text !== null && reachesMessages(field, to, content, now) ? [{ kind: 'deletes', text }] : [];
  });
}

/**
 * Describes the messages lost by switching to `discard: old`. Under `discard: new` a stream can be over its limits, and
 * after the switch it deletes its oldest messages.
 */
function lossByDiscard({ discard, max_msgs, max_bytes }: CompleteStreamConfig, content: StreamContent): string | null {
  const isOver = (max_msgs > 0 && content.messages > max_msgs) || (max_bytes > 0 && content.bytes > max_bytes);
  return discard === 'old' && isOver ? 'The stream is over its limits, and deletes its oldest messages.' : null;
}

/** Whether the new value can delete any of the messages that the stream has now. */
function reachesMessages(field: string, to: CompleteStreamConfig, content: StreamContent, now: number): boolean {
  const { messages, subjects, first_ts: oldest } = content;
  // Removing replicas loses nothing, because the remaining ones keep every message.
  if (messages === 0 || field === 'num_replicas') return false;
  if (field === 'max_age') return (now - Date.parse(oldest)) * 1e6 >= to.max_age;
  // The counts by subject are unknown, so assume the worst case: every other subject has a single message, and one
  // subject has all the rest.
  if (field === 'max_msgs_per_subject') return messages - Math.max(0, subjects - 1) > to.max_msgs_per_subject;
  return true;
}
