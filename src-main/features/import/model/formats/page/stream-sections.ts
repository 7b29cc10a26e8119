import type { PlannedStream } from '#features/design/model/document.ts';
import type { Fields } from '../../imported-design.ts';
import { assumed, type Remark } from '../../remarks/remark.ts';
import { assumedMeanings, assumedSizes } from '../../values/config-doubts.ts';
import { fieldNamed } from '../../values/field-names.ts';
import { isPlainSubject } from '../../values/plain-names.ts';
import { readWritten } from '../../values/written-config.ts';
import { plainCell } from '../table/table-text.ts';

/** A stream that a Markdown page describes with a heading and a list below it. */
export interface StreamSection {
  stream: PlannedStream;
  /** The line numbers of the heading and of the items that were read, starting at 1. */
  lines: number[];
  /** Descriptions of the parts of these items that could not be imported into the stream. */
  problems: string[];
  /** What was assumed in reading them. */
  remarks: Remark[];
}

const HEADING = /^#{1,6}\s.*\bstream\b/i;
/** Matches an item such as `- **Max age**: 7d`. An indented item belongs to something else, such as a consumer. */
const ITEM = /^ ?[-*+]\s+[^\p{L}\p{N}❌✗]*([A-Za-z][\w ]*?)[*` ]*?:(?:\*\*|__)?\s*(.*)$/u;

/** The streams that a Markdown page describes, each with a list such as `- **Subjects**: orders.>`. */
export function streamsIn(lines: readonly string[]): StreamSection[] {
  return lines.flatMap((heading, at): StreamSection[] => {
    if (!HEADING.test(heading)) return [];
    const end = lines.findIndex((line, i) => i > at && /^#{1,6}\s/.test(line));
    const given: Fields = {};
    const known = new Set<string>();
    const repeated: Remark[] = [];
    const read = [at + 1];
    for (const [i, line] of lines.slice(at + 1, end < 0 ? undefined : end).entries()) {
      // Stop at a paragraph after the list, because a later list can be about something else, such as a consumer.
      if (/^(?![-*+]\s)\S/.test(line) && known.has('subjects')) break;
      const [, title = '', written = ''] = ITEM.exec(line) ?? [];
      const value = plainCell(written);
      // A retention with a number is the maximum age, not the retention policy.
      const field = /^retention$/i.test(title) && /^\d/.test(value) ? 'max_age' : fieldNamed('stream', title);
      if (field === null || field.startsWith('!') || value === '') continue;
      if (known.has(field)) {
        repeated.push(assumed(`Jetlab takes ${field} from an earlier item, and not “${value}”.`, at + 2 + i));
        continue;
      }
      known.add(field);
      given[fieldNamed('stream', title) === field ? title : field] = value;
      read.push(at + 2 + i);
    }
    const { config, problems } = readWritten('stream', given, 'person');
    const name = (config['name'] as string | undefined) ?? nameIn(heading);
    const words = (config['subjects'] ?? []) as string[];
    // Accept a word without dots as a subject only if it is the only word. Beside other names it is more likely a
    // remark.
    const subjects = words.filter((word) => isPlainSubject(word) && (words.length === 1 || word.includes('.')));
    if (subjects.length === 0 || name === null) return [];
    const others = words.filter((word) => !subjects.includes(word));
    if (others.length > 0) problems.push(`“${others.join(' ')}” among its subjects`);
    // `read` has the line of the heading, and then one for each key of `given`.
    const lineOf = (key: string): number | null => read[Object.keys(given).indexOf(key) + 1] ?? null;
    const remarks = [
      ...repeated,
      ...assumedSizes('stream', given, lineOf),
      ...assumedMeanings('stream', given, lineOf),
    ];
    if (config['name'] === undefined ? !isOnlyName(heading, name) : !heading.toLowerCase().includes(name.toLowerCase()))
      remarks.push(assumed(`Jetlab takes “${name}” as the name of a stream.`, at + 1));
    return [{ stream: { ...config, name, subjects }, lines: read, problems, remarks }];
  });
}

/** Returns the stream name in a heading: its inline code, or the word beside "stream". */
function nameIn(heading: string): string | null {
  const title = heading.replace(/^#+\s*/, '');
  const [, after, before] = /\bstream\b\s*[:–—-]\s*([\w-]+)|([\w-]+)\s+stream\b/i.exec(title) ?? [];
  return /`([\w-]+)`/.exec(title)?.[1] ?? /\b[Ss]tream ([A-Z][A-Z\d_-]+)\b/.exec(title)?.[1] ?? after ?? before ?? null;
}

/** Whether a heading has only the word "stream" and a name in capitals or code, unlike "NATS stream settings". */
function isOnlyName(heading: string, name: string): boolean {
  const isMarked = heading.includes(`\`${name}\``) || (name === name.toUpperCase() && name !== 'NATS');
  return isMarked && !/\p{L}/u.test(heading.replace(/\bstream\b/i, '').replace(name, ''));
}
