import { parseDuration } from '#domain/text/duration.ts';
import type { PlannedStream } from '../document.ts';

/** A stream that a Markdown page describes with a heading and a list below it. */
export interface StreamSection {
  stream: PlannedStream;
  /** The line numbers of the heading and the list, starting at 1. */
  lines: number[];
}

const HEADING = /^#{1,6}\s.*\bstream\b/i;

/** The streams that a Markdown page describes, each with a list such as `- **Subjects**: orders.>`. */
export function streamsIn(lines: readonly string[]): StreamSection[] {
  return lines.flatMap((heading, at): StreamSection[] => {
    if (!HEADING.test(heading)) return [];
    const end = lines.findIndex((line, i) => i > at && /^#{1,6}\s/.test(line));
    const items = lines.slice(at + 1, end < 0 ? undefined : end).flatMap((line, i) => {
      const [, title = '', value = ''] = /^\s*[-*+]\s+\W*([A-Za-z ]+?)\W*:\W*?\s*(.*)$/.exec(line) ?? [];
      return title === '' ? [] : [{ title: title.trim().toLowerCase(), value, line: at + 2 + i }];
    });
    const subjects = items.find(({ title }) => /^subjects?$/.test(title));
    const name = nameIn(heading);
    if (subjects === undefined || name === null) return [];
    const options = items.flatMap(({ title, value }) => optionOf(title, value.toLowerCase()));
    const named = subjects.value.replaceAll(/[`*_]+(?=\s|,|$)|^[`*_]+(?=[^.])/g, (mark) =>
      /^\*$/.test(mark) ? mark : '',
    );
    const stream = {
      name,
      subjects: named
        .split(/[,\s]+/)
        .map((item) => item.replaceAll('`', ''))
        .filter((item) => item !== ''),
      ...Object.fromEntries(options),
    };
    return [{ stream, lines: [at + 1, ...items.map((item) => item.line)] }];
  });
}

/** Returns the stream name in a heading: its inline code, or the word beside "stream". */
function nameIn(heading: string): string | null {
  const [, code, after, before] =
    /`([\w-]+)`|\bstream\b\s*[:–—-]\s*([\w-]+)|([\w-]+)\s+stream\b/i.exec(heading.replace(/^#+\s*/, '')) ?? [];
  return code ?? after ?? before ?? null;
}

function optionOf(title: string, value: string): [string, unknown][] {
  if (title === 'storage') return [['storage', value.includes('memory') ? 'memory' : 'file']];
  const amount = /\d+/.exec(value.replaceAll(/[,_](?=\d{3})/g, ''))?.[0];
  if (title === 'replicas' && amount !== undefined) return [['num_replicas', Number(amount)]];
  if (title === 'max messages' && amount !== undefined) return [['max_msgs', Number(amount)]];
  const age = /\d+\s*(?:days?|hours?|minutes?|d|h|m)\b/.exec(value)?.[0];
  const policy = ['interest', 'workqueue', 'limits'].find((item) => value.replaceAll(/[\s-]/g, '').includes(item));
  if (title === 'retention')
    return [
      ...(policy === undefined ? [] : [['retention', policy] as [string, unknown]]),
      ...(age === undefined ? [] : [['max_age', parseDuration(age)] as [string, unknown]]),
    ];
  return title === 'max age' && age !== undefined ? [['max_age', parseDuration(age)]] : [];
}
