import { nanos, writeDuration } from '#basics/text/duration.ts';
import type { PlannedSubject } from '#features/design/model/document.ts';
import type { Fields } from '../imported-design.ts';
import { reason, type Reason } from '../remarks/remark.ts';

/** The longest retention that fits into the 64 bits of a duration in nanoseconds: about 290 years. */
const MAX_MILLIS = 9.2e12;
/** Matches a whole number, also as Helm prints it: `6.048e+08`. In `86.400`, the point can separate thousands. */
const WHOLE = /^\s*(?:-?\d+(?:\.0)?|\d(?:\.\d+)?e\+?\d+)\s*$/i;

interface Kept {
  facts: Partial<PlannedSubject>;
  /** What the subject lacks of this retention. */
  why: Reason[];
}

/** Derives a subject's `keep` from the `cleanup.policy` and `retention.ms` of a Kafka topic. */
export function keepOfTopic(config: Fields): Kept {
  const { 'cleanup.policy': policy = 'delete', 'retention.ms': retention } = config;
  const lost = (setting: string): Reason => reason('topic-setting', { setting, value: String(config[setting]) });
  if (!/^(?:compact|delete|[\s,[\]])+$/.test(String(policy)))
    return { facts: {}, why: [lost('cleanup.policy'), reason('unknown-cleanup')] };
  const millis = WHOLE.test(String(retention)) ? Number(retention) : Number.NaN;
  const unread = retention === undefined || millis === -1 ? [] : [lost('retention.ms')];
  const age = millis > 0 && millis <= MAX_MILLIS ? writeDuration(nanos({ millis })) : null;
  if (String(policy).includes('compact')) {
    // A subject's `keep` can say only one of the two.
    if (age !== null && String(policy).includes('delete'))
      return { facts: { keep: age }, why: [reason('lost-compaction', { age })] };
    if (retention === undefined && String(policy).includes('delete'))
      return { facts: {}, why: [lost('cleanup.policy'), reason('broker-retention')] };
    const { facts, why } = keepByKey({ keep: 'last' }, '');
    return { facts, why: [...unread, ...why] };
  }
  if (millis === -1) return { facts: { keep: 'forever' }, why: [] };
  return age === null ? { facts: {}, why: unread } : { facts: { keep: age }, why: [] };
}

/** The settings of a topic that `keepOfTopic` does not read. */
export function otherSettings(config: Fields): string[] {
  return Object.keys(config).filter((key) => key !== 'cleanup.policy' && key !== 'retention.ms');
}

/**
 * Decides how long to keep the messages of a compacted Kafka topic. Kafka keeps the last message per key, but a stream
 * keeps the last message per subject. If the subject has no token for the key, `keep: last` would leave one message for
 * all keys. In that case all messages are kept instead.
 */
export function keepByKey(facts: Partial<PlannedSubject>, subject: string): Kept {
  if (facts.keep !== 'last' || /[{*>]/.test(subject)) return { facts, why: [] };
  return { facts: { ...facts, keep: 'forever' }, why: [reason('key-not-in-subject')] };
}
