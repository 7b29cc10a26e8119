import { commandError } from '#basics/errors/command-errors.ts';
import { subjectMatches } from '#basics/subject/subject.ts';
import { KEPT_BYTES } from '#broker/observe/call/model/call.ts';
import { parseTemplate, type Template } from '#features/message/model/message-template.ts';
import { templateOf } from '../../model/feed-template.ts';
import type { LabView } from './lab-view.ts';

const SEARCHED_CALLS = 200;
const DEFAULT_PAYLOAD = '{"id":"{{uuid}}"}';

/** Makes the messages that Jetlab sends on one subject, which can have wildcards. */
export interface FeedSource {
  /** Where the payload is from, for the report; `null` for the user's own payload and for the default payload. */
  origin: string | null;
  make(index: number): { subject: string; body: Buffer; headers: [string, string][] };
}

/**
 * Returns the source of messages for a subject. It uses the first payload that exists: the user's, a sample of the
 * subject's schema, that of the newest stored message or of a call, or the default.
 */
export async function sourceOf(view: LabView, pattern: string, payload: string | null): Promise<FeedSource> {
  const isKey = pattern.startsWith('$KV.');
  const subjectAt = (index: number) =>
    pattern.replaceAll(/(?<=^|\.)[*>](?=$|\.)/g, `${isKey ? 'jetlab-' : ''}${'abc'.charAt(index % 3)}`);
  const fromText = (text: string, origin: string | null, stored?: { subject: string; headers: [string, string][] }) => {
    const template = payloadOf(text);
    const make = (index: number) => ({
      subject: stored?.subject ?? subjectAt(index),
      body: Buffer.from(template.render({ index, now: Date.now(), random: Math.random })),
      headers: stored?.headers ?? [],
    });
    return { origin, make };
  };
  if (payload !== null) return fromText(payload, null);

  // Start numeric ids at a random number, so that they differ from those of earlier trials. They still fit 32 bits.
  const firstNumber = 100_000_000 + Math.floor(Math.random() * 800_000_000);
  const stored = (await newestOn(view, pattern)) ?? (isKey ? null : await lastSeenOn(view, pattern));
  const sample = isKey && stored ? null : await view.host.call('payload.sample', { subject: subjectAt(0) });
  for (const text of sample === null
    ? []
    : [templateOf(sample, firstNumber) ?? [], sample.replaceAll('{{', '\\{{')].flat()) {
    const source = { at: 'inline', base64: Buffer.from(text).toString('base64') } as const;
    const verdict = await view.host.call('payload.check', { subject: subjectAt(0), source, hasFields: true });
    if (verdict?.problems.length === 0) return fromText(text, `the schema in ${verdict.from}`);
  }

  if (stored === null) return fromText(DEFAULT_PAYLOAD, null);
  const body = Buffer.from(stored.payload, 'base64');
  const headers = stored.headers.filter(([name]) => !/^(?:nats|kv)-/i.test(name));
  // For a KV key, write its current value again without varying it, so that the trial does not change the value.
  const template = isKey ? null : templateOf(body.toString(), firstNumber);
  if (template !== null) return fromText(template, stored.origin, { subject: stored.subject, headers });
  return {
    origin: stored.origin,
    make: (index) => ({ subject: isKey ? subjectAt(index) : stored.subject, body, headers }),
  };
}

async function newestOn({ host, streams }: LabView, pattern: string) {
  const subject = pattern.replaceAll(/[*>]/g, 'a');
  const stream = streams.find(({ subjects }) => subjects.some((own) => subjectMatches(subject, own)))?.name;
  if (stream === undefined) return null;
  const { last_seq: last, messages: count } = (await host.call('stream.get', { name: stream })).state;
  if (count === 0) return null;
  const filter = pattern;
  const page = { stream, seq: last, towards: 'older', filter, limit: 1, withPreview: false } as const;
  const [row] = (await host.call('message.page', { ...page, columns: [] })).rows;
  const [message] = row ? (await host.call('message.read', { stream, seq: row.seq, filter, limit: 1 })).messages : [];
  return message === undefined || message.payload === '' ? null : { ...message, origin: `${stream} #${message.seq}` };
}

/** The newest message on a subject that a program has sent, and that was answered, stored or received. */
async function lastSeenOn({ host }: LabView, subject: string) {
  const { calls = [] } =
    (await host.call('calls.list', { filter: { subject }, limit: SEARCHED_CALLS }).catch(() => null)) ?? {};
  const call = calls.findLast(
    ({ operation, outcome, size }) =>
      /^(?:request|publish)$/.test(operation) &&
      /^(?:answered|stored|received)$/.test(outcome) &&
      size > 0 &&
      size <= KEPT_BYTES,
  );
  const [frame] = call ? (await host.call('calls.detail', { id: call.id })).frames : [];
  if (!call || !frame?.payload) return null;
  // The log has masked the secret headers.
  const headers = [...frame.headers.matchAll(/^([^:\s]+):[ \t]*(?!\*+\r)(\S.*?)\r$/gm)].map(
    ([, name = '', value = '']): [string, string] => [name, value],
  );
  return { subject: call.subject, payload: frame.payload, headers, origin: `a ${call.operation} of ${call.program}` };
}

/** @throws JetlabError `bad-input` */
export function payloadOf(text: string): Template {
  const template = parseTemplate(text);
  if (template.problems.length === 0) return template;
  throw commandError('bad-input', {
    name: 'try --payload',
    issues: template.problems.map((problem) => problem.text),
  });
}
