import { subjectMatches } from '#basics/subject/subject.ts';
import { tokenOf } from '#basics/subject/tokens.ts';
import { applyTransform, parseTransform } from '#basics/subject/transform/transform.ts';
import { consumerFilters, consumerName, type Design, type Placeholder } from '#features/design/model/document.ts';
import type { RenamedToken } from '#features/design/model/edit/rename-subjects.ts';
import { rewriteSubjectFields } from '#features/design/model/edit/subject-fields.ts';
import { environmentNames, inEnvironment } from '#features/design/model/environment.ts';
import { withFlows } from '#features/design/model/flow/with-flows.ts';
import { PatternIndex } from '#features/design/model/match/pattern-index.ts';
import { placeholderAccepts, placeholdersByName, sampleSubject } from '#features/design/model/placeholder.ts';
import { coreReaders } from '#features/design/model/system/core-readers.ts';
import { toPattern } from '#features/design/model/tokens.ts';
import { MessageRoutes, routedStream } from './message-routes.ts';

/** The maximum number of concrete sample subjects that are tried for one planned subject. */
const MAX_SAMPLES = 64;

/** A stream, consumer or service that gets the messages of a subject only before a rename, or only after it. */
export interface ChangedRecipient {
  /** The planned subject, by its old name. */
  subject: string;
  /** Such as "the consumer billing of ORDERS". */
  recipient: string;
  isLost: boolean;
  /**
   * The rule that renames the messages on their way to the recipient, such as "the republish of ORDERS"; `null` if they
   * keep their subject.
   */
  through: string | null;
  environment: string | null;
}

/**
 * Sends sample messages of every planned subject through a design before and after a rename, in each environment.
 * Returns one recipient whose messages differ, preferably a recipient that loses messages; `null` if all recipients get
 * the same messages.
 */
export function findChangedRecipient(
  before: Design,
  after: Design,
  renames: ReadonlyMap<string, readonly RenamedToken[]>,
): ChangedRecipient | null {
  const samplesOf = sampler(before);
  const placeholders = placeholdersByName(after.placeholders);
  let gained: ChangedRecipient | null = null;
  for (const environment of [null, ...environmentNames(before)]) {
    const [old, next] = [
      recipientsIn(inEnvironment(before, environment)),
      recipientsIn(inEnvironment(after, environment)),
    ];
    for (const { subject } of before.subjects) {
      for (const sample of samplesOf(subject)) {
        const renamed = renames.get(subject)?.map(({ text, from }) => {
          const value = tokenOf(text).is === 'literal' ? text : sample[from ?? -1];
          return value !== undefined && accepts(text, value, placeholders)
            ? value
            : sampleSubject(text, placeholders, 0);
        });
        const [was, is] = [old(sample.join('.')), next((renamed ?? sample).join('.'))];
        for (const [recipient, through] of was)
          if (!is.has(recipient)) return { subject, recipient, isLost: true, through, environment };
        for (const [recipient, through] of is)
          if (!was.has(recipient)) gained ??= { subject, recipient, isLost: false, through, environment };
      }
    }
  }
  return gained;
}

/**
 * Returns a function that lists the recipients of a concrete subject. Each recipient maps to the last rule, such as a
 * republish, that changed the subject on the way; `null` if no rule did.
 */
function recipientsIn(written: Design): (subject: string) => Map<string, string | null> {
  const design = withFlows(written);
  const routes = new MessageRoutes({ mappings: [], streams: design.streams.map(routedStream) });
  const consumers = Map.groupBy(design.consumers, ({ stream }) => stream);
  const subscribers = new PatternIndex<string[]>();
  const coreReadersOf = coreReaders(design);
  for (const planned of design.subjects)
    if (planned.subscribers) subscribers.add(toPattern(planned.subject), coreReadersOf(planned));
  return (published) => {
    const found = new Map<string, string | null>();
    const subscribe = (subject: string, through: string | null): void => {
      for (const service of [...subscribers.colliding(subject)].flat()) found.set(`the subscriber ${service}`, through);
    };
    const publish = (subject: string, through: string | null): void => {
      subscribe(subject, through);
      for (const { stream, subject: stored } of routes.stops(subject)) {
        if (found.has(`the stream ${stream}`)) continue;
        const rule = stored === subject ? through : `the subject transform into ${stream}`;
        found.set(`the stream ${stream}`, rule);
        for (const consumer of consumers.get(stream) ?? []) {
          const filters = consumerFilters(consumer);
          if (filters.length > 0 && !filters.some((filter) => subjectMatches(stored, filter))) continue;
          const name = `the consumer ${consumerName(consumer)} of ${stream}`;
          const deliver = consumer['deliver_subject'];
          found.set(name, rule);
          if (typeof deliver === 'string' && deliver !== '') subscribe(deliver, `the deliver subject of ${name}`);
        }
        const again = routes.republished(stream, stored);
        if (again !== null) publish(again, `the republish of ${stream}`);
      }
    };
    const mapping = design.mappings.find(({ subject, to }) => to.length > 0 && subjectMatches(published, subject));
    for (const { subject: dest } of mapping?.to ?? []) {
      const { transform } = parseTransform(mapping?.subject ?? '', dest);
      publish((transform && applyTransform(transform, published)) ?? published, `the mapping of ${mapping?.subject}`);
    }
    if ((mapping?.to ?? []).reduce((sum, { weight = 100 }) => sum + weight, 0) < 100) publish(published, null);
    return found;
  };
}

/**
 * Returns a function that lists sample concrete subjects for a planned subject, as tokens. A wildcard, or a placeholder
 * without listed values, is also filled with each word that occurs in the design's patterns but in no planned subject,
 * because a filter may select exactly that value.
 */
function sampler(design: Design): (subject: string) => string[][] {
  const placeholders = placeholdersByName(design.placeholders);
  const words = new Set<string>();
  rewriteSubjectFields(design, (pattern) => {
    for (const token of pattern.split('.')) if (/^[^*>${}]+$/.test(token)) words.add(token);
    return [pattern];
  });
  for (const { subject } of design.subjects) for (const token of subject.split('.')) words.delete(token);
  const known = new Map<string, readonly string[]>();
  const valuesOf = (text: string): readonly string[] => {
    const token = tokenOf(text);
    if (token.is === 'literal') return [text];
    const values = known.get(text) ??
      (token.is === 'placeholder' ? placeholders.get(token.name)?.values : undefined) ?? [
        sampleSubject(text, placeholders, 0),
        ...[...words].filter((word) => accepts(text, word, placeholders)),
      ];
    known.set(text, values);
    return values;
  };
  return (subject) =>
    subject.split('.').reduce<string[][]>(
      (samples, token) => {
        const values = valuesOf(token);
        if (samples.length * values.length <= MAX_SAMPLES)
          return samples.flatMap((sample) => values.map((value) => [...sample, value]));
        // There are too many combinations of token values, so combine each value of this token with only some of the
        // samples.
        const length = Math.min(MAX_SAMPLES, Math.max(samples.length, values.length));
        return Array.from({ length }, (_, at) => [
          ...(samples[at % samples.length] ?? []),
          values[at % values.length] ?? '',
        ]);
      },
      [[]],
    );
}

function accepts(text: string, value: string, placeholders: ReadonlyMap<string, Placeholder>): boolean {
  const token = tokenOf(text);
  const placeholder = token.is === 'placeholder' ? placeholders.get(token.name) : undefined;
  return placeholder === undefined || placeholderAccepts(placeholder, value);
}
