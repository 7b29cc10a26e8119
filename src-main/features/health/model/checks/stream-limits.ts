import { backsBucket, bucketKindOf } from '#basics/nats/bucket-stream.ts';
import { action, advice, whoOf } from '#features/diagnosis/model/format.ts';
import { mayOutgrowLimits } from '#features/diagnosis/model/full-mirror.ts';
import { compactRemedies } from '#features/diagnosis/model/markers.ts';
import { raiseLimit } from '#features/diagnosis/model/publish/facts.ts';
import { describeReplacing, describeStaysFull, reachedLimits } from '#features/diagnosis/model/stream-full.ts';
import { ofStreams, type Check } from '../check.ts';
import { nearLimit } from '../share.ts';

const OUTGROWS =
  'With discard new, a mirror with several replicas can grow past this limit. Older servers stop copying there.';
const LOSES_ENTRIES = 'With discard old, the bucket makes room by deleting its oldest messages, also current values.';
const KEEP_WITHIN = 'Raise the limit, or set discard to old, which deletes its oldest messages';

export const streamLimits: Check = {
  code: 'JETSTREAM_003',
  replaces: ['stream.full', 'bucket.no-room'],
  title: 'Streams near a limit',
  why: 'A full stream refuses new messages or new consumers.',
  how: 'Messages, bytes or consumers are over 90 % of max_msgs, max_bytes or max_consumers. A stream that deletes its oldest messages is full by design, unless it is a bucket.',
  severity: 'warning',
  judge: ofStreams(({ name, config, detail: { state } }) => {
    // A sealed stream has `discard: new` too, but takes no messages at any limit.
    const keepsOld = config.discard === 'new' && config.sealed !== true;
    const refuses = keepsOld && !mayOutgrowLimits(config);
    const sizes = (effect: string) => [
      { of: 'max_msgs', used: state.messages, max: config.max_msgs ?? -1, effect },
      { of: 'max_bytes', used: state.bytes, max: config.max_bytes ?? -1, effect },
    ];
    const stream = { config: { ...config, name } };
    const isBucket = backsBucket(stream.config);
    const judgement = nearLimit(
      whoOf(name, bucketKindOf(stream.config)),
      [
        ...(refuses
          ? sizes(
              `It refuses each message that would take it past the limit.${describeReplacing(config)}${describeStaysFull(stream.config)}`,
            )
          : []),
        ...(isBucket && config.discard !== 'new' ? sizes(LOSES_ENTRIES) : []),
        {
          of: 'max_consumers',
          used: state.consumer_count,
          max: config.max_consumers ?? -1,
          effect: 'At the limit it refuses new consumers.',
        },
      ],
      (limit, value) => {
        const reached = refuses ? reachedLimits(config, state).map(({ raised }) => raised) : [];
        if (limit === 'max_consumers') {
          const text = 'Raise max_consumers, if the account allows more. Older servers refuse to change it';
          const room = reached.length === 0 ? [] : [raiseLimit(stream, 'It is full too. Raise that limit', ...reached)];
          return [action('stream.edit', { stream: name }, advice(text)), ...room];
        }
        const others = reached.filter((change) => !change.startsWith(`${limit}=`));
        const text = isBucket ? `Raise ${limit}` : `Raise ${limit}, or use less`;
        return [raiseLimit(stream, text, `${limit}=${value}`, ...others), ...compactRemedies(stream.config, null)];
      },
    );
    if (keepsOld && !refuses && 'result' in judgement) {
      const outgrown = nearLimit(name, sizes(OUTGROWS), () => [advice(KEEP_WITHIN)]);
      // Only `info`, because JETSTREAM_015 warns if the mirror lacks messages.
      if (!('result' in outgrown)) return { ...outgrown, severity: 'info' };
    }
    return 'result' in judgement && judgement.result === 'ruled-out'
      ? { ...judgement, evidence: [{ label: 'discard', value: config.discard ?? 'old' }, ...judgement.evidence] }
      : judgement;
  }),
};
