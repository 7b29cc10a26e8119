import { toErrorData } from '#basics/errors/to-error-data.ts';
import { readWhole } from '#features/bucket/service/read-whole.ts';
import type { ItemOf } from '#features/contracts.ts';
import { headerValue } from '#features/message/service/message-headers.ts';
import type { ReadMessage } from '#features/message/service/ordered-reader.ts';
import { ExportMask, type KnownSecrets } from '#features/message/service/secret-values.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';
import type { ItemSource } from '#platform/rpc/serve.ts';
import { kvError } from '../model/errors.ts';
import type { KvExportFormat } from '../model/kv-bulk.ts';
import type { KvEntry } from '../model/kv-entry.ts';
import { checkKeyPattern } from '../model/kv-key.ts';
import type { BucketInfo } from './bucket-info.ts';
import { envOf } from './import/formats/env.ts';
import { recordOf } from './import/formats/record.ts';
import { yamlOf } from './import/formats/yaml.ts';
import { asText } from './import/parsed-key.ts';
import { applicationHeaders, operationOf } from './kv-message.ts';

type Part = ItemOf<'kv.export'>;

const PART_CHARACTERS = 200_000;
const MAX_LEFT_OUT = 500;

export interface ExportQuery {
  pattern: string;
  format: KvExportFormat;
  history: boolean;
  /** The secrets to mask. */
  secrets: KnownSecrets;
}

/**
 * Returns a feed that exports the keys of a bucket as text, in parts. The last part has `done`, or the error that
 * stopped the export.
 */
export function exportFeed(
  account: () => AccountSession,
  findBucket: () => Promise<BucketInfo>,
  query: ExportQuery,
): ItemSource<Part> {
  return {
    subscribe(deliver) {
      const reason = checkKeyPattern(query.pattern);
      if (reason !== null) throw kvError('key-illegal', { key: query.pattern, reason });
      const stop = new AbortController();
      deliver({ items: [], dropped: 0 }, true);
      const notify = (part: Part) => {
        if (!stop.signal.aborted) deliver({ items: [part], dropped: 0 }, false);
      };
      void write(account, findBucket, query, { emit: notify, signal: stop.signal });
      return () => stop.abort();
    },
  };
}

async function write(
  account: () => AccountSession,
  findBucket: () => Promise<BucketInfo>,
  query: ExportQuery,
  { emit, signal }: { emit: (part: Part) => void; signal: AbortSignal },
): Promise<void> {
  const writer = new TextWriter(query.format);
  let keys = 0;
  let mask = new ExportMask([]);
  const leftOut: Part['leftOut'] = [];
  const flush = (done: boolean, error: Part['error'] = null) =>
    emit({ text: writer.take(done), keys, masked: mask.names, leftOut: done ? leftOut : [], done, error });
  try {
    const { stream, prefix } = await findBucket();
    mask = new ExportMask(await query.secrets());
    const from = query.history ? ('all' as const) : ('last-per-subject' as const);
    const options = { account, stream, filter: `${prefix}${query.pattern}`, from, headersOnly: false };
    await readWhole(
      options,
      (message) => {
        const entry = entryOfRead(message, prefix, mask);
        if (entry.operation !== 'put' && !query.history) return;
        const reason = writer.add(entry);
        if (reason === null) keys += 1;
        else if (leftOut.length < MAX_LEFT_OUT) leftOut.push({ key: entry.key, reason });
        if (writer.length > PART_CHARACTERS) flush(false);
      },
      { signal },
    );
    flush(true);
  } catch (error) {
    flush(true, toErrorData(error, 'kv.export'));
  }
}

function entryOfRead(
  message: ReadMessage,
  prefix: string,
  mask: ExportMask,
): Omit<KvEntry, 'value'> & { value: Uint8Array } {
  const { headers } = message;
  return {
    key: mask.text(message.subject.slice(prefix.length)),
    revision: message.seq,
    time: message.time,
    operation: operationOf(headers),
    size: message.data.length,
    value: mask.bytes(message.data),
    ttl: headerValue(headers, 'Nats-TTL') || null,
    headers: Object.fromEntries(
      Object.entries(applicationHeaders(headers)).map(([name, values]) => [
        name,
        values.map((value) => mask.text(value)),
      ]),
    ),
  };
}

class TextWriter {
  readonly #format: KvExportFormat;
  #parts: string[] = [];
  #count = 0;
  length = 0;

  constructor(format: KvExportFormat) {
    this.#format = format;
  }

  /**
   * Adds an entry to the export.
   *
   * @returns why the format cannot contain the value, or `null`
   */
  add(entry: Omit<KvEntry, 'value'> & { value: Uint8Array }): string | null {
    switch (this.#format) {
      case 'ndjson':
        return this.#push(`${JSON.stringify(recordOf(entry))}\n`);
      case 'json':
        return this.#push(`${this.#count === 0 ? '[\n' : ',\n'}${JSON.stringify(recordOf(entry))}`);
      case 'yaml':
        return this.#push(yamlOf(entry.key, asText(entry.value) ?? entry.value));
      case 'env': {
        const line = envOf(entry.key, asText(entry.value));
        return 'reason' in line ? line.reason : this.#push(line.line);
      }
    }
  }

  take(done: boolean): string {
    if (done && this.#format === 'json') this.#parts.push(this.#count === 0 ? '[]\n' : '\n]\n');
    const text = this.#parts.join('');
    this.#parts = [];
    this.length = 0;
    return text;
  }

  #push(text: string): null {
    this.#count += 1;
    this.length += text.length;
    this.#parts.push(text);
    return null;
  }
}
