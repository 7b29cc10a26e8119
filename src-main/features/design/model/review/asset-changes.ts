import { withConsumerDefaults } from '#features/config/model/consumer/index.ts';
import { withStreamDefaults } from '#features/config/model/stream/index.ts';
import { compareWithLive, type Difference } from '../compare/compare.ts';
import { valueText } from '../compare/value-text.ts';
import { consumerFilters, consumerName, isServerField, streamSubjects, type Design } from '../document.ts';
import { environmentNames, inEnvironment } from '../environment.ts';
import { firstAccountOnly } from '../isolation/accounts.ts';
import type { BucketUse, System } from '../system/system.ts';
import { unique, type ReviewedChange, type Risk } from './change.ts';
import type { Version } from './subject-changes.ts';

/**
 * Returns the changes that applying the new version makes to a cluster that has the old version, for each environment.
 */
export function assetChanges(base: Version, head: Version): ReviewedChange[] {
  const routes = [...base.system.routes, ...head.system.routes];
  const affectedBy = ({ kind, name }: Pick<ReviewedChange, 'kind' | 'name'>): string[] => {
    if (kind === 'role')
      return [...base.design.roles, ...head.design.roles].find((item) => item.name === name)?.members ?? [name];
    const own = routes.filter((route) => route.elements.some((element) => element === `${kind} ${name}`));
    const uses = [...base.system.bucketUses, ...head.system.bucketUses].filter(({ store }) => store.name === name);
    return unique([
      ...own.flatMap(({ publisher, reader }) => (kind === 'stream' ? [publisher?.name, reader?.name] : [reader?.name])),
      ...(kind === 'stream' ? uses.map(({ service }) => service.name) : []),
    ]);
  };
  const changesIn = (name: string | null) =>
    differencesOf(inEnvironment(base.design, name), inEnvironment(head.design, name));
  const keyOf = ({ kind, name, text }: Unowned): string => `${kind} ${name} ${text}`;
  const common = changesIn(null);
  const known = new Set(common.map(keyOf));
  const [before, after] = [environmentNames(base.design), environmentNames(head.design)];
  const own = after
    .filter((name) => before.includes(name))
    .flatMap((name) =>
      changesIn(name).flatMap((item) =>
        known.has(keyOf(item)) ? [] : [{ ...item, text: `In ${name}: ${item.text}` }],
      ),
    );
  const environments = [...before, ...after].flatMap((name): Unowned[] => {
    const connections = [base, head].map(
      ({ design }) => design.environments?.find((environment) => environment.name === name)?.connection,
    );
    const what = !before.includes(name)
      ? 'added'
      : !after.includes(name)
        ? 'removed'
        : connections[0] === connections[1]
          ? null
          : 'changed';
    const text =
      what === 'changed'
        ? `The environment ${name} names another cluster.`
        : `The environment ${name} is ${what === 'added' ? 'new' : 'gone'}.`;
    return what === null ? [] : [{ kind: 'design', name: head.design.name, what, risk: 'look', text }];
  });
  const all = new Map([...common, ...own, ...environments].map((item) => [keyOf(item), item]));
  return [
    ...[...all.values()].map((item) => ({ ...item, affects: affectedBy(item) })),
    ...bucketUseChanges(base, head),
  ];
}

/** Reports the services that start or stop putting into a bucket or watching it. */
function bucketUseChanges({ system: base }: Version, { system: head }: Version): ReviewedChange[] {
  const missingIn = (others: System, { service, store, use }: BucketUse): boolean =>
    !others.bucketUses.some(
      (other) => other.service.name === service.name && other.store.name === store.name && other.use === use,
    );
  const change = ({ store }: BucketUse, risk: Risk, text: string, affects: string[]): ReviewedChange => ({
    kind: 'stream',
    name: store.name,
    what: 'changed',
    risk,
    text,
    affects: unique(affects),
  });
  const does = ({ use }: BucketUse): string => (use === 'put' ? 'puts into' : 'watches');
  return [
    ...head.bucketUses
      .filter((use) => missingIn(base, use))
      .map((use) => change(use, 'safe', `${use.service.name} ${does(use)} it now.`, [use.service.name])),
    ...base.bucketUses
      .filter((use) => missingIn(head, use))
      .map((gone) => {
        const left = head.bucketUses.filter(({ store }) => store.name === gone.store.name);
        const isUnwritten = gone.use === 'put' && left.length > 0 && left.every(({ use }) => use === 'watch');
        const text = `${gone.service.name} no longer ${does(gone)} it.${isUnwritten ? ' Its watchers get no more changes.' : ''}`;
        const affects = [gone, ...(isUnwritten ? left : [])].map(({ service }) => service.name);
        return change(gone, isUnwritten ? 'breaks' : 'look', text, affects);
      }),
  ];
}

type Unowned = Omit<ReviewedChange, 'affects'>;

function differencesOf(base: Design, head: Design): Unowned[] {
  const { mappings, roles } = firstAccountOnly(base);
  const live = {
    mappings,
    roles,
    silent: [],
    messages: {},
    streams: base.streams.map((stream) => ({
      ...withStreamDefaults(stream),
      name: stream.name,
      subjects: [...streamSubjects(stream)],
    })),
    consumers: base.consumers.map((consumer) => ({
      ...withConsumerDefaults({ ack_policy: 'explicit', ...consumer }),
      stream: consumer.stream,
      durable_name: consumerName(consumer),
      filter_subject: '',
      filter_subjects: [...consumerFilters(consumer)],
    })),
  };
  const buckets = base.streams.filter(
    ({ name }) => /^(?:KV|OBJ)_/.test(name) && !head.streams.some((stream) => stream.name === name),
  );
  const gone = buckets.map(({ name }): Difference => ({ kind: 'stream', name, state: 'live-only', fields: [] }));
  return [...[...compareWithLive(head, live), ...gone].flatMap(describe), ...unsetFields(base, head)];
}

function describe({ kind, name, state, fields }: Difference): Unowned[] {
  if (state === 'plan-only')
    return [{ kind, name, what: 'added', risk: kind === 'mapping' ? 'look' : 'safe', text: 'An apply creates it.' }];
  if (state === 'live-only')
    return [
      {
        kind,
        name,
        what: 'removed',
        risk: 'look',
        text: 'It stays in a cluster until an apply names it with --remove.',
      },
    ];
  return fields.map(({ field, plan, live, refused, loses }): Unowned => {
    const why = refused === null ? (loses === null ? '' : ` On apply, ${loses}.`) : ` An apply fails: ${refused}.`;
    const risk =
      refused !== null || (loses !== null && field !== 'num_replicas')
        ? 'breaks'
        : field === 'description'
          ? 'safe'
          : 'look';
    return {
      kind,
      name,
      what: 'changed',
      risk,
      text: `${field} is ${valueText(field, plan)} now, and was ${valueText(field, live)}.${why}`,
    };
  });
}

/**
 * Finds the stream and consumer fields that the new version of the design no longer sets. An apply keeps their current
 * values, which surprises users who delete a line.
 */
function unsetFields(base: Design, head: Design): Unowned[] {
  const itemsOf = ({ streams, consumers }: Design) => [
    ...streams.map((item) => ({ kind: 'stream' as const, name: item.name, item })),
    ...consumers.map((item) => ({ kind: 'consumer' as const, name: `${item.stream}/${consumerName(item)}`, item })),
  ];
  const next = new Map(itemsOf(head).map(({ kind, name, item }) => [`${kind} ${name}`, item]));
  return itemsOf(base).flatMap(({ kind, name, item }) => {
    const after = next.get(`${kind} ${name}`);
    const unset = Object.keys(item).filter(
      (field) => after && isServerField(field) && !(field in after) && !/subjects?$|name$/.test(field),
    );
    return unset.map((field): Unowned => ({
      kind,
      name,
      what: 'changed',
      risk: 'look',
      text: `${field} is no longer set. A cluster that has ${valueText(field, item[field])} keeps it.`,
    }));
  });
}
