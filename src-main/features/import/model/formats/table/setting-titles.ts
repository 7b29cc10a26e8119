import { fieldNamed, type Kind } from '../../values/field-names.ts';

/** The settings that show what the rows of a table are, because a subject has none of them. */
const TYPICAL = { stream: /^(?:storage|discard|duplicate_window)$/, consumer: /^(?:ack_|max_deliver|deliver_policy)/ };

/** Whether the titles show that each row of a table is a stream, or a consumer. */
export function hasSettingsOf(kind: Kind, titles: readonly string[]): boolean {
  // With one subject in each row, a name can be that of a message.
  if (kind === 'stream' && !titles.includes('subjects')) return false;
  return titles.some((title) => TYPICAL[kind].test(fieldNamed(kind, title) ?? ''));
}
