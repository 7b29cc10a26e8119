import { writeDuration, type Nanos } from '#basics/text/duration.ts';
import type { Fields } from '../../imported-design.ts';
import { reason, type Reason } from '../../remarks/remark.ts';
import { fieldNamed, type Kind } from '../../values/field-names.ts';

/** A configuration without what its script leaves open. */
export interface KnownValues {
  config: Fields;
  problems: Reason[];
  /** The subjects that have a wildcard in place of an open token. */
  widened: { subject: string; written: string }[];
}

/** The first of some open texts, such as `$STREAM`, that a value has at any depth. */
export function openIn(value: unknown, open: readonly string[]): string | undefined {
  if (typeof value === 'string') return open.find((text) => value.includes(text));
  const inner = typeof value === 'object' && value !== null ? Object.entries(value).flat() : [];
  return inner.map((item) => openIn(item, open)).find(Boolean);
}

/**
 * Puts `*` for each token of a subject that is open. Drops the other fields that are open, and the options that only the
 * `nats` command has.
 *
 * @param open how the script writes the values that Jetlab cannot work out, the longest first
 */
export function knownValues(kind: Kind, given: Fields, open: readonly string[]): KnownValues {
  const result: KnownValues = { config: {}, problems: [], widened: [] };
  const widen = (written: string): string => {
    const first = openIn(written, open);
    if (first === undefined) return written;
    const tokens = open.reduce((text, one) => text.replaceAll(one, ' '), written).split('.');
    const subject = tokens.map((token) => (token.includes(' ') ? '*' : token)).join('.');
    result.problems.push(reason('unknown-in-subject', { written: first }));
    result.widened.push({ subject, written });
    return subject;
  };
  for (const [field, value] of Object.entries(given)) {
    const written = openIn(value, open);
    if (/^(?:subjects|filter_subjects?)$/.test(field))
      result.config[field] = Array.isArray(value) ? value.map(String).map(widen) : widen(String(value));
    else if (written !== undefined) result.problems.push(reason('unknown-setting', { field, written }));
    else if (fieldNamed(kind, field) !== null && (field !== 'backoff' || Array.isArray(value)))
      result.config[field] = value;
    else {
      const isDuration = /^(?:backoff_m(?:in|ax)|pinned_ttl)$/.test(field) && typeof value === 'number';
      result.problems.push(
        reason('unread-option', { option: `${field} ${isDuration ? writeDuration(value as Nanos) : String(value)}` }),
      );
    }
  }
  return result;
}
