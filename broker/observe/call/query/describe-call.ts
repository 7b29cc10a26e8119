import { formatCount, formatCountOf } from '#basics/text/count.ts';
import { formatLength } from '#basics/text/elapsed.ts';
import type { Call, Level, CallOutcome } from '../model/call.ts';
import { kindOf } from '../operations.ts';
import { entryOf } from '../read/subjects.ts';
import type { CallRecord } from '../record.ts';

type Words = [main: string, note?: string | undefined];

const LEVELS: Partial<Record<CallOutcome, Level>> = {
  waiting: 'open',
  unknown: 'unknown',
  'not-received': 'warning',
  duplicate: 'warning',
  conflict: 'warning',
  naked: 'warning',
  terminated: 'warning',
  unanswered: 'error',
  broken: 'error',
  refused: 'error',
  denied: 'error',
  'no-responders': 'error',
  'service-error': 'error',
  redelivered: 'error',
};

export function levelOf({ outcome, rare }: CallRecord): Level {
  const isLate = rare !== null && (rare.outlastedMs !== undefined || rare.trip !== undefined);
  return LEVELS[outcome] ?? (isLate ? 'warning' : 'ok');
}

/** Puts a call into words. They say only what the wire shows: "answered", never "succeeded". */
export function describeCall(call: CallRecord): Call {
  const { id, at, client, operation, subject, outcome, endedAt, stream, sequence, size, isFolded, rare } = call;
  const [target, targetNote = ''] = targetOf(call);
  const [result, note] = resultOf(call);
  const trip = rare?.trip && `hit by ${rare.trip}`;
  return {
    id,
    at,
    program: client.label,
    connection: client.number,
    node: client.node,
    kind: kindOf(operation),
    operation: /^(?:KV|OBJ)_/.test(stream ?? '') ? operation.replace('stream', 'bucket') : operation,
    subject,
    target,
    targetNote,
    outcome,
    level: levelOf(call),
    result,
    resultNote: [note, trip, rare?.wasKeptAlive && 'kept alive by Jetlab', rare?.isRepeat && 'repeated by Jetlab']
      .filter(Boolean)
      .join(', '),
    durationMs: endedAt === null ? null : endedAt - at,
    code: rare?.code ?? null,
    stream,
    sequence,
    consumer: call.consumer?.name ?? null,
    delivery: call.isDelivery ? call.count : null,
    size,
    isFolded,
  };
}

/** What a call is about. */
export function targetOf(call: CallRecord): Words {
  const { operation, subject, client, stream, sequence, consumer, rare } = call;
  const kind = kindOf(operation);
  if (kind === 'kv' || kind === 'object') return [rare?.name ?? entryOf(subject) ?? subject];
  if (operation === 'connect') {
    const library = [client.lang, client.version].filter(Boolean).join(' ');
    return [client.node, client.protocol === 'websocket' ? `${library}, WebSocket` : library];
  }
  if (kind === 'connection') return [subject || client.node];
  if (operation === 'reply') return [rare?.name ?? subject];
  if (consumer !== null && sequence !== null) {
    const delivery = `${consumer.name}, delivery ${call.count}`;
    return [`${stream} #${sequence}`, consumer.config?.isOrdered ? subject : delivery];
  }
  if (consumer !== null) return [`${stream}/${consumer.name}`, operation === 'subscribe' ? 'push' : ''];
  if (kind === 'api') return [stream?.replace(/^(?:KV|OBJ)_/, '') ?? (operation === 'API request' ? subject : '')];
  return [subject, operation === 'subscribe' && rare?.name ? `queue ${rare.name}` : ''];
}

function resultOf(call: CallRecord): Words {
  const { operation, outcome, stream, sequence, count, peer, rare } = call;
  const { code, text } = rare ?? {};
  switch (outcome) {
    case 'waiting':
      if (operation === 'pull') return [count === 0 ? 'waiting' : formatCountOf(count, 'message'), pullNote(call)];
      return operation === 'handle' ? ['in the program', progressNote(call)] : ['waiting'];
    case 'unanswered':
      return [call.isDelivery ? 'no ack' : 'no answer', unansweredNote(call)];
    case 'unknown':
      if (text !== undefined) return ['not read', text];
      if (operation === 'skipped') return [`${formatCountOf(count, 'message')} not recorded`, 'they came too fast'];
      return ['not recorded', 'messages were skipped after it'];
    case 'broken':
      return ['connection broke'];
    case 'closed':
      return ['closed', 'by the program'];
    case 'sent':
      if (operation === 'reply') return ['sent', peer ? `to ${peer.label}` : ''];
      return ['sent', stream === null ? '' : `for ${stream}, asks for no ack`];
    case 'received':
      return receivedWords(call);
    case 'not-received':
      return ['no program received it'];
    case 'answered':
      return answeredWords(call);
    case 'stored':
      return kindOf(operation) === 'kv' ? [`revision ${sequence}`] : ['stored', `${stream} #${sequence}`];
    case 'duplicate':
      return ['duplicate', `of ${stream} #${sequence}`];
    case 'not-found':
      return ['not found', text === 'deleted' ? 'it is deleted' : ''];
    case 'conflict':
    case 'refused':
      return code === undefined ? ['refused', text] : [`error ${code}`, text];
    case 'denied':
      return ['denied', text];
    case 'no-responders':
      return ['no responders', '503'];
    case 'service-error':
      return [code === undefined ? 'service error' : `service error ${code}`, text];
    case 'acked':
      return ['acked', answerNote(call) || (call.isDelivery && call.endedAt === null ? 'by a later ack' : '')];
    case 'naked':
      return [
        rare?.delayMs ? `nak ${formatLength(rare.delayMs)}` : 'nak',
        answerNote(call) || (rare?.delayMs ? '' : 'without delay'),
      ];
    case 'terminated':
      return ['terminated', text || answerNote(call)];
    case 'redelivered':
      return ['no ack', 'delivered again'];
    case 'ended':
      return [count === 0 ? 'empty' : formatCountOf(count, 'message'), pullNote(call)];
    case 'connected':
    case 'subscribed':
    case 'unsubscribed':
    case 'replied':
      return [outcome];
  }
}

function receivedWords({ operation, sequence, count, peer, isDelivery }: CallRecord): Words {
  if (operation === 'receive key') return [`revision ${sequence}`];
  if (peer === null) return ['received', isDelivery && operation === 'receive' ? 'needs no ack' : ''];
  const others = count > 1 ? ` and ${formatCount(count - 1)} more` : '';
  return ['received', `by ${peer.label}${others}`];
}

function answeredWords({ operation, sequence, count, peer, rare }: CallRecord): Words {
  if (rare?.existed) return ['existed', 'before this call'];
  if (count > 1) return [formatCountOf(count, operation === 'get message' ? 'message' : 'answer')];
  if (sequence !== null && operation === 'get key') return [`revision ${sequence}`];
  if (sequence !== null) return ['found', `#${sequence}`];
  const done = /^(create|update|delete|purge|pause) /.exec(operation)?.[1];
  return done === undefined ? ['answered', peer ? `by ${peer.label}` : ''] : [`${done}d`];
}

function unansweredNote({ client, rare }: CallRecord): string {
  if (rare?.outlastedMs) return `within ack_wait of ${formatLength(rare.outlastedMs)}`;
  return client.closedAt === null ? 'so far' : `before the connection ${client.isBroken ? 'broke' : 'closed'}`;
}

function answerNote(call: CallRecord): string {
  if (call.operation === 'ack') return 'its delivery is not open';
  const outlastedMs = call.rare?.outlastedMs;
  if (outlastedMs === undefined) return progressNote(call);
  return outlastedMs > 0 ? `after ack_wait of ${formatLength(outlastedMs)}` : 'after it was delivered again';
}

function progressNote({ rare }: CallRecord): string {
  return rare?.progress ? `reported progress ${formatCountOf(rare.progress, 'time')}` : '';
}

function pullNote({ rare }: CallRecord): string {
  const { pulls = 1, heartbeats = 0 } = rare ?? {};
  const parts = [pulls > 1 && formatCountOf(pulls, 'pull'), heartbeats > 0 && formatCountOf(heartbeats, 'heartbeat')];
  return parts.filter(Boolean).join(', ');
}
