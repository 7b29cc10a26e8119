import { notChecked, ruledOut } from '#basics/check/check-result.ts';
import { SERVER_ADVICE } from '#basics/errors/server-codes.ts';
import { backsBucket } from '#basics/nats/bucket-stream.ts';
import type { StreamFieldName } from '#basics/nats/stream-config/schema.ts';
import type { Remedy } from '../finding.ts';
import { advice, ago, command, duration } from '../format.ts';
import type { Rule } from '../rule.ts';
import type { TakenCase } from './case.ts';
import { editStream, refusedWith } from './facts.ts';

/* The rules in this file find refusals by the stream that captures the message. */

export const sealed: Rule<TakenCase> = {
  code: 'publish.sealed',
  judge(takenCase) {
    if (!refusedWith(takenCase, 10109))
      return takenCase.stream.config.sealed === true ? null : ruledOut('The stream is not sealed.', { sealed: false });
    return {
      severity: 'critical',
      cause: `${takenCase.stream.config.name} is sealed, so it takes no more messages.`,
      since: null,
      evidence: [{ label: 'sealed', value: 'true' }],
      effect: 'Each publish is refused (10109).',
      ways: [advice('Publish to another stream. You cannot unseal this one')],
    };
  },
};

/** Headers that a stream refuses until a field of its configuration allows them. */
const ALLOWED_BY: readonly { header: string; field: StreamFieldName; code: number }[] = [
  { header: 'Nats-TTL', field: 'allow_msg_ttl', code: 10_166 },
  { header: 'Nats-Rollup', field: 'allow_rollup_hdrs', code: 10_111 },
  { header: 'Nats-Incr', field: 'allow_msg_counter', code: 10_168 },
  { header: 'Nats-Schedule', field: 'allow_msg_schedules', code: 10_188 },
  { header: 'Nats-Batch-Id', field: 'allow_atomic', code: 10_174 },
];

export const headerRefused: Rule<TakenCase> = {
  code: 'publish.header-refused',
  isFor: ({ headers }) => Object.keys(headers).length > 0,
  judge(takenCase) {
    const { stream } = takenCase;
    const found = ALLOWED_BY.find(({ code, field }) => refusedWith(takenCase, code) && stream.config[field] !== true);
    if (found === undefined) return null;
    return {
      severity: 'critical',
      cause: `${stream.config.name} does not allow the header ${found.header}.`,
      since: null,
      evidence: [{ label: found.field, value: 'false' }],
      effect: `The publish is refused (${found.code}).`,
      ways: [allow(stream, found.field)],
    };
  },
};

function allow(stream: TakenCase['stream'], field: StreamFieldName): Remedy {
  const obstacle = obstacleTo(field, stream.config);
  if (obstacle !== null) return advice(`Leave out the header, or use another stream: ${obstacle}`);
  if (backsBucket(stream.config) && (field === 'allow_rollup_hdrs' || field === 'allow_msg_schedules'))
    return advice('Leave out the header, or use another stream: a rollup deletes data of the bucket');
  const needs = field === 'allow_msg_schedules' && !stream.config.allow_rollup_hdrs ? ['allow_rollup_hdrs=true'] : [];
  const loss =
    field === 'allow_rollup_hdrs' || needs.length > 0
      ? '. Each message with Nats-Rollup then deletes the earlier ones, read or not: of its subject (sub), or of the whole stream (all)'
      : '';
  return editStream(stream, `Allow it, or leave out the header${loss}`, `${field}=true`, ...needs);
}

/** Why the server would refuse to turn the field on for this stream; `null` if it would accept that. */
function obstacleTo(field: StreamFieldName, config: TakenCase['stream']['config']): string | null {
  const isSchedules = field === 'allow_msg_schedules';
  if (field === 'allow_msg_counter') return 'only a new stream can have counters';
  if (config.allow_msg_counter && (isSchedules || field === 'allow_msg_ttl'))
    return 'a stream of counters cannot allow it';
  if (config.deny_purge && (isSchedules || field === 'allow_rollup_hdrs'))
    return 'it needs purges, which this one denies for good';
  if (isSchedules && config.discard === 'new') return 'schedules do not work with discard new';
  if (isSchedules && config.sources?.length) return 'a stream with sources cannot have schedules';
  if (field === 'allow_atomic' && config.persist_mode === 'async') return 'batches do not work with persist_mode async';
  return null;
}

/** Reports any refusal that the other rules do not explain, with the server's own error text. */
export const headerInvalid: Rule<TakenCase> = {
  code: 'publish.header-invalid',
  isFor: ({ headers }) => Object.keys(headers).length > 0,
  judge({ outcome, headers, stream }) {
    if (outcome.at !== 'refused') return null;
    return {
      severity: 'critical',
      cause: `${stream.config.name} refuses the headers of the message: ${outcome.text}.`,
      since: null,
      evidence: Object.entries(headers).map(([label, value]) => ({ label, value })),
      effect: `The publish is refused (${outcome.code}).`,
      ways: [advice((SERVER_ADVICE[outcome.code] ?? 'Correct the header').replace(/\.$/, ''))],
    };
  },
};

/**
 * Finds a message without an increment, sent to a stream of counters. Such a stream accepts no payloads, only
 * increments.
 */
export const noIncrement: Rule<TakenCase> = {
  code: 'publish.no-increment',
  isFor: ({ headers }) => headers['Nats-Incr'] === undefined,
  judge(takenCase) {
    if (!refusedWith(takenCase, 10169)) return null;
    return {
      severity: 'critical',
      cause: `${takenCase.stream.config.name} holds counters, so it takes only messages with the header Nats-Incr.`,
      since: null,
      evidence: [{ label: 'allow_msg_counter', value: 'true' }],
      effect: 'Each other publish is refused.',
      ways: [advice('Publish an increment: jetlab pub, the subject, and --increment +1')],
    };
  },
};

export const duplicate: Rule<TakenCase> = {
  code: 'publish.duplicate',
  isFor: ({ headers }) => headers['Nats-Msg-Id'] !== undefined,
  judge({ outcome, stream, headers, now }) {
    if (outcome.at !== 'duplicate') {
      if (stream.duplicate !== null || headers['Nats-Msg-Id'] === '') return null;
      if (!stream.config.duplicate_window) return ruledOut('The stream remembers no ids.', { duplicate_window: 0 });
      return stream.mayForgetId
        ? notChecked('Whether its id was used before', 'a message that was deleted or not read may have had it')
        : ruledOut('Its id was not used within the duplicate_window.', {
            duplicate_window: duration(stream.config.duplicate_window),
            'Messages with this id in it': 0,
          });
    }
    const at = stream.duplicate?.at ?? null;
    return {
      severity: 'warning',
      cause: `${stream.config.name} has stored a message with the id ${headers['Nats-Msg-Id']} within its duplicate_window.`,
      since: at,
      evidence: [
        { label: 'Stored as', value: `sequence ${outcome.seq}, ${ago(at, now)}` },
        { label: 'duplicate_window', value: duration(stream.config.duplicate_window) },
      ],
      effect:
        'Unless that window was shorter before, it ignores this one: the publisher gets an ack with the old sequence and “duplicate”, and nothing new is stored.',
      ways: [advice('Use a new id for a new message. The same message again needs nothing')],
    };
  },
};

/** Maps each `Nats-Expected-…` header to a description of the value that it is compared with. */
const EXPECTATIONS: Readonly<Record<string, string>> = {
  'Nats-Expected-Last-Subject-Sequence': 'the last sequence on the subject',
  'Nats-Expected-Last-Sequence': 'the last sequence of the stream',
  'Nats-Expected-Last-Msg-Id': 'the id of the last message',
};

export const wrongLast: Rule<TakenCase> = {
  code: 'publish.wrong-last',
  isFor: ({ headers }) => Object.keys(headers).some((name) => name in EXPECTATIONS),
  judge(takenCase) {
    const refusal = refusedWith(takenCase, 10071, 10070);
    if (!refusal) return takenCase.outcome.at === 'stored' ? expectationsHold(takenCase) : null;
    const [, last = ''] = refusal.text.split(': ');
    const wrong = Object.keys(EXPECTATIONS).find(
      (name) =>
        takenCase.headers[name] !== undefined &&
        takenCase.headers[name] !== last &&
        (refusal.code === 10070) === name.endsWith('Id'),
    );
    const expected = takenCase.headers[wrong ?? ''] ?? '';
    return {
      severity: 'critical',
      cause: `The publisher expects ${expected} as ${EXPECTATIONS[wrong ?? '']}, but it is ${last === '' ? 'missing' : last}.`,
      since: null,
      evidence: [
        { label: wrong ?? '', value: expected },
        { label: 'Now', value: last === '' ? 'none' : last },
      ],
      effect: refusal.isFatal
        ? `Do not publish it: nats-server 2.14 and later refuse it (${refusal.code}), and then ${refusal.stream} never takes another message, not even after a restart.`
        : `The publish is refused (${refusal.code}). The header must have the ${refusal.code === 10070 ? 'id' : 'stream sequence'} of the newest message, as the stream has it now.`,
      ways: [
        advice(
          refusal.isFatal
            ? 'Expect the last sequence instead: a wrong one is only refused'
            : 'Read the last message again, and publish with what you find',
        ),
        // A deleted key looks as if it had no revision, but its marker has one.
        ...(refusal.stream.startsWith('KV_') && expected === '0' && refusal.code === 10071
          ? [
              command(
                'See whether that revision is a value or the marker of a deleted key',
                'why',
                'message',
                refusal.stream,
                last,
              ),
            ]
          : []),
      ],
    };
  },
};

function expectationsHold({ headers, stream: { state, lastExpected, lastId } }: TakenCase) {
  return ruledOut('What the publisher expects is true.', {
    ...Object.fromEntries(Object.entries(headers).filter(([name]) => name in EXPECTATIONS)),
    last_seq: state.last_seq,
    ...(lastExpected !== null && { 'Last sequence on the subject': lastExpected }),
    ...(lastId !== null && { 'Last id': lastId }),
  });
}
