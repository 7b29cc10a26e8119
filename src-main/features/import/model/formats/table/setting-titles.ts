import { isBare } from '../../values/amounts.ts';
import { fieldNamed, knownField, type Kind } from '../../values/field-names.ts';

/** Matches a title with a unit of time (second group) or of size (third group), such as `Max age (days)`. */
const WITH_UNIT =
  /^(.+?)(?: ?[([]| in |_| )(?:(ms|s|sec|seconds|min|minutes|h|hours|d|days|weeks)|(bytes|[kmgt]i?b))[)\]]?$/i;

/** The settings that show what the rows of a table are, because a subject has none of them. */
const TYPICAL = { stream: /^(?:storage|discard|duplicate_window)$/, consumer: /^(?:ack_|max_deliver|deliver_policy)/ };

/** Splits the title of a setting into its key and its unit. The unit is empty if the title has none that fits. */
export function splitUnit(kind: Kind, title: string): { key: string; unit: string } {
  const [, base = '', time, size] = (fieldNamed(kind, title) === null && WITH_UNIT.exec(title)) || [];
  const measures = knownField(kind, /^retention$/i.test(base) ? 'max_age' : base)?.unit;
  const unit =
    measures === 'nanos' ? time?.toLowerCase() : measures === 'bytes' ? size?.replace(/bytes/i, 'B') : undefined;
  return unit === undefined ? { key: title, unit: '' } : { key: base, unit };
}

/** Adds the unit of its column to a cell that has only a number. */
export function withUnit(cell: string, unit: string): string {
  return unit !== '' && isBare(cell) ? `${cell} ${unit}` : cell;
}

/** The field that a column's title names, with or without a unit; `null` if it names none. */
export function settingNamed(kind: Kind, title: string): string | null {
  return fieldNamed(kind, splitUnit(kind, title).key);
}

/** Whether the titles show that each row of a table is a stream, or a consumer. */
export function hasSettingsOf(kind: Kind, titles: readonly string[]): boolean {
  // With one subject in each row, a name can be that of a message.
  if (kind === 'stream' && !titles.includes('subjects')) return false;
  return titles.some((title) => TYPICAL[kind].test(settingNamed(kind, title) ?? ''));
}
