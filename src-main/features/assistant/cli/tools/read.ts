import { z } from 'zod';
import { formatCount } from '#basics/text/count.ts';
import { waitFor, type Lab } from '#cli/lab.ts';
import { kvError } from '#features/kv/model/errors.ts';
import { KvKey, KvRevisionNumber } from '#features/kv/model/kv-entry.ts';
import { kvStreamName } from '#features/kv/model/kv-key.ts';
import { checkPayload } from '#features/message/cli/remark-misfit.ts';
import { formatMisfit, subjectOfKey } from '#features/message/model/format-schema.ts';
import { StreamSequence, type MessageRow } from '#features/message/model/message.ts';
import type { PayloadSource } from '#features/message/model/payload.ts';
import { textQuery } from '#features/message/model/text-query.ts';
import { DATA_NOTICE, fittingRows } from '../../model/answer.ts';
import type { Call } from '../call.ts';
import { tool } from '../tool.ts';

const [USUAL_CHARS, MAX_CHARS] = [2_000, 8_000];
/** The host decodes at most this many characters of a payload. */
const DECODED_CHARS = 4_000_000;
const SEARCH_MS = 600_000;

const Part = {
  chars: z.number().int().min(1).max(MAX_CHARS).default(USUAL_CHARS).describe('how much of one payload to return'),
  skip: z
    .number()
    .int()
    .min(0)
    .max(DECODED_CHARS - MAX_CHARS)
    .default(0)
    .describe('where in the payload to begin'),
};

/**
 * Returns `chars` characters of a payload as text, after the first `skip`. The payload is decompressed first, and
 * decoded if it is MessagePack, CBOR or Protobuf.
 *
 * @param subject the subject whose schema applies to the payload
 */
export async function dataOf(
  { host }: Lab,
  source: PayloadSource,
  { chars, skip } = { chars: USUAL_CHARS, skip: 0 },
  subject?: string,
) {
  const verdict = subject === undefined ? null : await checkPayload(host, { subject, source, hasFields: false });
  const misfit = formatMisfit(verdict);
  const type = misfit === null ? (verdict?.type ?? null) : null;
  const input = {
    source,
    form: type === null ? 'auto' : 'protobuf',
    packing: 'auto',
    indent: 0,
    type,
    maxChars: skip + chars,
  } as const;
  const { text, form, packing, isCut, size, problem } = await host.call('payload.decode', input);
  const next = source.at === 'message' ? ` For the next part, read it alone with skip ${text.length}.` : '';
  return {
    size,
    form,
    packing: packing === 'none' ? undefined : packing,
    problem: problem ?? undefined,
    schema: misfit ?? undefined,
    data: text.slice(skip, skip + chars),
    cut: isCut || text.length > skip + chars ? `This is a part of ${formatCount(size)} bytes.${next}` : undefined,
  };
}

const Input = z.strictObject({
  stream: z.string(),
  seq: StreamSequence.optional().describe('only this message, with its headers'),
  subject: z.string().optional().describe('only on this subject; it can have wildcards'),
  contains: z.string().min(1).optional().describe('search all payloads for this text, in any case'),
  from: StreamSequence.optional().describe('read upwards from this sequence'),
  before: StreamSequence.optional().describe('read the messages below this sequence'),
  limit: z.number().int().min(1).max(100).default(10),
  ...Part,
});
type Input = z.output<typeof Input>;

export const readMessages = tool({
  name: 'read_messages',
  title: 'Read messages',
  description:
    'Stored messages of a stream: the newest first, or from a sequence, or those that contain a text. Lists have the beginning of each text payload; seq gives one message with headers, and decodes a binary one. Reading takes nothing from consumers.',
  input: Input,
  does: 'reads',
  async run(input, call) {
    const lab = await call.freshLab();
    const { stream, seq, contains } = input;
    if (seq === undefined) {
      const found = contains === undefined ? await page(lab, input) : await search(lab, input, contains, call);
      return { notice: DATA_NOTICE, ...found };
    }
    const { subject, time, headers } = await lab.host.call('message.get', { stream, seq });
    return {
      notice: DATA_NOTICE,
      seq,
      subject,
      time,
      ...(await dataOf(lab, { at: 'message', stream, seq }, input, subject)),
      headers,
    };
  },
});

async function page(lab: Lab, { stream, subject, from, before, limit }: Input) {
  const { state } = await lab.host.call('stream.get', { name: stream });
  const isUp = from !== undefined;
  const isInside = (seq: number) => state.messages > 0 && (isUp ? seq <= state.last_seq : seq >= state.first_seq);
  const found: MessageRow[] = [];
  let seq = from ?? Math.min(state.last_seq, (before ?? Infinity) - 1);
  // A page with fewer rows than requested is not the end of the stream: the host also ends a page after it has searched
  // many messages without a match. So keep reading.
  while (found.length < limit && isInside(seq)) {
    const input = { stream, seq, filter: subject ?? null, limit: limit - found.length, columns: [], withPreview: true };
    const read = await Promise.race([
      lab.host.call('message.page', { ...input, towards: isUp ? 'newer' : 'older' }),
      lab.lost,
    ]);
    found.push(...(isUp ? read.rows : read.rows.toReversed()));
    seq = isUp ? Math.max(seq, read.to) + 1 : Math.min(seq, read.from) - 1;
  }
  const messages = fittingRows(found.map(rowOf));
  const last = messages.at(-1)?.seq ?? 0;
  const hasMore = messages.length < found.length || isInside(seq);
  const more = hasMore ? `For more, repeat with ${isUp ? `from ${last + 1}` : `before ${last}`}.` : undefined;
  return { inStream: state.messages, messages, more };
}

async function search(
  lab: Lab,
  { stream, subject, from = 1, before = Infinity, limit }: Input,
  value: string,
  call: Call,
) {
  const query = { ...textQuery(value), filter: subject ?? null };
  const { id } = await lab.host.call('message.startSearch', { stream, query });
  try {
    const state = await waitFor(
      lab,
      'message.search',
      { id },
      (now) => {
        if (now?.at === 'running') call.progress('Searching', { done: now.scanned, total: now.total });
        return now?.at !== 'running';
      },
      { what: 'The search', withinMs: SEARCH_MS },
    );
    const {
      found = 0,
      scanned,
      unjudged,
      problem,
      rows = [],
    } = state ?? { problem: 'Jetlab has forgotten the search.' };
    const wanted = rows.filter(({ seq }) => seq >= from && seq < before);
    const messages = fittingRows(wanted.slice(0, limit).map(rowOf));
    const more =
      messages.length < wanted.length
        ? `For more, repeat with from ${wanted[messages.length]?.seq}.`
        : rows.length < found
          ? `Jetlab keeps the first ${formatCount(rows.length)} matches. Name a subject or a longer text.`
          : undefined;
    return { found, scanned, notChecked: unjudged || undefined, problem: problem ?? undefined, messages, more };
  } finally {
    await lab.host.call('message.stopSearch', { id }).catch(() => undefined);
  }
}

function rowOf({ seq, subject, time, size, headers, preview }: MessageRow) {
  const isWhole = preview !== null && Buffer.byteLength(preview) >= size;
  return { seq, subject, time, size, headers: headers || undefined, data: preview, cut: isWhole ? undefined : true };
}

export const readValue = tool({
  name: 'read_value',
  title: 'Read a key or an object',
  description: 'The value of a key with its earlier revisions, or a part of an object.',
  input: z.strictObject({
    bucket: z.string().describe('kv/BUCKET or object/BUCKET; a name alone is a key-value bucket'),
    key: KvKey.describe('the key, or the name of the object'),
    revision: KvRevisionNumber.optional().describe('an earlier revision of a key'),
    ...Part,
  }),
  does: 'reads',
  async run({ bucket: given, key, revision, ...part }, call) {
    const lab = await call.lab();
    const bucket = given.replace(/^(?:kv|object)\//, '');
    if (given.startsWith('object/')) {
      const { entry, base64 } = await lab.host.call('object.range', {
        bucket,
        name: key,
        offset: part.skip,
        length: part.chars,
      });
      const { form, data } = await dataOf(lab, { at: 'inline', base64 }, { chars: MAX_CHARS, skip: 0 });
      const next = part.skip + part.chars;
      const cut = next < entry.size ? `This is a part. For the next one, repeat with skip ${next}.` : undefined;
      const { size, time, digest, description, metadata } = entry;
      return { notice: DATA_NOTICE, size, time, digest, description, metadata, form, data, cut };
    }
    const { revisions } = await lab.host.call('kv.history', { bucket, key, from: 'leader' });
    const shown =
      revision === undefined ? revisions[0] : revisions.find((candidate) => candidate.revision === revision);
    if (shown === undefined)
      throw kvError('key-not-found', {
        bucket,
        key,
        why: revision === undefined ? 'no revision' : `it has no revision ${revision}`,
      });
    const source = { at: 'message', stream: kvStreamName(bucket), seq: shown.revision } as const;
    return {
      notice: DATA_NOTICE,
      revision: shown.revision,
      time: shown.time,
      operation: shown.operation,
      ...(shown.operation === 'put' && (await dataOf(lab, source, part, subjectOfKey(bucket, key)))),
      revisions: revisions.length > 1 ? revisions.map(({ key: _, ttl: __, ...rest }) => rest) : undefined,
    };
  },
});
