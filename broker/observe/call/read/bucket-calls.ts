import type { Frame } from '#broker/cluster/link/index.ts';
import type { Operation } from '../operations.ts';
import { entryOf, type ApiRequest } from './subjects.ts';
import { fieldIn, headerIn } from './wire.ts';

/* A key-value bucket or an object store has no protocol of its own. This file knows their calls by subject and header. */

const DELETED = /"deleted":\s*true/;

/** The operation of a publish to a bucket; `null` for any other subject. */
export function bucketWriteOf(subject: string, frame: Frame): Operation | null {
  if (subject.startsWith('$KV.')) {
    const marker = headerIn(frame.headers, 'KV-Operation');
    if (marker === 'DEL' || marker === 'PURGE') return marker === 'DEL' ? 'delete key' : 'purge key';
    const expected = headerIn(frame.headers, 'Nats-Expected-Last-Subject-Sequence');
    return expected === null ? 'put key' : expected === '0' ? 'create key' : 'update key';
  }
  const part = /^\$O\.[^.]+\.([CM])\./.exec(subject)?.[1];
  if (part === undefined) return null;
  if (part === 'C') return 'put chunk';
  return DELETED.test(frame.text(64 * 1024)) ? 'delete object' : 'put object';
}

/** The operation of an API request that reads a bucket, with its key or object; `null` for any other request. */
export function bucketReadOf(request: ApiRequest, frame: Frame): { operation: Operation; name: string } | null {
  const [, kind, bucket] = /^(KV|OBJ)_(.+)$/.exec(request.stream ?? '') ?? [];
  if (bucket === undefined) return null;
  if (request.operation === 'get message') {
    const name = entryOf(request.rest ?? fieldIn(frame, 'last_by_subj') ?? '') ?? bucket;
    return { operation: kind === 'KV' ? 'get key' : 'object info', name };
  }
  if (request.operation !== 'create consumer' || fieldIn(frame, 'ack_policy') !== 'none') return null;
  const filter = request.rest ?? fieldIn(frame, 'filter_subjects?') ?? '';
  const name = entryOf(filter) ?? bucket;
  if (kind === 'KV') return { operation: 'watch keys', name };
  return { operation: filter.includes('.C.') ? 'get object' : 'watch objects', name };
}

/** Whether the stored message that a call has got marks its key or object as deleted. */
export function isDeleteMarker(
  operation: Operation,
  { headers, payload }: { headers: string; payload: string },
): boolean {
  if (operation === 'object info') return DELETED.test(payload);
  return (
    operation === 'get key' && (headerIn(headers, 'KV-Operation') ?? headerIn(headers, 'Nats-Marker-Reason')) !== null
  );
}
