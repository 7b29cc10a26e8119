import { consumerFields } from '#features/config/model/consumer/fields/all.ts';
import { shownValue } from '#features/config/model/shown-value.ts';
import { streamFields } from '#features/config/model/stream/fields/all.ts';
import { withoutDefaults } from '../edit/without-defaults.ts';
import { withoutServerFields } from './live.ts';

type Values = Readonly<Record<string, unknown>>;
export type AssetKind = 'stream' | 'consumer';

/** These name the asset, or are applied even if the design leaves them out. */
const ALWAYS_APPLIED = new Set(['name', 'durable_name', 'subjects', 'filter_subject', 'filter_subjects']);
const DEFAULT_WINDOW = 120e9;

/**
 * The values on the cluster that a design leaves out, and that a new stream or consumer would not get by itself. An
 * apply keeps them.
 */
export function leftOut(kind: AssetKind, planned: Values, live: Values): Values {
  const derived: Values = {
    ack_policy: 'explicit',
    mirror_direct: live['mirror_direct'],
    ack_wait: (live['backoff'] as number[] | undefined)?.[0],
    duplicate_window: Math.min(DEFAULT_WINDOW, Number(live['max_age']) || Infinity),
  };
  const isEmpty = (value: unknown): boolean => typeof value === 'object' && Object.keys(value ?? {}).length === 0;
  const known = new Set<string>(fieldsOf(kind).map(({ name }) => name));
  return Object.fromEntries(
    Object.entries(withoutDefaults(kind, withoutServerFields({ ...live }))).filter(
      ([name, value]) =>
        known.has(name) &&
        planned[name] === undefined &&
        !ALWAYS_APPLIED.has(name) &&
        value !== derived[name] &&
        !isEmpty(value),
    ),
  );
}

/** Such as "max_age (cluster: 1 h), which the design leaves out". */
export function describeLeftOut(kind: AssetKind, values: Values): string {
  const each = fieldsOf(kind).flatMap((field) =>
    field.name in values ? `${field.name} (cluster: ${shownValue(field, values[field.name])})` : [],
  );
  return `${each.join(', ')}, which the design leaves out`;
}

function fieldsOf(kind: AssetKind) {
  return kind === 'stream' ? streamFields : consumerFields;
}
