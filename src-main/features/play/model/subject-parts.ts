import { subjectMatches, subjectsCollide } from '#basics/subject/subject.ts';
import { tokensOf } from '#basics/subject/tokens.ts';
import { formatFew } from '#basics/text/count.ts';
import { consumerFilters, subscriberName, type Placeholder } from '#features/design/model/document.ts';
import { extentOf } from '#features/design/model/match/coverage.ts';
import { placeholderAccepts, placeholdersByName } from '#features/design/model/placeholder.ts';
import { MessageRoutes, type Stop } from '#features/design/model/system/message-routes.ts';
import type { Subject, System } from '#features/design/model/system/system.ts';
import { toPattern } from '#features/design/model/tokens.ts';
import type { PlanLine, PlayPlan } from './plan.ts';

const MAX_VARIANTS = 1_024;
/** Matches a transform whose result depends on the text of a token, such as `partition`. */
const COMPUTED_TOKEN = /\{\{\s*(?!\s|wildcard)/i;

/**
 * One token of a planned subject. The field `values` has the values of this token that must be tested separately,
 * because a stream subject or a consumer filter may match one value but not another.
 */
interface Position {
  text: string;
  values: string[];
  /** A dummy value that stands for all values that no stream subject or filter names. */
  other: string;
}

/**
 * Finds the lines that get only a part of a planned subject, because a stream or filter matches only some values of its
 * placeholders. Returns the plan with `parts` set on these lines, and with a note for each subscriber that gets only a
 * part of a loss-critical subject. If some part of that subject reaches no reader at all, the note is also added to
 * `unplayed`, so that the verdict cannot be `held`.
 */
export function withSubjectParts(plan: PlayPlan, system: System): PlayPlan {
  const placeholders = placeholdersByName(plan.placeholders);
  const routes = new MessageRoutes(plan);
  const lines = plan.lines.map((line): PlanLine => ({ ...line, parts: [] }));
  const [notes, unplayed] = [[...plan.notes], [...plan.unplayed]];
  const inStream = Map.groupBy(lines, ({ through }) => (through.kind === 'stream' ? through.stream : null));
  const patterns = [
    ...plan.mappings.map(({ subject }) => subject),
    ...plan.consumers.flatMap(({ filters }) => filters),
    ...plan.streams.flatMap(({ subjects, origins }) => [
      ...subjects,
      ...origins.flatMap(({ rules }) => rules.map(({ src }) => src)),
    ]),
  ];
  const named = new Set(patterns.flatMap((pattern) => pattern.split('.')));
  const hasComputedTokens = COMPUTED_TOKEN.test(JSON.stringify([plan.mappings, plan.streams]));
  const linesAt = ({ stream, subject }: Stop): PlanLine[] => {
    const all = inStream.get(stream) ?? [];
    const taking = all.filter(
      ({ consumer }) =>
        consumer && (consumer.filters.length === 0 || consumer.filters.some((item) => subjectMatches(subject, item))),
    );
    return taking.length > 0 ? taking : all.filter(({ consumer }) => consumer === null);
  };
  /**
   * Returns the lines that count a variant (one combination of token values) as waiting, handled or lost; `null` if
   * that cannot be computed from the plan.
   */
  const linesOf = (variant: string, planned: PlanLine[]): PlanLine[] | null => {
    const mapped = routes.mapped(variant);
    if (mapped === null) return null;
    const stops = routes.stops(mapped);
    if (hasComputedTokens && stops.some(({ subject }) => subject !== variant)) return null;
    if (stops.length === 0) return planned;
    return [...stops, ...(mapped === variant ? [] : routes.stops(variant))].flatMap(linesAt);
  };
  const routesOf = Map.groupBy(system.routes, ({ subject }) => subject);

  for (const subject of system.subjects) {
    const { name } = subject;
    const isCritical = subject.planned.durability === 'loss-critical';
    const positions = positionsOf(name, patterns, named, placeholders);
    const variants = variantsOf(positions);
    const planned = lines.filter(({ subjects }) => subjects.includes(name));
    const reached = variants.map((variant) => linesOf(variant.join('.'), planned));
    if (variants.length === 0 || reached.includes(null)) {
      for (const { stores, storedAs } of routesOf.get(subject) ?? []) {
        const filters = stores.at(-1)?.consumers.map(({ config }) => consumerFilters(config)) ?? [];
        if (filters.length === 0 || filters.some(({ length }) => length === 0)) continue;
        if (extentOf(storedAs, filters.flat(), placeholders) !== 'part') continue;
        const rest = inStream.get(stores.at(-1)?.name ?? '')?.find(({ consumer }) => consumer === null);
        if (rest?.parts.every((part) => part.subject !== name))
          rest.parts.push({ subject: name, labels: [`${name} (what no filter takes)`], isCritical });
      }
      continue;
    }
    const variantsOn = (isWanted: (line: PlanLine) => boolean) =>
      variants.filter((_, at) => reached[at]?.some(isWanted));
    for (const line of new Set(reached.flatMap((found) => found ?? []))) {
      if (line.consumer !== null && !planned.includes(line)) continue;
      const own = variantsOn((other) => other === line);
      if (own.length < variants.length)
        line.parts.push({ subject: name, labels: labelsOf(own, positions), isCritical });
    }
    for (const reader of isCritical ? consumerSubscribers(subject, planned) : []) {
      const own = variantsOn(({ readers }) => readers.includes(reader));
      const missed = variants.filter((variant) => !own.includes(variant));
      if (missed.length === 0) continue;
      const text = `${reader} subscribes to the loss-critical ${name}, but does not get ${formatFew(labelsOf(missed, positions))}.`;
      notes.push({ element: `service ${reader}`, text });
      if (variantsOn(({ readers }) => readers.length > 0).length < variants.length) unplayed.push(text);
    }
  }
  return { ...plan, lines, notes, unplayed };
}

/** The declared subscribers that read a subject only through consumers. */
function consumerSubscribers({ planned }: Subject, lines: readonly PlanLine[]): string[] {
  return [...new Set((planned.subscribers ?? []).map(subscriberName))].filter((reader) => {
    const own = lines.filter(({ readers }) => readers.includes(reader));
    return own.length > 0 && own.every(({ through }) => through.kind === 'stream');
  });
}

/**
 * Returns, for each token of the subject, the values that the patterns distinguish.
 *
 * @param named all tokens that occur in the patterns
 */
function positionsOf(
  subject: string,
  patterns: readonly string[],
  named: ReadonlySet<string>,
  placeholders: ReadonlyMap<string, Placeholder>,
): Position[] {
  const [texts, pattern] = [subject.split('.'), toPattern(subject)];
  const colliding = patterns.filter((item) => subjectsCollide(item, pattern)).map((item) => item.split('.'));
  return tokensOf(subject).map((token, at) => {
    const text = texts[at] ?? '';
    const other = `{${text}}`;
    if (token.is === 'literal') return { text, other, values: [text] };
    const placeholder = token.is === 'placeholder' ? placeholders.get(token.name) : undefined;
    if (placeholder?.type === 'enum' && placeholder.values !== undefined) {
      // If any pattern names one of the enum's values, test all its values. The position in the pattern does not
      // matter, because a subject transform can move the token.
      const isNamed = placeholder.values.some((value) => named.has(value));
      return { text, other, values: isNamed ? [...new Set(placeholder.values)] : [other] };
    }
    const values = colliding
      .flatMap((tokens) => tokens[at] ?? [])
      .filter((value) => value !== '*' && value !== '>' && (!placeholder || placeholderAccepts(placeholder, value)));
    return { text, other, values: [...new Set(values), other] };
  });
}

/** Every combination of the values, as tokens; none if there are too many. */
function variantsOf(positions: readonly Position[]): string[][] {
  if (positions.reduce((count, { values }) => count * values.length, 1) > MAX_VARIANTS) return [];
  return positions.reduce<string[][]>(
    (starts, { values }) => starts.flatMap((start) => values.map((value) => [...start, value])),
    [[]],
  );
}

/**
 * Formats variants as subjects. Variants that together cover all values of a placeholder are merged into one subject
 * with that placeholder.
 */
function labelsOf(variants: readonly string[][], positions: readonly Position[]): string[] {
  let merged = variants;
  for (const [at, { text, values }] of positions.entries()) {
    const groups = Map.groupBy(merged, (tokens) => tokens.with(at, text).join('.'));
    merged = [...groups].flatMap(([key, group]) => (group.length === values.length ? [key.split('.')] : group));
  }
  return merged.map((tokens) => {
    const open = positions.filter(({ other }, at) => tokens[at] === other);
    const subject = positions.map(({ text, other }, at) => (tokens[at] === other ? text : tokens[at])).join('.');
    const excluded = open.flatMap(({ values, other }) => values.filter((value) => value !== other));
    return open.length === 0 ? subject : `${subject} (not ${formatFew(excluded)})`;
  });
}
