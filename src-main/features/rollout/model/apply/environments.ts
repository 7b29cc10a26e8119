import { z } from 'zod';
import { ErrorValue } from '#basics/errors/error-value.ts';
import { isBucketStream } from '#basics/nats/bucket-stream.ts';
import { ConnectionId } from '#basics/nats/connection.ts';
import { isSameValue } from '#features/config/model/config-diff.ts';
import { withConsumerDefaults } from '#features/config/model/consumer/index.ts';
import { withStreamDefaults } from '#features/config/model/stream/index.ts';
import { describeLeftOut, leftOut, type AssetKind } from '#features/design/model/compare/left-out.ts';
import { withoutServerFields, type LiveAssets } from '#features/design/model/compare/live.ts';
import { DesignSource } from '#features/design/model/design.ts';
import {
  consumerFilters,
  consumerName,
  isServerField,
  streamSubjects,
  type Design,
} from '#features/design/model/document.ts';
import { inEnvironment } from '#features/design/model/environment.ts';
import { firstAccountOnly } from '#features/design/model/isolation/accounts.ts';
import { isRelay } from '../rename/relay.ts';

/**
 * One side of a comparison: the lab (`null`), a connection (its id), or an environment of a design. `environment: null`
 * selects the design's common values, which no environment overrides.
 */
export const EnvironmentSide = z.union([
  ConnectionId.nullable(),
  z.object({ design: DesignSource, environment: z.string().nullable() }),
]);
export type EnvironmentSide = z.infer<typeof EnvironmentSide>;

/**
 * Whether an environment has an asset. It is `unknown` if the environment's servers do not respond, or do not report
 * the asset.
 */
export const Presence = z.enum(['there', 'missing', 'unknown']);
export type Presence = z.infer<typeof Presence>;

/** A row of the comparison table: one asset, with an entry for each compared environment, in column order. */
export const EnvironmentRow = z.object({
  kind: z.enum(['stream', 'KV bucket', 'object bucket', 'consumer', 'mapping', 'role']),
  name: z.string(),
  presence: z.array(Presence),
  /** Fields with different values. A value is `null` where the field is not set, or where the asset is missing. */
  fields: z.array(z.object({ field: z.string(), values: z.array(z.unknown()) })),
  /** The values of a cluster that were not compared, because a design leaves them out. */
  skipped: z.string().optional(),
});
export type EnvironmentRow = z.infer<typeof EnvironmentRow>;

export const EnvironmentTable = z.object({
  environments: z.array(
    z.object({
      /** "Local cluster", or the name of the connection. */
      label: z.string(),
      /** Why the environment's servers cannot be read. */
      error: ErrorValue.nullable(),
    }),
  ),
  /** Rows with a difference first. */
  rows: z.array(EnvironmentRow),
});
export type EnvironmentTable = z.infer<typeof EnvironmentTable>;

/**
 * The assets of one environment; `null` if its servers cannot be read. Mappings and roles can be read from the lab, but
 * not from a connection.
 */
export type Environment = { live: LiveAssets; knowsAccount: boolean; plan?: 'stated' | 'complete' } | null;

/**
 * Returns the assets of one environment of a design, for `compareEnvironments`.
 *
 * @param plan `stated` for a comparison with a cluster: a field that the design does not set may then have any value,
 * as in an apply. `complete` for a comparison among designs
 */
export function plannedEnvironment(
  design: Design,
  name: string | null,
  plan: 'stated' | 'complete',
): NonNullable<Environment> {
  const { streams, consumers, mappings, roles } = firstAccountOnly(inEnvironment(design, name));
  return { live: { streams, consumers, mappings, roles, silent: [], messages: {} }, knowsAccount: true, plan };
}

type Config = Record<string, unknown>;

/** Returns a row for each asset that at least one environment has, with the fields that differ. */
export function compareEnvironments(environments: readonly Environment[]): EnvironmentRow[] {
  const found = new Map<string, { kind: EnvironmentRow['kind']; name: string; configs: (Config | null)[] }>();
  for (const [at, environment] of environments.entries()) {
    for (const { kind, name, config } of environment === null ? [] : elementsOf(environment)) {
      const key = `${kind} ${name}`;
      const row = found.get(key) ?? { kind, name, configs: environments.map(() => null) };
      row.configs[at] = config;
      found.set(key, row);
    }
  }
  const rows = [...found.values()].map(({ kind, name, configs }): EnvironmentRow => {
    const presence = environments.map((environment, at) => presenceOf(environment, configs[at] ?? null, kind, name));
    const there = configs.filter((config) => config !== null);
    const isOpen = (field: string, at: number): boolean =>
      environments[at]?.plan === 'stated' && !(field in (configs[at] ?? {}));
    const fields = [...new Set(there.flatMap((config) => Object.keys(config)))].filter((field) => {
      const values = configs.flatMap((config, at) => (config === null || isOpen(field, at) ? [] : [config[field]]));
      // Also compare the environments that come from designs with each other. Between two designs, a field that only
      // one of them sets is a difference.
      const planned = configs.flatMap((config, at) =>
        config !== null && environments[at]?.plan ? [config[field]] : [],
      );
      return [values, planned].some((some) => some.some((value) => !isSameValue(value, some[0])));
    });
    const skipped = kind === 'stream' || kind === 'consumer' ? notCompared(kind, environments, configs) : null;
    return {
      kind,
      name,
      presence,
      fields: fields.map((field) => ({ field, values: configs.map((config) => config?.[field] ?? null) })),
      ...(skipped !== null && { skipped }),
    };
  });
  return rows.toSorted(
    (a, b) =>
      Number(isEqual(a)) - Number(isEqual(b)) ||
      ORDER.indexOf(a.kind) - ORDER.indexOf(b.kind) ||
      (a.name < b.name ? -1 : 1),
  );
}

function notCompared(kind: AssetKind, environments: readonly Environment[], configs: (Config | null)[]): string | null {
  const of = (plan: 'stated' | undefined) =>
    configs.flatMap((config, at) => (config && environments[at]?.plan === plan ? [config] : []));
  const kept = of('stated').flatMap((planned) =>
    of(undefined).flatMap((live) => Object.entries(leftOut(kind, planned, live))),
  );
  return kept.length === 0 ? null : describeLeftOut(kind, Object.fromEntries(kept));
}

/** A sentence for each asset that was not compared whole. */
export function skippedOf(rows: readonly EnvironmentRow[]): string[] {
  return rows.flatMap(({ name, skipped }) => (skipped === undefined ? [] : [`Not compared in ${name}: ${skipped}.`]));
}

const ORDER = EnvironmentRow.shape.kind.options;

/** Whether the asset is the same in every environment where it is known. */
export function isEqual({ presence, fields }: EnvironmentRow): boolean {
  return fields.length === 0 && !presence.includes('missing');
}

/** The prefix of the name of a bucket's stream. */
const PREFIX: Partial<Record<string, string>> = { 'KV bucket': 'KV_', 'object bucket': 'OBJ_' };

function presenceOf(environment: Environment, config: Config | null, kind: string, name: string): Presence {
  if (config !== null) return 'there';
  if (environment === null) return 'unknown';
  if (kind === 'mapping' || kind === 'role') return environment.knowsAccount ? 'missing' : 'unknown';
  return environment.live.silent.includes(streamOfRow({ kind, name })) ? 'unknown' : 'missing';
}

/** Returns the name of the stream that a row's stream, bucket or consumer belongs to. */
export function streamOfRow({ kind, name }: { kind: string; name: string }): string {
  return `${PREFIX[kind] ?? ''}${name.split('/')[0] ?? ''}`;
}

/** The assets of an environment with their configurations. */
export function elementsOf({ live: { streams, consumers, mappings, roles }, plan }: NonNullable<Environment>) {
  const stated = <T extends object>(item: T): T =>
    Object.fromEntries(Object.entries(withoutServerFields(item)).filter(([field]) => isServerField(field))) as T;
  const own = (stream: string): boolean => !isBucketStream(stream) && !isRelay(stream);
  return [
    ...streams
      .filter(({ name }) => !isRelay(name))
      .map((stream) => {
        const kind = stream.name.startsWith('KV_')
          ? 'KV bucket'
          : stream.name.startsWith('OBJ_')
            ? 'object bucket'
            : 'stream';
        const complete = plan === 'stated' ? stated(stream) : withStreamDefaults(stated(stream));
        return {
          kind: kind as EnvironmentRow['kind'],
          name: stream.name.slice((PREFIX[kind] ?? '').length),
          config: { ...complete, subjects: streamSubjects(stream) } as Config,
        };
      }),
    ...consumers
      .filter((consumer) => (plan !== undefined || consumer.durable_name !== undefined) && own(consumer.stream))
      .map((consumer) => {
        const {
          filter_subject: _one,
          filter_subjects: _many,
          ...config
        } = plan === 'stated'
          ? stated(consumer)
          : withConsumerDefaults({ ...(plan ? { ack_policy: 'explicit' as const } : {}), ...stated(consumer) });
        const name = `${consumer.stream}/${consumerName(consumer)}`;
        return {
          kind: 'consumer' as const,
          name,
          config: { ...config, filter_subjects: consumerFilters(consumer) } as Config,
        };
      }),
    ...mappings.map((mapping) => ({
      kind: 'mapping' as const,
      name: mapping.subject,
      config: { to: mapping.to.map((target) => ({ ...target, weight: target.weight ?? 100 })) } as Config,
    })),
    ...roles.map(({ name, publish, subscribe, allow_responses }) => ({
      kind: 'role' as const,
      name,
      config: { publish, subscribe, allow_responses: allow_responses || null } as Config,
    })),
  ];
}
