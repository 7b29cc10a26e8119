import { compareVersions, isKnownTo } from '#basics/nats/config-field.ts';
import { consumerFields } from '../fields/all.ts';
import type { ConsumerConfig } from '../schema.ts';
import { advised, keep, refused, type ConsumerCheckContext, type ConsumerProblem } from './context.ts';

/** The first nats-server version that refuses unknown fields. Older versions ignore them. */
const STRICT_SINCE = '2.12.0';

/** Reports fields and values that this server version does not know. */
export function checkKnown(
  config: ConsumerConfig,
  { version = null }: Pick<ConsumerCheckContext, 'version'>,
): ConsumerProblem[] {
  if (version === null) return [];
  return consumerFields.flatMap((field) => {
    const value = config[field.name];
    if (
      value === undefined ||
      value === null ||
      value === field.default ||
      value === '' ||
      value === 0 ||
      value === false
    )
      return [];
    const choice = field.choices?.find((choice) => choice.value === value);
    const lacking = !isKnownTo(version, field)
      ? field
      : choice !== undefined && !isKnownTo(version, choice)
        ? choice
        : null;
    if (lacking === null) return [];
    const what = lacking === choice ? `${field.name} ${choice?.value}` : field.name;
    const text = `${what} needs nats-server ${lacking.since}. This server has ${version}`;
    const off = { label: 'Leave it out', patch: { [field.name]: undefined } };
    if (lacking === choice || compareVersions(version, STRICT_SINCE) >= 0)
      return [refused(field.name, 10025, `${text} and refuses it.`, [off])];
    return [advised(field.name, 'too-old', `${text} and ignores it.`, [off, keep('Keep it')])];
  });
}
