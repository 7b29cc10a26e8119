import { isSameValue } from '#features/config/model/config-diff.ts';
import type { Design, PlannedSubject } from '../document.ts';
import { listed } from '../system/cards.ts';
import type { Route, System } from '../system/system.ts';
import { placeholderNames } from '../tokens.ts';
import { unique, type ReviewedChange, type Risk } from './change.ts';
import { pairSubjects, type SubjectPair } from './pair-subjects.ts';
import { schemaChanges } from './schema-changes.ts';

export interface Version {
  design: Design;
  system: System;
}

/** Who uses a subject in one version, and how. */
interface Usage {
  publishers: string[];
  readers: string[];
  /** The readers that have a consumer. */
  durable: string[];
  streams: string[];
  schema: unknown;
}

type Report = (what: ReviewedChange['what'], risk: Risk, text: string, affects?: readonly string[]) => void;

/**
 * Returns the changes to subjects (added, removed, renamed, widened or changed) and to the values of their
 * placeholders.
 */
export function subjectChanges(base: Version, head: Version): ReviewedChange[] {
  const [usageBefore, usageAfter] = [usagesOf(base), usagesOf(head)];
  const changes: ReviewedChange[] = [];
  for (const pair of pairSubjects(base.design, head.design)) {
    const { before, after } = pair;
    const name = (after ?? before)?.subject ?? '';
    const was = before && before.subject !== name ? { was: before.subject } : {};
    const describe: Report = (what, risk, text, affects = []) =>
      void changes.push({ kind: 'subject', name, ...was, what, risk, text, affects: unique(affects) });
    if (before && after) {
      nameChange(pair, usageBefore(before), describe);
      usageChanges(usageBefore(before), usageAfter(after), describe);
      fieldChanges(before, after, usageAfter(after), describe);
    } else if (after) {
      const { publishers, readers, streams } = usageAfter(after);
      const named = new Set(
        (after.subscribers ?? []).map((subscriber) => (typeof subscriber === 'string' ? subscriber : subscriber.name)),
      );
      const unasked = readers.filter((reader) => !named.has(reader));
      const stored = streams.length === 0 ? 'No stream stores it.' : `It is stored in ${listed(streams)}.`;
      const reported =
        unasked.length === 0 ? '' : ` The filters of ${listed(unasked)} match it, though it does not name them.`;
      describe('added', unasked.length > 0 ? 'look' : 'safe', stored + reported, [...publishers, ...readers]);
    } else if (before) {
      const { publishers, readers } = usageBefore(before);
      const left = readers.filter((reader) => head.system.services.some((service) => service.name === reader));
      const text =
        left.length > 0 ? `No more messages of it reach ${listed(left)}.` : 'No service of the new design has read it.';
      describe('removed', left.length > 0 ? 'breaks' : 'look', text, [...publishers, ...readers]);
    }
  }
  return [...changes, ...placeholderChanges(base.design, head.design, usageAfter)];
}

function usagesOf({ design, system }: Version): (subject: PlannedSubject) => Usage {
  const routes = Map.groupBy(system.routes, (route) => route.subject.name);
  const schemas = new Map(design.schemas.map((schema) => [schema.name, schema.schema]));
  // A consumer that belongs to no known service still counts as a reader.
  const readerOf = ({ reader, consumer }: Route): string | undefined => reader?.name ?? consumer?.name;
  return ({ subject, schema }) => {
    const own = routes.get(subject) ?? [];
    return {
      publishers: unique(own.map((route) => route.publisher?.name)),
      readers: unique(own.map(readerOf)),
      durable: unique(own.filter((route) => route.consumer).map(readerOf)),
      streams: unique(own.map((route) => route.stores[0]?.name)),
      schema: typeof schema === 'string' ? schemas.get(schema) : schema,
    };
  };
}

function nameChange(
  { before, after, how }: SubjectPair,
  { publishers, readers, durable }: Usage,
  describe: Report,
): void {
  const was = `It was ${before?.subject ?? ''}.`;
  const core = readers.filter((reader) => !durable.includes(reader));
  if (how === 'widened') describe(how, 'look', `${was} Readers can get subjects that they have not seen.`, readers);
  else if (how === 'narrowed')
    describe(how, 'look', `${was} The design no longer plans the other values.`, [...publishers, ...readers]);
  else if (how === 'renamed')
    describe(how, 'breaks', `${was} No mapping leads from the old name, so all its clients must change at once.`, [
      ...publishers,
      ...readers,
    ]);
  else if (how === 'mapped') {
    const left = core.length === 0 ? '' : ` The subscriptions of ${listed(core)} to it get nothing more.`;
    describe(
      'renamed',
      core.length > 0 ? 'breaks' : 'look',
      `${was} A mapping lets publishers keep the old name.${left}`,
      readers,
    );
  } else if (before?.subject !== after?.subject)
    describe('renamed', 'safe', `${was} Only a placeholder has another name.`);
}

function usageChanges(before: Usage, after: Usage, describe: Report): void {
  const less = (all: readonly string[], others: readonly string[]): string[] =>
    all.filter((item) => !others.includes(item));
  const isUnstored = before.streams.length > 0 && after.streams.length === 0;
  const lost = less(before.durable, after.durable).filter((item) => after.readers.includes(item));
  if (isUnstored)
    describe('changed', 'breaks', `No stream stores it any more. It was in ${listed(before.streams)}.`, [
      ...after.publishers,
      ...before.durable,
    ]);
  else if (before.streams.length > 0 && !isSameValue(before.streams, after.streams))
    describe(
      'changed',
      'look',
      `It moves from ${listed(before.streams)} to ${listed(after.streams)}. Stored messages do not move with it.`,
      after.readers,
    );
  if (!isUnstored && lost.length > 0)
    describe('changed', 'breaks', `No consumer of ${listed(lost)} gets it any more.`, lost);
  if (before.publishers.length > 0 && after.publishers.length === 0 && after.readers.length > 0)
    describe('changed', 'breaks', 'Nobody publishes it any more.', after.readers);
  for (const side of ['publishers', 'readers'] as const) {
    const [come, gone] = [less(after[side], before[side]), less(before[side], after[side])];
    if (come.length > 0) describe('changed', 'safe', `New ${side}: ${listed(come)}.`, come);
    if (gone.length > 0) describe('changed', 'look', `No longer among its ${side}: ${listed(gone)}.`, gone);
  }
  for (const { what, risk, text, side } of schemaChanges(before.schema, after.schema)) {
    describe(what, risk, text, side === 'both' ? [...after.publishers, ...after.readers] : after[side]);
  }
}

const FIELDS = ['durability', 'kind', 'keep', 'order', 'rate', 'size', 'owner'] as const;

function fieldChanges(
  before: PlannedSubject,
  after: PlannedSubject,
  { publishers, readers }: Usage,
  describe: Report,
): void {
  for (const field of FIELDS) {
    const [was, is] = [before[field], after[field]];
    if (was === is) continue;
    const text = `Its ${field} is ${is ?? 'not declared'} now, and was ${was ?? 'not declared'}.`;
    const hasGrown = typeof was === 'number' && typeof is === 'number' && is >= 2 * was;
    if (field === 'durability' && was === 'loss-critical' && is !== undefined)
      describe('changed', 'breaks', text, readers);
    else if (field === 'kind' && was && is && (was === 'request' || is === 'request'))
      describe('changed', 'breaks', text, [...publishers, ...readers]);
    else if (hasGrown || (was !== undefined && (field === 'keep' || field === 'order' || field === 'durability')))
      describe('changed', 'look', text, readers);
    else describe('changed', 'safe', text);
  }
}

function placeholderChanges(base: Design, head: Design, usageOf: (subject: PlannedSubject) => Usage): ReviewedChange[] {
  const earlier = new Map(base.placeholders.map((placeholder) => [placeholder.name, placeholder]));
  return head.placeholders.flatMap((after): ReviewedChange[] => {
    const before = earlier.get(after.name);
    if (before === undefined) return [];
    const own = { kind: 'placeholder', name: `{${after.name}}` } as const;
    const of = (side: 'publishers' | 'readers'): string[] =>
      unique(
        head.subjects
          .filter((subject) => placeholderNames(subject.subject).includes(after.name))
          .flatMap((subject) => usageOf(subject)[side]),
      );
    if (['type', 'pattern', 'min', 'max'].some((field) => before[field] !== after[field]))
      return [
        {
          ...own,
          what: 'changed',
          risk: 'look',
          text: 'Its values have another form.',
          affects: unique([...of('publishers'), ...of('readers')]),
        },
      ];
    const gone = (before.values ?? []).filter((value) => !after.values?.includes(value));
    const come = (after.values ?? []).filter((value) => !before.values?.includes(value));
    return [
      ...(gone.length === 0
        ? []
        : [
            {
              ...own,
              what: 'narrowed',
              risk: 'look',
              text: `It can no longer be ${listed(gone)}.`,
              affects: of('publishers'),
            } as const,
          ]),
      ...(come.length === 0
        ? []
        : [
            {
              ...own,
              what: 'widened',
              risk: 'look',
              text: `It can also be ${listed(come)} now.`,
              affects: of('readers'),
            } as const,
          ]),
    ];
  });
}
