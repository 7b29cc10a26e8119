import { noteSeparatorOf, RECEIVED_WITHIN_MS } from '../call/model/call.ts';
import { describeCall } from '../call/query/describe-call.ts';
import type { CallRecord } from '../call/record.ts';
import { leftAt } from './handlers.ts';
import type { Span } from './model/trace.ts';
import { isSend, type Snapshot } from './snapshot.ts';

/** A span before it has its place in the tree. */
export type Row = Omit<Span, 'id' | 'parent' | 'depth' | 'isCounted'>;

/** A row that is no call. It is a moment, unless it is given an end. */
export function rowOf(facts: Pick<Row, 'kind' | 'name' | 'at' | 'outcome'> & Partial<Row>): Row {
  return {
    program: null,
    target: '',
    subject: '',
    endedAt: facts.at,
    level: 'ok',
    result: '',
    tie: null,
    call: null,
    node: null,
    stream: null,
    sequence: null,
    consumer: null,
    delivery: null,
    ...facts,
  };
}

/** The row of a call, in the words of the call log. */
export function rowOfCall(record: CallRecord, snapshot: Snapshot): Row {
  const call = describeCall(record);
  const { id, at, program, node, operation, outcome, level, subject, sequence, consumer, delivery } = call;
  const result = `${call.result}${noteSeparatorOf(call)}${call.resultNote}`;
  const common = { at, program, node, outcome, level, result, subject, sequence, call: id };
  if (isSend(record)) {
    const stream = call.stream ?? (operation === 'reply' ? null : snapshot.takerOf(record)?.name) ?? null;
    // Until then, the log does not say that nobody has received a publish.
    const isUndecided =
      outcome === 'sent' && operation === 'publish' && stream === null && snapshot.now - at < RECEIVED_WITHIN_MS;
    const endedAt = outcome === 'waiting' ? null : (record.endedAt ?? at);
    const name = operation === 'request' && stream !== null && outcome !== 'answered' ? 'publish' : operation;
    return rowOf({
      ...common,
      kind: 'send',
      name,
      target: call.target,
      stream,
      endedAt,
      ...(isUndecided && { level: 'open' }),
    });
  }
  const input = { ...common, kind: 'input' as const, stream: call.stream, consumer, delivery };
  if (operation === 'handle' && !snapshot.needsAck(record))
    return rowOf({ ...input, name: 'receives', outcome: 'received', level: 'ok', result: 'needs no ack' });
  if (operation !== 'handle') {
    const isReplied = outcome === 'replied';
    const name = isReplied ? 'answers' : operation === 'receive key' ? 'watches' : 'receives';
    const words = isReplied ? '' : delivery === null ? `through ${node}` : result;
    return rowOf({ ...input, name, endedAt: record.endedAt ?? at, result: words });
  }
  const end = record.endedAt ?? (outcome === 'acked' || outcome === 'unknown' ? at : leftAt(record, snapshot));
  const words = record.rare?.isWithheld ? ({ kind: 'wait', name: `never gets delivery ${delivery}` } as const) : {};
  const name = record.rare?.isRepeat ? 'delivered again' : `delivery ${delivery}`;
  return rowOf({ ...input, name, endedAt: end === Infinity ? null : end, ...words });
}
