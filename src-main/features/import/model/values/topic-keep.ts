import { nanos, writeDuration } from '#domain/text/duration.ts';
import type { PlannedSubject } from '#features/design/model/document.ts';
import type { Fields } from '../imported-design.ts';

/** The longest retention that fits into the 64 bits of a duration in nanoseconds: about 290 years. */
const MAX_MILLIS = 9.2e12;
/** Matches a whole number, also as Helm prints it: `6.048e+08`. In `86.400`, the point can separate thousands. */
const WHOLE = /^\s*(?:-?\d+(?:\.0)?|\d(?:\.\d+)?e\+?\d+)\s*$/i;

interface Kept {
  facts: Partial<PlannedSubject>;
  /** A remark for the user about this retention. */
  why: string;
}

/** Derives a subject's `keep` from the `cleanup.policy` and `retention.ms` of a Kafka topic. */
export function keepOfTopic(config: Fields): Kept {
  const { 'cleanup.policy': policy = 'delete', 'retention.ms': retention } = config;
  const lost = (setting: string): string => `Left out: ${setting} ${String(config[setting])}.`;
  if (!/^(?:compact|delete|[\s,[\]])+$/.test(String(policy)))
    return { facts: {}, why: `${lost('cleanup.policy')} Without it, Jetlab does not know how long messages stay.` };
  const millis = WHOLE.test(String(retention)) ? Number(retention) : Number.NaN;
  const unread = retention === undefined || millis === -1 ? '' : lost('retention.ms');
  const age = millis > 0 && millis <= MAX_MILLIS ? writeDuration(nanos({ millis })) : null;
  if (String(policy).includes('compact')) {
    if (age !== null && String(policy).includes('delete')) return { facts: { keep: age }, why: lostCompaction(age) };
    if (retention === undefined && String(policy).includes('delete'))
      return { facts: {}, why: `${lost('cleanup.policy')} The topic also deletes by the retention of its broker.` };
    const { facts, why } = keepByKey({ keep: 'last' }, '');
    return { facts, why: `${unread} ${why}`.trim() };
  }
  if (millis === -1) return { facts: { keep: 'forever' }, why: '' };
  return age === null ? { facts: {}, why: unread } : { facts: { keep: age }, why: '' };
}

/** The remark for a topic that is compacted and also deletes by age. A subject's `keep` can say only one of the two. */
export function lostCompaction(age: string): string {
  return `Left out: compact of the cleanup.policy. The design keeps every message for ${age}, and not only the last of each key.`;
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
  if (facts.keep !== 'last' || /[{*>]/.test(subject)) return { facts, why: '' };
  const why =
    'The topic keeps the last message of each key, but the subject has no token for the key. So the design has keep: forever. Add a token such as {id}, then declare keep: last.';
  return { facts: { ...facts, keep: 'forever' }, why };
}
