import { notChecked, ruledOut } from '#basics/check/check-result.ts';
import { backsBucket } from '#basics/nats/bucket-stream.ts';
import { formatBytes, writeBytes } from '#basics/text/bytes.ts';
import { formatCount, formatCountOf } from '#basics/text/count.ts';
import { describeTooLarge } from '#features/message/model/publish-draft.ts';
import type { Remedy } from '../finding.ts';
import { advice, command, diagnosis, messages, type Evidence } from '../format.ts';
import { labLimit } from '../lab-limit.ts';
import { compactRemedies, describeMarkers } from '../markers.ts';
import type { Rule } from '../rule.ts';
import { describeStaysFull } from '../stream-full.ts';
import type { PublishCase, Taken, TakenCase } from './case.ts';
import {
  arrivalOf,
  editStream,
  neededFor,
  formatNeeded,
  NO_SIZE,
  raiseLimit,
  refusedWith,
  replaceValueRemedies,
} from './facts.ts';

/* The rules in this file find problems with sizes and limits. */

export const overMaxPayload: Rule<PublishCase> = {
  code: 'publish.over-max-payload',
  judge({ size, headerBytes, maxPayload, limits, isRelayed }) {
    if (maxPayload === null)
      return notChecked('Whether it is over max_payload', 'the server did not report that limit');
    if (size === null) return notChecked(`Whether it is over max_payload (${writeBytes(maxPayload)})`, NO_SIZE);
    if (size + headerBytes <= maxPayload && isRelayed)
      return notChecked(
        'Whether it is over the max_payload of the stream’s server',
        'Jetlab may be connected to another one',
      );
    if (size + headerBytes <= maxPayload)
      return ruledOut('The server accepts its size.', { bytes: size + headerBytes, max_payload: maxPayload });
    const own = labLimit(limits, 'max_payload', maxPayload);
    return {
      severity: 'critical',
      cause: `${describeTooLarge(size + headerBytes, maxPayload)}${own.sentence}`,
      since: null,
      evidence: [{ label: 'max_payload', value: writeBytes(maxPayload) }],
      effect: 'Client libraries refuse it. A client that sends it anyway loses its connection.',
      ways: [
        advice('Put large payloads into an object store, or raise max_payload in the configuration of the servers'),
        ...own.remedies,
      ],
    };
  },
};

/** Room for the headers that clients add by themselves, such as a message id or the expected revision of a key. */
const HEADER_ROOM_BYTES = 512;

/** Says which limits of the stream leave no room for the message. */
function limitsReached(takenCase: TakenCase): Record<'bytes' | 'messages' | 'subject', boolean> {
  const { config, state, onSubject } = takenCase.stream;
  const { max_bytes: bytes = -1, max_msgs: most = -1, max_msgs_per_subject: each = -1 } = config;
  // With `discard: old`, the stored messages make room, so only a message larger than `max_bytes` does not fit.
  const refuses = config.discard === 'new';
  return {
    bytes: bytes > 0 && neededFor(takenCase) + (refuses ? state.bytes : 0) > bytes,
    messages: refuses && most > 0 && state.messages >= most,
    subject: config.discard_new_per_subject === true && each > 0 && (onSubject?.messages ?? 0) >= each,
  };
}

/** Returns the changes that raise the stream's other limits, if those would keep the message from being stored too. */
function roomFor(takenCase: TakenCase): string[] {
  const { config, state } = takenCase.stream;
  const reached = limitsReached(takenCase);
  const { max_bytes: bytes = -1 } = config;
  const isOverBytes = bytes > 0 && state.bytes + neededFor(takenCase) > bytes;
  return [
    // With `discard: old`, the large message would be stored, but could delete most of the others.
    isOverBytes && `max_bytes=${state.bytes + neededFor(takenCase) * 2}`,
    reached.messages && `max_msgs=${state.messages * 2}`,
    reached.subject && `max_msgs_per_subject=${(config.max_msgs_per_subject ?? 0) * 2}`,
  ].filter((change) => change !== false);
}

export const tooLarge: Rule<TakenCase> = {
  code: 'publish.too-large',
  judge(takenCase) {
    const { stream, size, headerBytes, outcome } = takenCase;
    const all = (size ?? 0) + headerBytes;
    const { max_msg_size = -1 } = stream.config;
    if (!refusedWith(takenCase, 10054)) {
      if (max_msg_size < 0) return ruledOut('The stream has no limit for one message.', { max_msg_size });
      if (size === null) return notChecked(`Whether it is over max_msg_size (${writeBytes(max_msg_size)})`, NO_SIZE);
      return outcome.at === 'stored' ? ruledOut('The stream accepts its size.', { bytes: all, max_msg_size }) : null;
    }
    const room = roomFor(takenCase);
    const limit = writeBytes(stream.config.max_msg_size ?? 0);
    return {
      severity: 'critical',
      cause: `The message has ${size === null ? 'at least ' : ''}${formatCountOf(all, 'byte')}${headerBytes > 0 ? ' with its headers' : ''}, and ${stream.config.name} takes at most ${formatCount(max_msg_size)}.`,
      since: null,
      evidence: [{ label: 'max_msg_size', value: limit }],
      effect: 'The publish is refused (10054).',
      ways: [
        editStream(
          stream,
          `Allow larger messages${room.length === 0 ? '' : ', and raise the other limits that this one would exceed'}`,
          `max_msg_size=${all + HEADER_ROOM_BYTES}`,
          ...room,
        ),
        advice('Put large payloads into an object store'),
      ],
    };
  },
};

export const full: Rule<TakenCase> = {
  code: 'publish.full',
  judge(takenCase) {
    const refusal = refusedWith(takenCase, 10077);
    if (!refusal) return notFull(takenCase);
    const { stream } = takenCase;
    const { subject } = arrivalOf(takenCase);
    const { max_msgs: most = 0, max_bytes: bytes = 0, max_msgs_per_subject: each = 0, name } = stream.config;
    const { state, onSubject, keyCounts } = stream;
    const isSubject = refusal.text.includes('subject');
    const proposedBytes = Math.max(bytes * 2, state.bytes + neededFor(takenCase) * 2);
    const reached = limitsReached(takenCase);
    const ofSubject = {
      words: `${messages(each)} for each subject`,
      option: `max_msgs_per_subject=${each * 2}`,
      isReached: reached.subject,
    };
    const ofBytes = {
      words: writeBytes(bytes),
      option: `max_bytes=${proposedBytes}`,
      isReached: reached.bytes,
    };
    const ofMessages = {
      words: messages(most),
      // Propose twice the limit or twice the message count, whichever is larger. With `discard: new`, a stream can hold
      // more messages than its limit if the limit was lowered.
      option: `max_msgs=${Math.max(most, state.messages) * 2}`,
      isReached: reached.messages,
    };
    const limit = isSubject ? ofSubject : refusal.text.includes('bytes') ? ofBytes : ofMessages;
    // The server names only the first limit that refuses a message.
    const others = [ofSubject, ofMessages, ofBytes].filter((other) => other !== limit && other.isReached);
    const also =
      others.length === 0
        ? ''
        : ` With the message, the stream would also exceed its limit of ${others.map(({ words }) => words).join(', and of ')}.`;
    const refused = isSubject
      ? 'Each publish on this subject'
      : refusal.text.includes('bytes')
        ? `A publish that needs more than the ${formatBytes(Math.max(0, bytes - state.bytes))} that are left`
        : 'A publish that adds a message';
    // Do not call the stream full if it still has room for smaller messages.
    const hasRoom = limit === ofBytes && others.length === 0 && state.bytes * 2 < bytes;
    const markers = keyCounts?.markers && !isSubject ? ` ${describeMarkers(keyCounts, state.messages)}.` : '';
    return {
      severity: 'critical',
      cause: `${isSubject ? `${subject} in ${name}` : name} ${hasRoom ? 'has no room for this message' : 'is full'}: its limit is ${limit.words}, and it refuses new messages instead of deleting old ones.${also}${markers}`,
      since: null,
      evidence: [
        { label: 'messages', value: String(state.messages) },
        { label: 'bytes', value: formatBytes(state.bytes) },
        ...keyEvidence(stream),
        { label: 'Next message', value: formatNeeded(takenCase) },
        ...(isSubject ? [{ label: `messages on ${subject}`, value: String(onSubject?.messages) }] : []),
        { label: 'discard', value: 'new' },
      ],
      effect: `${refused} is refused (10077).${isSubject ? '' : describeStaysFull(stream.config)}`,
      ways: [
        ...(ofSubject.isReached ? [] : compactRemedies(stream.config, keyCounts ?? null)),
        raiseLimit(stream, 'Raise the limit', ...[limit, ...others].map(({ option }) => option)),
        ...(isSubject && others.length === 0 ? replaceValueRemedies(stream) : []),
        // Suggest no deletion in two cases. In a bucket, the oldest messages are keys and chunks that are still in use.
        // And if the message is larger than the stream's `max_bytes`, no deletion can make room for it.
        ...(backsBucket(stream.config) || (bytes > 0 && neededFor(takenCase) > bytes)
          ? []
          : isSubject && others.length === 0
            ? subjectRemedies(takenCase, subject)
            : streamRemedies(stream)),
      ],
    };
  },
};

export const accountFull: Rule<TakenCase> = {
  code: 'publish.account-full',
  judge(takenCase) {
    const { stream, account } = takenCase;
    if (account === null)
      return notChecked('Whether the account is full', 'its limit for this stream could not be read');
    const storage = stream.config.storage ?? 'file';
    const { used, most } = account[storage];
    if (!refusedWith(takenCase, 10002)) {
      if (most === null)
        return ruledOut('The account has no storage limit of its own.', {
          [`${storage} used`]: formatBytes(used),
          limit: 'none',
        });
      const figures = { [`${storage} used`]: formatBytes(used), limit: formatBytes(most) };
      return takenCase.outcome.at === 'stored' && used < most
        ? ruledOut('The account is below its storage limit.', figures)
        : null;
    }
    const own = labLimit(takenCase.limits, storage === 'file' ? 'max_storage' : 'max_memory', most);
    return {
      severity: 'critical',
      cause: `The account has stored ${formatBytes(used)} of the ${formatBytes(most ?? 0)} that it may.${own.sentence}`,
      since: null,
      evidence: [
        { label: `${storage} used`, value: formatBytes(used) },
        { label: `max_${storage === 'file' ? 'storage' : 'memory'}`, value: formatBytes(most ?? 0) },
        {
          label: 'Next message',
          value: `${formatNeeded(takenCase)}, in ${formatCountOf(stream.config.num_replicas ?? 1, 'replica')}`,
        },
        ...keyEvidence(stream),
      ],
      effect: `A publish that does not fit is refused (10002), in each stream of the account with ${storage} storage. Each replica counts.`,
      ways: [
        ...compactRemedies(stream.config, stream.keyCounts ?? null),
        advice(`Delete ${deletable(stream)}, or ask the owner of the servers for a higher limit`),
        ...own.remedies,
      ],
    };
  },
};

export const serverFull: Rule<TakenCase> = {
  code: 'publish.server-full',
  judge(takenCase) {
    const { store, config, keyCounts } = takenCase.stream;
    const limit = config.storage === 'memory' ? 'max_memory_store' : 'max_file_store';
    if (store === null)
      return notChecked(
        `Whether the server is full (${limit})`,
        'Jetlab got no report of its storage, which only its monitoring port or the system account gives',
      );
    if (!refusedWith(takenCase, 10023))
      return store.used > store.most
        ? null
        : ruledOut(`${store.node} is within its storage limit.`, {
            used: formatBytes(store.used),
            [limit]: formatBytes(store.most),
          });
    return {
      severity: 'critical',
      cause: `${store.node} leads ${config.name}, and has stored ${formatBytes(store.used)} of the ${formatBytes(store.most)} that it may.`,
      since: null,
      evidence: [
        { label: `${limit} of ${store.node}`, value: formatBytes(store.most) },
        ...keyEvidence(takenCase.stream),
      ],
      effect: `It refuses each publish to a stream with ${config.storage ?? 'file'} storage that it leads (10023).`,
      ways: [
        ...compactRemedies(config, keyCounts ?? null),
        advice(`Delete ${deletable(takenCase.stream)} on ${store.node}, or raise ${limit} in its configuration`),
        command('Name the streams that use the most', 'audit'),
      ],
    };
  },
};

/**
 * Returns the result of the rule `full` when it finds no problem: "ruled out", "not checked", or `null` for no result.
 */
function notFull({ stream: { config, state, onSubject }, size, outcome }: TakenCase): ReturnType<typeof full.judge> {
  const { discard = 'old', max_msgs = -1, max_bytes = -1, max_msgs_per_subject = -1 } = config;
  if (discard !== 'new') return ruledOut('The stream refuses no message for being full.', { discard });
  // Give no result if something else keeps the message from being stored, because the server may not get as far as
  // comparing the limits.
  if (outcome.at !== 'stored' || outcome.goneFor !== null) return null;
  if (max_bytes > 0 && size === null)
    return notChecked(
      `Whether it fits into the ${formatBytes(max_bytes - state.bytes)} that max_bytes leaves`,
      NO_SIZE,
    );
  return ruledOut('No limit of the stream refuses it.', {
    messages: state.messages,
    max_msgs,
    bytes: state.bytes,
    max_bytes,
    ...(onSubject && { 'messages on the subject': onSubject.messages, max_msgs_per_subject }),
  });
}

/**
 * Returns the remedies for a subject that has reached `max_msgs_per_subject`. None of them deletes messages on other
 * subjects.
 */
function subjectRemedies({ stream }: TakenCase, subject: string): Remedy[] {
  const { name, deny_purge: deniesPurge, sources } = stream.config;
  // A new replica finds its place in an origin by the newest message that it has from there.
  const again = sources?.length
    ? '. Those that came from a source can be copied again after a change of its replicas'
    : '';
  const text = `Delete the ${messages(stream.onSubject?.messages ?? 0)} on ${subject}, read or not. Other subjects keep theirs${again}`;
  return [
    ...(deniesPurge === true ? [] : [command(text, 'stream', 'purge', name, '--subject', subject, '--confirm', name)]),
    editStream(stream, 'Let a new message delete the oldest on its own subject', 'discard_new_per_subject=false'),
  ];
}

/**
 * Returns the remedies for a full stream, other than raising its limit. Suggests no deletion for a work-queue or
 * interest stream, because all its messages are unfinished work.
 */
function streamRemedies(stream: Taken): Remedy[] {
  const { name, retention = 'limits', discard_new_per_subject: isPerSubject } = stream.config;
  if (retention !== 'limits')
    return [diagnosis('Find out what keeps its messages, and whether acks would make room', name)];
  const changes = ['discard=old', ...(isPerSubject === true ? ['discard_new_per_subject=false'] : [])];
  return [editStream(stream, 'Let each new message delete the oldest ones instead, read or not', ...changes)];
}

function keyEvidence({ keyCounts }: Taken): Evidence {
  if (keyCounts === undefined) return [];
  return [
    { label: 'Keys with a value', value: String(keyCounts.keys) },
    { label: 'Markers of deleted keys', value: String(keyCounts.markers) },
  ];
}

/**
 * Names what the user could delete when an account or a server is full. For a bucket it suggests other streams, because
 * the bucket's own messages are keys or chunks in use.
 */
function deletable({ config }: Taken): string {
  return backsBucket(config) ? 'other streams that nobody needs' : 'messages or streams';
}
