import { isDeepStrictEqual } from 'node:util';
import { formatBytes } from '#basics/text/bytes.ts';
import { readWhole } from '#features/bucket/service/read-whole.ts';
import { headerValue } from '#features/message/service/message-headers.ts';
import { isMaskOf } from '#features/message/service/secret-values.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';
import { kvError } from '../../model/errors.ts';
import type { KvExisting, KvPlannedKey } from '../../model/kv-bulk.ts';
import type { KvOperation } from '../../model/kv-entry.ts';
import type { BucketInfo } from '../bucket-info.ts';
import { applicationHeaders, operationOf } from '../kv-message.ts';
import type { ParsedKey } from './parsed-key.ts';

interface Present {
  operation: KvOperation;
  /** The key's current value; `null` if the bucket is so large that only the headers were read. */
  value: Uint8Array | null;
  headers: Record<string, string[]>;
  hasTtl: boolean;
}

/**
 * If a bucket is larger than this, an import does not compare the file with the stored values, and so also rewrites
 * unchanged keys.
 */
const MAX_COMPARED_BYTES = 256_000_000;

/**
 * The per-message overhead in memory storage, in bytes (`memStoreMsgSize` in nats-server). File storage takes 14 bytes
 * more (`fileStoreMsgSize`).
 */
const MESSAGE_BYTES = 16;
/** The size of the headers of each write of a job, not counting the name of the stream. */
const HEADER_BYTES = `NATS/1.0\r\nNats-Msg-Id: ${'-'.repeat(38)}\r\nNats-Expected-Stream: \r\n\r\n`.length;

/** Reads the current values of the `wanted` keys. Returns functions that tell what a planned write would change. */
export async function presentValues(
  account: AccountSession,
  bucketInfo: BucketInfo,
  wanted: { has(key: string): boolean },
) {
  const { stream, prefix } = bucketInfo;
  const context = { request: `the size of ${bucketInfo.bucket}`, stream };
  const info = await account.api.streamInfo(stream, context);
  const { bytes = 0 } = (info['state'] ?? {}) as { bytes?: number };
  const compares = bytes <= MAX_COMPARED_BYTES;
  const present = new Map<string, Present>();
  await readWhole(
    { account: () => account, stream, filter: `${prefix}>`, from: 'last-per-subject', headersOnly: !compares },
    (message) => {
      const key = message.subject.slice(prefix.length);
      if (!wanted.has(key)) return;
      present.set(key, {
        operation: operationOf(message.headers),
        value: compares ? message.data.slice() : null,
        headers: applicationHeaders(message.headers),
        hasTtl: Boolean(headerValue(message.headers, 'Nats-TTL')),
      });
    },
  );
  const remarks = compares
    ? []
    : [
        `The bucket is too large to compare values (${formatBytes(bytes)}). Jetlab also writes keys whose value is the same.`,
      ];
  const { maxBytes, history } = bucketInfo.config;
  return {
    remarks,
    /** The minimum number of bytes that a write of this value adds to the bucket. */
    growthOf(key: string, next: ParsedKey): number {
      const now = present.get(key);
      if (now === undefined)
        return MESSAGE_BYTES + HEADER_BYTES + stream.length + prefix.length + key.length + next.value.length;
      return history === 1 && now.value !== null ? next.value.length - now.value.length : 0;
    },
    /** Whether the new value is the present one as an export has masked it. */
    isMasked(key: string, { does, value }: ParsedKey): boolean {
      const now = present.get(key)?.value;
      return does === 'put' && now != null && isMaskOf(value, now);
    },
    /** Whether this write removes the TTL of a value, so that the key no longer expires. */
    endsTtl: (key: string, next: ParsedKey): boolean =>
      next.does === 'put' && next.ttl === undefined && present.get(key)?.hasTtl === true,
    /** @throws JetlabError `bucket-full` if the bucket certainly has no space for `growth` more bytes */
    requireSpace(growth: number): void {
      if (maxBytes <= 0 || growth <= 0 || bytes + growth <= maxBytes) return;
      throw kvError('bucket-full', { bucket: bucketInfo.bucket, limit: maxBytes, used: bytes, needed: growth });
    },
    actionFor(key: string, next: ParsedKey, steps: number, existing: KvExisting): KvPlannedKey['action'] {
      const now = present.get(key);
      const isThere = now !== undefined && now.operation === 'put';
      if (!isThere) return next.does === 'put' || steps > 1 ? 'create' : 'same';
      const isSame =
        steps === 1 &&
        next.does === 'put' &&
        now.value !== null &&
        Buffer.compare(now.value, next.value) === 0 &&
        isDeepStrictEqual(now.headers, next.headers ?? {});
      if (isSame) return 'same';
      return existing === 'fail' ? 'refused' : existing;
    },
  };
}
