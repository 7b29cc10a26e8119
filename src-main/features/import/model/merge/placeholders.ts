import type { Design, Placeholder } from '#features/design/model/document.ts';
import { placeholderNames } from '#features/design/model/tokens.ts';
import type { ImportedDesign } from '../imported-design.ts';
import { mergeSubjects } from './merge-subjects.ts';

/** Tokens that look like values of one placeholder: `order-4711` and `order-4712`. */
export interface PlaceholderProposal {
  placeholder: Placeholder;
  /** A sample of the tokens that the placeholder would replace. */
  values: string[];
  /** Number of different tokens. */
  distinct: number;
  /**
   * Identifies the group of tokens that the placeholder would replace. For numbered tokens, it is their common prefix,
   * such as `#order-`. For plain values such as UUIDs, it is their type followed by the tokens that precede them.
   */
  key: string;
}

const VALUES = [
  ['uuid', /^[0-9a-f]{8}-(?:[0-9a-f]{4}-){3}[0-9a-f]{12}$/i],
  ['date', /^\d{4}-\d{2}-\d{2}$/],
  ['integer', /^\d+$/],
  ['string', /^(?:0x)?(?=.*\d)(?=.*[a-f])[0-9a-f]{8,}$/i],
] as const;
/** Matches tokens that end with a number: `order-4711`, `zone3`. */
const NUMBERED = /^(\D*[\p{L}\D])(\d+)$/u;
const VERSION = /^v\d+$/i;
const SHOWN = 4;
/**
 * How many tokens such as `zone3`, with no separator before the number, it takes to propose a placeholder. Two are not
 * enough, because they can be unrelated names such as `pm10` and `pm25`.
 */
const MIN_WITHOUT_SEPARATOR = 3;

/**
 * Proposes placeholders that would each replace several tokens, in the order of the subjects. Does not change the
 * design.
 */
export function proposePlaceholders(design: Design): PlaceholderProposal[] {
  const groups = new Map<string, Set<string>>();
  for (const { subject } of design.subjects)
    for (const [token, key] of keysIn(subject))
      if (key !== null) groups.set(key, (groups.get(key) ?? new Set()).add(token));
  const taken = new Set(design.placeholders.map((placeholder) => placeholder.name));
  for (const { subject } of design.subjects) for (const name of placeholderNames(subject)) taken.add(name);
  return [...groups].flatMap(([key, tokens]): PlaceholderProposal[] => {
    const prefix = key.startsWith('#') ? key.slice(1) : null;
    const minCount = prefix !== null && /\p{L}$/u.test(prefix) ? MIN_WITHOUT_SEPARATOR : 2;
    if (tokens.size < minCount) return [];
    const values = [...tokens].slice(0, SHOWN);
    const [type = 'string', place = ''] = key.split(' ');
    const name = freeName(nameOf(prefix ?? place), taken);
    const placeholder: Placeholder =
      prefix === null
        ? { name, type: type as Placeholder['type'], examples: values, distinct: tokens.size }
        : { name, type: 'pattern', pattern: `${escaped(prefix)}[0-9]+`, examples: values, distinct: tokens.size };
    return [{ placeholder, values, distinct: tokens.size, key }];
  });
}

/** Returns the import with the proposed placeholders. Subjects that become identical are merged, with remarks. */
export function withPlaceholders(imported: ImportedDesign, proposals: readonly PlaceholderProposal[]): ImportedDesign {
  if (proposals.length === 0) return imported;
  const { design, lines, remarks } = imported;
  const names = new Map(proposals.map((proposal) => [proposal.key, `{${proposal.placeholder.name}}`]));
  const renamed = (subject: string): string =>
    keysIn(subject)
      .map(([token, key]) => names.get(key ?? '') ?? token)
      .join('.');
  const places = new Map(lines.filter(({ is }) => is === 'subject').map((line) => [line.became, line]));
  const merged = Array.from(
    Map.groupBy(design.subjects, ({ subject }) => renamed(subject)),
    ([subject, group]) => mergeSubjects(subject, group, places),
  );
  return {
    ...imported,
    design: {
      ...design,
      placeholders: [...design.placeholders, ...proposals.map((proposal) => proposal.placeholder)],
      subjects: merged.map(({ planned }) => planned),
      notes: design.notes.map((note) => ({ ...note, on: renamed(note.on) })),
    },
    lines: lines.map((line) => (line.is === 'subject' ? { ...line, became: renamed(line.became) } : line)),
    remarks: [...remarks, ...merged.flatMap((one) => one.remarks)],
  };
}

/**
 * Returns the tokens of a subject, each with a key that groups it with similar tokens (see `PlaceholderProposal.key`).
 * The key is `null` if the token looks like a fixed word and not like a value.
 */
function keysIn(subject: string): [token: string, key: string | null][] {
  const before: string[] = [];
  return subject.split('.').map((token) => {
    const type = VALUES.find(([, pattern]) => pattern.test(token))?.[0];
    const prefix = VERSION.test(token) ? undefined : NUMBERED.exec(token)?.[1];
    const key = type !== undefined ? `${type} ${before.join('.')}` : prefix !== undefined ? `#${prefix}` : null;
    before.push(type === undefined ? token : '*');
    return [token, before.length === 1 && type !== undefined ? null : key];
  });
}

/** Derives a placeholder's name from the text before the value: `order-` -> `order`, `shop.orders` -> `order`. */
function nameOf(text: string): string {
  const last = text.split('.').findLast((token) => token !== '*') ?? '';
  return last.replaceAll(/[^\p{L}\p{N}]+$|^[^\p{L}\p{N}]+/gu, '').replace(/(?<=\p{L}{3})s$/u, '') || 'id';
}

function freeName(wanted: string, taken: Set<string>): string {
  let name = wanted;
  for (let n = 2; taken.has(name); n += 1) name = `${wanted}${n}`;
  taken.add(name);
  return name;
}

function escaped(text: string): string {
  return text.replaceAll(/[.*+?^${}()|[\]\\]/g, '\\$&');
}
