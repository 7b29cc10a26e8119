import type { ImportSource } from '../../source/source.ts';
import { fieldNamed, type Kind } from '../../values/field-names.ts';
import { plainCell } from '../table/table-text.ts';
import type { Block, TextLine } from './blocks.ts';

/** A setting as a page gives it: `- **Max age**: 7d`, or a row of a table with two columns. */
export interface Setting {
  key: string;
  value: string;
  line: number;
}

/** A title with the settings of one stream or consumer below it. */
export interface Section {
  kind: Kind;
  title: string;
  line: number;
  settings: Setting[];
  /** The titles above its own, the nearest first, and their sections. */
  above: { title: string; section?: Section | undefined }[];
  /** The lines of its title and its settings. */
  lines: number[];
}

/** Matches `Key: value`, also with emphasis. */
export const SETTING = /^[^\p{L}\p{N}❌✗|]*([A-Za-z][\w ()]*?)[*`_ ]*?:(?:\*\*|__)?(?:\s+(.*))?$/u;
const ROW = /^\|([^|]+)\|([^|]*)\|(?:[^|]*\|)?$/;
/** Matches the line below the titles of a table. */
const RULER = /^\|? *:?-+:? *\|/;
const SAYS = { stream: /\bstreams?\b/i, consumer: /\b(?:consumers?|durables?)\b/i };
/** The settings that a subject or a service does not have. */
const TYPICAL = {
  stream: /^(?:storage|retention|max_age|num_replicas|discard|duplicate_window|max_msgs|max_bytes)/,
  consumer: /^(?:ack_|max_deliver|deliver_policy|max_ack_pending|durable_name)/,
};

interface Title {
  title: string;
  line: number;
  /** A deeper title has a higher rank. Paragraphs and items come after all headings. */
  rank: number;
  settings: Setting[];
  lines: number[];
  /** The first two lines of its tables. */
  titleRows: number[];
  above: Title[];
}

/** The streams and consumers that a page describes, each by a heading, a paragraph or an item with settings below it. */
export function sectionsIn(blocks: readonly Block[], source: ImportSource): Section[] {
  if (!/stream|consumer|subjects/i.test(source.text)) return [];
  const sections = new Map<Title, Section>();
  for (const title of titlesIn(blocks)) {
    const kind = kindOf(title);
    const above = title.above.map((one) => ({ title: one.title, section: sections.get(one) }));
    const lines = [
      ...title.lines,
      ...title.titleRows.filter((line) => title.settings.some((one) => one.line > line && one.line < line + 5)),
    ];
    if (kind !== null) sections.set(title, { ...title, kind, above, lines });
  }
  return [...sections.values()];
}

function titlesIn(blocks: readonly Block[]): Title[] {
  const titles: Title[] = [];
  const open: Title[] = [];
  const close = (rank: number) => void open.splice(open.findLastIndex((one) => one.rank < rank) + 1);
  const begin = ({ text, line }: TextLine, rank: number): void => {
    close(rank);
    open.push({ title: text, line, rank, settings: [], lines: [line], titleRows: [], above: open.toReversed() });
    titles.push(...open.slice(-1));
  };
  for (const block of blocks) {
    if (block.is === 'code' && !/^(?:text|txt|plaintext|)$/.test(block.language)) continue;
    const lines = block.is === 'code' ? settingLines(block) : block.lines;
    if (block.is === 'code' && lines[0]) begin({ ...lines[0], text: '' }, 7 + block.depth);
    const rank = block.is === 'heading' ? block.level : 7 + block.depth;
    for (const [at, own] of lines.entries()) {
      const setting = block.is === 'heading' || RULER.test(lines[at + 1]?.text ?? '') ? null : settingIn(own);
      if (block.is === 'item' && at === 0) close(rank);
      const owner = open.at(-1);
      const last = owner?.settings.at(-1);
      // The items below `Subjects:` are its value.
      if (
        last &&
        owner &&
        !setting &&
        block.is === 'item' &&
        (last.value === '' || last.value.endsWith(',')) &&
        /subject|filter/i.test(last.key)
      ) {
        last.value += ` ${own.codes[0] ?? own.text.split(/\s/)[0] ?? ''},`;
        owner.lines.push(own.line);
      } else if (setting && owner && !isTitle(setting, owner)) {
        owner.settings.push(setting);
        owner.lines.push(own.line);
      } else if (own.text.startsWith('|')) owner?.titleRows.push(...(at < 2 ? [own.line] : []));
      // A sentence before the settings belongs to the title above it. After them, it begins something else.
      else if (
        block.is === 'heading' ||
        setting ||
        (/^(?:\*\*|`)|:$/.test(own.text) && own.text.split(' ').length < 6) ||
        last ||
        block.is === 'item'
      ) {
        begin(own, rank);
        if (setting) open.at(-1)?.settings.push(setting);
      }
    }
  }
  return titles;
}

/** The lines of a block of plain text that begin with a capital, unlike the keys of a configuration. */
export function settingLines({ text, line }: Extract<Block, { is: 'code' }>): TextLine[] {
  const lines = text.split('\n').map((own, at) => ({ text: own.trim(), line: line + at, codes: [] }));
  return text.includes('Information for') ? [] : lines.filter((own) => /^\p{Lu}[\w ]*: /u.test(own.text));
}

/** The setting in a line; `null` if its key is no field of a stream or a consumer. */
export function settingIn({ text, line }: TextLine): Setting | null {
  const [, key, value = ''] = ROW.exec(text.trim()) ?? SETTING.exec(text) ?? [];
  const isKnown =
    key !== undefined &&
    (/^stream(?: name)?$/i.test(plainCell(key)) ||
      (fieldNamed('stream', plainCell(key)) ?? fieldNamed('consumer', plainCell(key))) !== null);
  return isKnown ? { key: plainCell(key), value: plainCell(value), line } : null;
}

/** `Consumer: billing` after the settings of a stream, or a second `Stream: …`, begins another section. */
function isTitle({ key }: Setting, { settings }: Title): boolean {
  const hasName = settings.some((one) => one.key === key);
  return (
    /^(?:stream|consumer|durable)(?: name)?$/i.test(key) &&
    (hasName || (/^c/i.test(key) && settings.some((one) => /^subjects$/i.test(one.key))))
  );
}

function kindOf({ title, settings, above }: Title): Kind | null {
  const has = (kind: Kind, field: RegExp): boolean =>
    settings.some(({ key, value }) => value !== '' && field.test(fieldNamed(kind, key) ?? ''));
  const said = [
    title,
    ...settings.filter(({ key }) => /^(?:stream|consumer)\b/i.test(key)).map(({ key }) => key),
    ...above.map((one) => one.title),
  ]
    .map((text) => (SAYS.consumer.test(text) ? 'consumer' : SAYS.stream.test(text) ? 'stream' : null))
    .find(Boolean);
  const isStream = has('stream', /^(?:subjects|mirror|sources)$/) && !has('consumer', /^ack_|^max_deliver/);
  if (
    isStream &&
    (has('stream', /^(?:storage|discard|duplicate_window)$/) ||
      SAYS.stream.test(title) ||
      (said === 'stream' && has('stream', TYPICAL.stream)))
  )
    return 'stream';
  if (
    has('consumer', /^(?:ack_|max_deliver)/) ||
    (said === 'consumer' && has('consumer', TYPICAL.consumer)) ||
    (said === 'consumer' && settings.some(({ key }) => /filter/i.test(key)))
  )
    return said ? 'consumer' : null;
  return said === 'stream' &&
    settings.filter(({ key }) => TYPICAL.stream.test(fieldNamed('stream', key) ?? '')).length > 1
    ? 'stream'
    : null;
}
