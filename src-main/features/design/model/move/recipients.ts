import { PatternIndex } from '#basics/subject/pattern-index.ts';
import { subjectMatches } from '#basics/subject/subject.ts';
import { tokenOf } from '#basics/subject/tokens.ts';
import { applyTransform, parseTransform } from '#basics/subject/transform/transform.ts';
import type { PermissionList } from '#broker/cluster/access/model/roles.ts';
import { consumerFilters, consumerName, type Design } from '../document.ts';
import { rewriteSubjectFields } from '../edit/subject-fields.ts';
import { environmentNames, inEnvironment } from '../environment.ts';
import { withFlows } from '../flow/with-flows.ts';
import { placeholdersByName } from '../placeholder.ts';
import { coreReaders } from '../system/core-readers.ts';
import { MessageRoutes, routedStream } from '../system/message-routes.ts';
import { toPattern } from '../tokens.ts';
import { nameOf, type Renames } from './follow-subjects.ts';
import { mappedFrom } from './mapped-from.ts';
import { accepts, combinations, samplesFor, valuesIn } from './samples.ts';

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

/** Such as "the stream ORDERS would no longer get orders.paid". */
export function describeChange({ recipient, subject, isLost, through }: ChangedRecipient): string {
  const [who, verb = 'get'] = recipient.split('\n');
  return `${who} would ${isLost ? 'no longer' : 'also'} ${verb} ${subject}${through === null ? '' : ` through ${through}`}`;
}

/**
 * Sends sample messages of the planned subjects through a design before and after a rename, in each environment, and
 * returns the recipients whose messages differ.
 */
export function changedRecipients(before: Design, after: Design, renames: Renames): ChangedRecipient[] {
  const [samplesOf, newValues] = [samplesFor(before, after, renames), valuesIn(after)];
  const [oldPlaceholders, placeholders] = [
    placeholdersByName(before.placeholders),
    placeholdersByName(after.placeholders),
  ];
  const found = new Map<string, ChangedRecipient>();
  const merged = Map.groupBy(renames.keys(), (subject) => nameOf(renames.get(subject)));
  const sourcesOf = mappedFrom(before, after);
  const subjects = atRisk(before, after, renames);
  for (const environment of [null, ...environmentNames(before)]) {
    const [old, next] = [
      recipientsIn(inEnvironment(before, environment)),
      recipientsIn(inEnvironment(after, environment)),
    ];
    for (const subject of subjects) {
      const tokens = subject.split('.');
      const note = (these: Recipients, others: Recipients, isLost: boolean): void => {
        for (const [recipient, through] of these) {
          const key = `${isLost} ${recipient} ${subject}`;
          if (!others.has(recipient) && !found.has(key))
            found.set(key, { subject, recipient, isLost, through, environment });
        }
      };
      for (const sample of samplesOf(subject)) {
        for (const source of sourcesOf(sample)) note(old(source), next(source), true);
        const was = old(sample.join('.'));
        const values = renames.get(subject)?.map(({ text, from }) => {
          const [own = '', value = ''] = [tokens[from ?? -1], sample[from ?? -1]];
          if (tokenOf(own).is === 'literal' || !accepts(text, value, placeholders)) return newValues(text);
          return [value, ...newValues(text).filter((other) => !accepts(own, other, oldPlaceholders))];
        });
        for (const renamed of values ? combinations(values) : [sample]) {
          // Where subjects are merged, this can be a message of another one, which has its own turn.
          if (
            merged
              .get(nameOf(renames.get(subject)) ?? '')
              ?.some((other) => other !== subject && subjectMatches(renamed.join('.'), toPattern(other)))
          )
            continue;
          const is = next(renamed.join('.'));
          note(was, is, true);
          note(is, was, false);
        }
      }
    }
  }
  return [...found.values()];
}

/** The subjects whose recipients can differ: all, if messages change their subjects on the way. */
function atRisk(before: Design, after: Design, renames: Renames): string[] {
  const names = before.subjects.map(({ subject }) => subject);
  const isDirect = !/"(?:dest|deliver_subject)"/.test(JSON.stringify([before.streams, before.consumers]));
  if (!isDirect || before.mappings.length > 0) return names;
  const touched = new PatternIndex<true>();
  const add = (pattern: string): string[] => (touched.add(pattern, true), [pattern]);
  for (const tokens of renames.values()) add(toPattern(nameOf(tokens) ?? ''));
  for (const name of renames.keys()) add(toPattern(name));
  for (const [one, other] of [
    [before, after],
    [after, before],
  ] as const) {
    const changed = <T>(list: (design: Design) => T[]): T[] => list(one).filter((item, at) => item !== list(other)[at]);
    rewriteSubjectFields(
      {
        ...one,
        streams: changed(({ streams }) => streams),
        consumers: changed(({ consumers }) => consumers),
        roles: changed(({ roles }) => roles),
      },
      add,
    );
  }
  return names.filter((name) => touched.hasColliding(toPattern(name)));
}

/** Each recipient, with the last rule that changed the subject on the way. A role has its verb in a second line. */
type Recipients = Map<string, string | null>;

function permits({ allow = [], deny = [] }: PermissionList, subject: string): boolean {
  const has = (entries: string[]) => entries.some((entry) => subjectMatches(subject, entry.split(' ')[0] ?? ''));
  return (allow.length === 0 || has(allow)) && !has(deny.filter((entry) => !entry.includes(' ')));
}

/**
 * Returns a function that lists the recipients of a concrete subject. Each recipient maps to the last rule, such as a
 * republish, that changed the subject on the way; `null` if no rule did.
 */
function recipientsIn(written: Design): (subject: string) => Recipients {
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
    for (const role of design.roles) {
      if (permits(role.publish ?? {}, published)) found.set(`the role ${role.name}\nbe allowed to publish`, null);
      if (permits(role.subscribe ?? {}, published)) found.set(`the role ${role.name}\nbe allowed to receive`, null);
    }
    const mapping = design.mappings.find(({ subject, to }) => to.length > 0 && subjectMatches(published, subject));
    for (const { subject: dest } of mapping?.to ?? []) {
      const { transform } = parseTransform(mapping?.subject ?? '', dest);
      publish((transform && applyTransform(transform, published)) ?? published, `the mapping of ${mapping?.subject}`);
    }
    if ((mapping?.to ?? []).reduce((sum, { weight = 100 }) => sum + weight, 0) < 100) publish(published, null);
    return found;
  };
}
