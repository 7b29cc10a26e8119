import { compareVersions, isKnownTo } from '#basics/nats/config-field.ts';
import type { StreamConfig, StreamFieldName } from '#basics/nats/stream-config/schema.ts';
import { streamFields } from '../fields/all.ts';
import { refused, type StreamCheckContext, type StreamProblem } from './context.ts';

/** The first nats-server release that refuses unknown fields. Older releases ignore them. */
const STRICT_SINCE = '2.12.0';

/** Reports fields that this server does not know, because they are newer or do not exist. */
export function checkKnown(
  config: StreamConfig,
  { version = null }: Pick<StreamCheckContext, 'version'>,
): StreamProblem[] {
  if (version === null) return [];
  const isStrict = compareVersions(version, STRICT_SINCE) >= 0;
  return streamFields.flatMap((field) => {
    const value = config[field.name];
    const isSet = value !== undefined && value !== null && value !== field.default && value !== false && value !== 0;
    if (!isSet || isKnownTo(version, field)) return [];
    const since = `${field.name} needs nats-server ${field.since}. This server has ${version}`;
    const off = { label: 'Leave it out', patch: { [field.name]: undefined } };
    if (isStrict) return [refused(field.name, 10025, `${since} and refuses it.`, [off])];
    return [
      {
        field: field.name satisfies StreamFieldName,
        severity: 'advice',
        rule: 'too-old',
        text: `${since} and ignores it.`,
        ways: [off, { label: 'Keep it', patch: {} }],
      },
    ];
  });
}
