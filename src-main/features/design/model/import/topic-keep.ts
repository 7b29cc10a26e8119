import { nanos, writeDuration } from '#domain/text/duration.ts';
import type { PlannedSubject } from '../document.ts';
import type { Fields } from './imported-design.ts';

interface Kept {
  facts: Partial<PlannedSubject>;
  /** A remark for the user about this retention. */
  why: string;
}

/** Derives a subject's `keep` from the `cleanup.policy` and `retention.ms` of a Kafka topic. */
export function keepOfTopic(config: Fields): Kept {
  if (String(config['cleanup.policy']).includes('compact')) return keepByKey({ keep: 'last' }, '');
  const millis = Number(config['retention.ms'] ?? Number.NaN);
  if (millis === -1) return { facts: { keep: 'forever' }, why: '' };
  return { facts: millis > 0 ? { keep: writeDuration(nanos({ millis })) } : {}, why: '' };
}

/** The settings of a topic that `keepOfTopic` does not read. */
export function otherSettings(config: Fields): string[] {
  return Object.keys(config).filter((key) => key !== 'cleanup.policy' && key !== 'retention.ms');
}

/**
 * Decides how long to keep the messages of a compacted Kafka topic. Kafka keeps the last message per key, but a stream
 * keeps the last per subject. If the subject has no token for the key, only one message would stay, so this keeps all
 * messages instead.
 */
export function keepByKey(facts: Partial<PlannedSubject>, subject: string): Kept {
  if (facts.keep !== 'last' || /[{*>]/.test(subject)) return { facts, why: '' };
  const why =
    'A stream keeps the last message of each subject, so Jetlab keeps all. Add a token such as {id}, then declare keep: last.';
  return { facts: { ...facts, keep: 'forever' }, why };
}
