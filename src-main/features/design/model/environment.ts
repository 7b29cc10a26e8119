import { isSameConnection } from '#basics/nats/connection-name.ts';
import { isSameValue } from '#features/config/model/config-diff.ts';
import type { Design, PlannedConsumer, PlannedEnvironment, PlannedStream } from './document.ts';
import { changeBetween, type Change } from './edit/change.ts';
import { designError } from './errors.ts';

/** The value of an environment's `connection` that stands for the lab. */
export const LAB = 'lab';

/** The fields that identify a stream or consumer. An environment cannot override them. */
export const NAMING_FIELDS: ReadonlySet<string> = new Set(['name', 'durable_name', 'stream']);

export type Configured = PlannedStream | PlannedConsumer;

/**
 * Returns the design as it applies in one environment: that environment's values replace the common values, and the
 * values of other environments are removed.
 *
 * @param name `null` for the common values
 * @throws JetlabError `design-environment-unknown`
 */
export function inEnvironment(design: Design, name: string | null): Design {
  const known = environmentNames(design);
  if (name !== null && !known.includes(name))
    throw designError('design-environment-unknown', { name, design: design.name, known });
  const { environments: _all, ...rest } = design;
  return {
    ...(rest as Design),
    streams: design.streams.map((stream) => valuesIn(stream, name)),
    consumers: design.consumers.map((consumer) => valuesIn(consumer, name)),
  };
}

export function environmentNames({ environments = [] }: Design): string[] {
  return environments.map((environment) => environment.name);
}

/**
 * Returns the stream or consumer with the values of one environment applied. Returns the same object if it has no
 * `environments`.
 */
export function valuesIn<T extends Configured>(item: T, name: string | null): T {
  if (item.environments === undefined) return item;
  const { environments: _all, ...common } = item;
  const own = Object.entries(ownValues(item, name)).filter(([field]) => !NAMING_FIELDS.has(field));
  // A consumer has either `filter_subject` or `filter_subjects`, so an environment's filter replaces both common
  // fields.
  const filters = own.some(([field]) => field.startsWith('filter_subject'));
  const kept = Object.entries(common).filter(([field]) => !filters || !field.startsWith('filter_subject'));
  return Object.fromEntries([...kept, ...own]) as T;
}

export function ownValues({ environments = {} }: Configured, name: string | null): Record<string, unknown> {
  return (name !== null && Object.hasOwn(environments, name) ? environments[name] : undefined) ?? {};
}

/**
 * Returns the name of the design's environment that runs on a cluster; `null` if there is none.
 *
 * @param connection the id or name of the connection to the cluster; `null` for the lab
 */
export function environmentOn({ environments = [] }: Design, connection: string | null): string | null {
  const isIt = (candidate: string): boolean =>
    connection === null ? candidate === LAB : candidate !== LAB && isSameConnection(candidate, connection);
  return (
    environments.find((environment) => environment.connection !== undefined && isIt(environment.connection))?.name ??
    null
  );
}

/** Sets values of an item in one environment, or its common values if `name` is `null`. `undefined` removes a value. */
export function withValues<T extends Configured>(item: T, name: string | null, values: Record<string, unknown>): T {
  const defined = (all: object) => Object.entries(all).filter(([, value]) => value !== undefined);
  if (name === null) return Object.fromEntries(defined({ ...item, ...values })) as T;
  const own = defined({ ...ownValues(item, name), ...values }).filter(
    ([field, value]) => !isSameValue(value, item[field]),
  );
  const all = defined({ ...item.environments, [name]: own.length === 0 ? undefined : Object.fromEntries(own) });
  return withValues(item, null, { environments: all.length === 0 ? undefined : Object.fromEntries(all) });
}

/**
 * Adds an environment, or replaces the one with the same name. A cluster runs only one environment, so if another
 * environment has the same `connection`, the field is removed from that other environment.
 */
export function putEnvironment({ environments = [] }: Design, next: PlannedEnvironment): Change {
  const others = environments.map((environment) => {
    const { connection, ...rest } = environment;
    return environment.name === next.name
      ? next
      : connection === next.connection
        ? (rest as PlannedEnvironment)
        : environment;
  });
  const isNew = !others.includes(next);
  return {
    title: `${isNew ? 'Add' : 'Change'} environment ${next.name}`,
    steps: [{ field: 'environments', value: isNew ? [...others, next] : others }],
  };
}

/** Removes an environment with its values. */
export function removeEnvironment(design: Design, name: string): Change {
  const without = <T extends Configured>(item: T): T =>
    withValues(item, name, Object.fromEntries(Object.keys(ownValues(item, name)).map((field) => [field, undefined])));
  const { environments = [], ...rest } = design;
  const others = environments.filter((environment) => environment.name !== name);
  const next = { ...rest, ...(others.length > 0 ? { environments: others } : {}) } as Design;
  const cleared = { ...next, streams: design.streams.map(without), consumers: design.consumers.map(without) };
  return changeBetween(design, cleared, `Remove environment ${name}`);
}
