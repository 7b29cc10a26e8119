import { notChecked, ruledOut } from '#basics/check/check-result.ts';
import { backsBucket } from '#basics/nats/bucket-stream.ts';
import { formatBytes, writeBytes } from '#basics/text/bytes.ts';
import type { Stored } from '#features/message/model/publish-outcome.ts';
import { subjectIn } from '#features/stream/model/stored-subject.ts';
import { advice, messages } from '../format.ts';
import type { Cause, Rule } from '../rule.ts';
import type { TakenCase } from './case.ts';
import { doubleLimit, editStream, neededFor, NO_SIZE } from './facts.ts';

const WHETHER = 'Whether it deletes an older message';

/** Reports that the stream deletes older messages to make room for the published one. */
export const deletesOlder: Rule<TakenCase> = {
  code: 'publish.deletes-older',
  role: 'partial',
  judge(taken) {
    const { outcome, stream, size, headers } = taken;
    if (outcome.at !== 'stored' || outcome.goneFor === 'max-bytes') return null;
    // `endsSchedule` reports that.
    if (outcome.deletes === 'Nats-Schedule' && stream.hasSchedule) return null;
    if (outcome.deletes !== undefined) {
      const effect = 'It does so whether or not consumers have read it, and nobody gets an error.';
      return { severity: 'info', since: null, effect, ...causeOf(taken, outcome) };
    }
    if (outcome.goneFor !== null) return null;
    const { max_msgs = -1, max_bytes = -1, max_msgs_per_subject = -1, discard = 'old' } = stream.config;
    const { state, onSubject, config } = stream;
    if (headers['Nats-Schedule-Next'])
      return notChecked(WHETHER, 'Nats-Schedule-Next: purge deletes any schedule on the subject in Nats-Scheduler');
    const isUncounted = onSubject === null || subjectIn(config, taken.subject).isByChance;
    if ((max_msgs_per_subject > 0 || headers['Nats-Rollup'] || headers['Nats-Schedule']) && isUncounted)
      return notChecked(WHETHER, 'the messages on its subject could not be counted');
    // The stored size of a schedule or a counter differs from the published size.
    if (headers['Nats-Schedule'] || headers['Nats-Incr']) return null;
    if (max_bytes > 0 && discard === 'old' && size === null && state.messages > 0) return notChecked(WHETHER, NO_SIZE);
    return ruledOut('No limit or rollup makes it delete an older message.', {
      discard,
      messages: state.messages,
      max_msgs,
      bytes: state.bytes,
      max_bytes,
      max_msgs_per_subject,
      ...(onSubject && { 'messages on the subject': onSubject.messages }),
    });
  },
};

function causeOf(taken: TakenCase, { deletes, subject }: Stored): Pick<Cause, 'cause' | 'evidence' | 'ways'> {
  const { stream, headers } = taken;
  const { config, state, onSubject } = stream;
  const { name, max_msgs: most = 0, max_bytes: bytes = 0, max_msgs_per_subject: each = 0 } = config;
  const discard = { label: 'discard', value: config.discard ?? 'old' };
  if (deletes === 'Nats-Rollup') {
    const isAll = headers['Nats-Rollup']?.toLowerCase() === 'all';
    return {
      cause: `The rollup deletes the ${messages(isAll ? state.messages : (onSubject?.messages ?? 0))} ${isAll ? `of ${name}` : `on ${subject}`}.`,
      evidence: [{ label: 'Nats-Rollup', value: isAll ? 'all' : 'sub' }],
      ways: [advice('Leave out the header to keep them')],
    };
  }
  if (deletes === 'Nats-Schedule')
    return {
      cause: `The schedule deletes the ${messages(onSubject?.messages ?? 0)} on ${subject}.`,
      evidence: [],
      ways: [advice('To keep them, give the schedule a subject of its own')],
    };
  if (deletes === 'max_msgs_per_subject') {
    const isBucket = backsBucket(config);
    const isSurprise = config.discard === 'new' && !isBucket;
    return {
      cause: `${name} keeps ${messages(each)} for each subject, so this one deletes the oldest on ${subject}.${isSurprise ? ' discard new does not prevent that without discard_new_per_subject.' : ''}`,
      evidence: [
        { label: `messages on ${subject}`, value: String(onSubject?.messages) },
        { label: 'max_msgs_per_subject', value: String(each) },
        discard,
      ],
      ways: [
        ...(isBucket ? [] : [doubleLimit(stream, 'Keep more for each subject', `max_msgs_per_subject=${each * 2}`)]),
        // A stream with sources would stop copying at the first refused message.
        ...(isSurprise && !config.sources?.length
          ? [editStream(stream, 'Refuse the new message instead', 'discard_new_per_subject=true')]
          : []),
      ],
    };
  }
  const [limit, raised] =
    deletes === 'max_msgs' ? [messages(most), most * 2] : [writeBytes(bytes), Math.max(bytes, neededFor(taken)) * 2];
  return {
    cause: `${name} holds at most ${limit}, so this message deletes the oldest, of any subject.`,
    evidence: [
      { label: 'messages', value: String(state.messages) },
      { label: 'bytes', value: formatBytes(state.bytes) },
      discard,
    ],
    ways: [doubleLimit(stream, 'Raise the limit', `${deletes}=${raised}`)],
  };
}
