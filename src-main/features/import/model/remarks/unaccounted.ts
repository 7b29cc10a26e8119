import type { PartialImport } from '../imported-design.ts';
import { CREATES_TOPIC, definitionsIn, type Definition } from './definitions.ts';
import { leftOut, type Remark } from './remark.ts';
import { isAboutFields } from './unused-fields.ts';

interface Entry {
  line: number | null;
  text: string;
  /** Whether the entry is for an imported item. If so, `text` contains the item's name. */
  isTaken: boolean;
}

/**
 * The maximum distance in lines between a report entry and its command. They can be apart because YAML folds lines, and
 * an alias repeats a command elsewhere.
 */
const MAX_DISTANCE = 100;
const MAX_NAMED = 10;
const COMMAND = /\bnats (?:stream|consumer|kv|object) (\w+)/;

/**
 * Checks an import against a plain scan of its input. Everything that looks like a definition or a change must have its
 * own entry in the import's report. Returns a remark for each one that has no entry.
 */
export function unaccounted(text: string, { kind, lines = [], remarks = [], followed = [] }: PartialImport): Remark[] {
  const entries: Entry[] = [
    ...lines
      .filter(({ is }) => is === 'stream' || is === 'consumer' || is === 'left out')
      .map(({ line, found, is }) => ({ line, text: found, isTaken: is !== 'left out' })),
    ...followed.map((line) => ({ line, text: '', isTaken: false })),
    ...remarks
      .filter((remark) => remark.kind === 'left out' && !isAboutFields(remark))
      .map((remark) => ({ ...remark, isTaken: false })),
  ];
  const unused = Map.groupBy(entries, ({ line }) => line);
  const takeEntry = (from: number, to: number, fits: (entry: Entry) => boolean): boolean => {
    for (let line = from; line <= to; line += 1) {
      const here = unused.get(line) ?? [];
      const at = here.findIndex(fits);
      if (at >= 0) return here.splice(at, 1).length > 0;
    }
    return false;
  };
  const isNamedHere = (place: Definition): boolean =>
    takeEntry(place.firstLine, place.line, (entry) => !COMMAND.test(entry.text) || isOfCommand(entry, place));
  const isNamedNearby = (place: Definition): boolean =>
    takeEntry(place.line - MAX_DISTANCE, place.line + MAX_DISTANCE, (entry) => isOfCommand(entry, place));
  const topics = new Set(lines.flatMap(({ found }) => found.split(/[\s,]+/)));
  const isTakenTopic = ({ words, name }: Definition): boolean => words === CREATES_TOPIC && topics.has(name);
  const places = definitionsIn(text, kind === 'Commands').filter((place) => !isTakenTopic(place));
  const named = new Set(places.filter((place) => place.isReadable && isNamedHere(place)));
  // A command in a loop has an entry for each turn. The further ones do not stand for a command nearby.
  for (const place of named) while (takeEntry(place.firstLine, place.line, (entry) => isOfCommand(entry, place)));
  return places
    .filter((place) => !named.has(place))
    .filter((place) => !place.isReadable || !isNamedNearby(place))
    .map(({ words, name, line }) =>
      leftOut(
        `Jetlab does not follow ${`${words} ${name}`.trim()} here. The design lacks what it adds or changes.`,
        line,
      ),
    );
}

/** Whether a report entry is about a command with the same verb and name as this definition. */
function isOfCommand({ text, isTaken }: Entry, { words, name }: Definition): boolean {
  const verb = words.replace(/^\w+ /, '').replace(/^(?:create|new)$/, 'add');
  return COMMAND.exec(text)?.[1] === verb && (!isTaken || name === '' || text.split(' ').includes(name));
}

/** Names the places in a text that no importer reads, but that look like definitions; `null` if there are none. */
export function unreadDefinitions(text: string): string | null {
  const places = definitionsIn(text, false);
  if (places.length === 0) return null;
  const named = places.slice(0, MAX_NAMED).map(({ words, line }) => `${words} (line ${line})`);
  const more = places.length > MAX_NAMED ? ` and ${places.length - MAX_NAMED} more` : '';
  const what = places.every(({ words }) => words === CREATES_TOPIC) ? 'topics' : 'streams, consumers or buckets';
  return `It seems to add or change ${what} in a form that Jetlab does not read: ${named.join(', ')}${more}. There can be more.`;
}
