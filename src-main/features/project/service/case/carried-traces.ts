import { formatCountOf } from '#basics/text/count.ts';
import type { Span, Trace } from '#broker/observe/trace/model/trace.ts';
import type { Mask } from '#features/connection/service/copy/mask.ts';
import type { Host } from '#features/contracts.ts';
import type { CaseContents, CaseWish } from '../../model/case.ts';
import { secretsIn, type KnownValue } from './secret-search.ts';

/** Of a larger trace, only the first spans have their messages. Nobody would read a longer list. */
const MAX_MESSAGES = 100;
const LISTED_CHARS = 120;

interface CarriedTraces extends Pick<CaseContents, 'secrets' | 'notes'> {
  traces: NonNullable<CaseContents['traces']>;
  saved: Trace[];
  listedAt: number;
}

/** Reads the traces for a case, gives their spans the masked messages, and lists the payloads. */
export async function carriedTraces(
  host: Host,
  { traces, listedAt = Date.now() }: CaseWish,
  mask: Mask | null,
  known: readonly KnownValue[],
): Promise<CarriedTraces> {
  const carried: CarriedTraces = { saved: [], traces: [], secrets: [], notes: [], listedAt };
  for (const start of traces) {
    const trace = await host.call('traces.read', start);
    const { title } = trace;
    const listed = new Set(
      trace.spans.filter(({ call, at }) => call !== null && at <= listedAt).slice(0, MAX_MESSAGES),
    );
    const spans: Span[] = [];
    for (const span of trace.spans) {
      const message = listed.has(span) ? await messageOf(host, span) : span.message;
      spans.push({ ...span, call: null, ...(message && { message: masked(message, mask) }) });
    }
    const payloads = spans.flatMap(({ subject, message }) =>
      message?.payload ? { subject, bytes: Buffer.from(message.payload, 'base64') } : [],
    );
    // A delivery has the payload of its publish.
    const distinct = [...Map.groupBy(payloads, ({ bytes }) => bytes.toString('base64')).values()].flatMap((all) =>
      all.slice(0, 1),
    );
    const left = trace.spans.filter(({ call }) => call !== null).length - listed.size;
    // The id of the first message is the value of one of its headers.
    const isIdHidden = trace.id !== null && !spans.some(({ message }) => message?.headers.includes(trace.id ?? ''));
    carried.saved.push({ ...trace, spans, id: isIdHidden ? null : trace.id });
    carried.traces.push({ title, payloads: distinct.map(({ subject, bytes }) => `${subject} ${startOf(bytes)}`) });
    carried.secrets.push(
      ...distinct.flatMap(({ bytes }) => secretsIn(bytes, known).map(({ what }) => `the trace of ${title}: ${what}`)),
    );
    if (left > 0) carried.notes.push(`The trace of ${title} lacks the messages of ${formatCountOf(left, 'span')}.`);
  }
  return carried;
}

async function messageOf(host: Host, { call }: Span): Promise<Span['message']> {
  // The log can have dropped the call since.
  const [frame] = (await host.call('calls.detail', { id: call ?? 0 }).catch(() => null))?.frames ?? [];
  return frame && { headers: frame.headers, payload: frame.payload };
}

function masked({ headers, payload }: NonNullable<Span['message']>, mask: Mask | null): NonNullable<Span['message']> {
  if (mask === null) return { headers, payload };
  const bytes = payload === null ? null : mask.payload(Buffer.from(payload, 'base64'));
  return {
    headers: headers.replaceAll(
      /^([^:\r\n]+):[ \t]*([^\r\n]*)/gm,
      (_, name: string, value: string) => `${name}: ${mask.header(name, value)}`,
    ),
    payload: bytes && Buffer.from(bytes).toString('base64'),
  };
}

function startOf(bytes: Buffer): string {
  const text = bytes.toString().replaceAll(/\s+/g, ' ');
  return text.length <= LISTED_CHARS
    ? text
    : `${text.slice(0, LISTED_CHARS).toWellFormed()}… (${formatCountOf(bytes.length, 'byte')})`;
}
