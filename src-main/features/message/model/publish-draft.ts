import { z } from 'zod';
import { checkSubject, describeSubjectProblem, hasWildcard } from '#basics/subject/subject.ts';
import { formatCount } from '#basics/text/count.ts';
import { utf8Length } from '#basics/text/text-size.ts';
import { parseTemplate } from './message-template.ts';
import { isSchedule } from './schedule.ts';
import { headerBlockBytes, ttlSeconds } from './server-headers.ts';
import { ttlHeader } from './ttl.ts';

const sequence = z.number().int().min(0).nullable();

/**
 * A message as the user has entered it for publishing. Subject, headers, message id and body can have template fields
 * such as `{{n}}` (message-template.ts).
 */
export const PublishDraft = z.object({
  /** Spaces around the subject are removed, because a pasted subject often has them. */
  subject: z.string().max(4_096).trim(),
  headers: z.array(z.tuple([z.string().max(1_024), z.string().max(100_000)])).max(200),
  body: z.string(),
  /** With `base64`, the body is binary data in base64, and template fields in it are not filled in. */
  encoding: z.enum(['text', 'base64']),
  /**
   * `jetstream` waits for the ack of a stream, `core` waits for no response, and `request` waits for the reply of a
   * service.
   */
  how: z.enum(['jetstream', 'core', 'request']),
  timeoutMs: z.number().int().min(10).max(120_000),
  /** The reply subject. Used only if `how` is `core`. */
  reply: z.string().max(4_096),
  options: z.object({
    messageId: z.string().max(1_024),
    expectedStream: z.string().max(255),
    expectedLastSequence: sequence,
    expectedLastSubjectSequence: sequence,
    /** The subject to which the expected last sequence refers; if empty, the message's own subject. Since 2.11. */
    expectedLastSubject: z.string().max(4_096),
    expectedLastMessageId: z.string().max(1_024),
    /** The value of `Nats-TTL`: `never`, a number of seconds, or a duration. */
    ttl: z.string().max(64),
    /** `@at TIME`, `@every DURATION` or six cron fields. */
    schedule: z.string().max(256),
    scheduleTarget: z.string().max(4_096),
    scheduleTtl: z.string().max(64),
    rollup: z.enum(['', 'sub', 'all']),
    /** The amount to add to a counter in a counter stream, such as `+1` or `-5`. */
    increment: z.string().max(64),
  }),
});
export type PublishDraft = z.infer<typeof PublishDraft>;
export type PublishOptions = PublishDraft['options'];

export interface PublishProblem {
  /** The form field that has the problem: `subject`, `body`, `headers.2`, `options.ttl` … */
  field: string;
  severity: 'error' | 'advice';
  text: string;
}

/** What `checkPublish` needs to know about the server: its `max_payload`, and its version, such as `[2, 15]`. */
export const PublishCheckContext = z.object({
  /** The maximum size of one message in bytes, including its headers; `null` if unknown. */
  maxPayload: z.number().nullable(),
  version: z.tuple([z.number(), z.number()]).readonly().nullable(),
});
export type PublishCheckContext = z.infer<typeof PublishCheckContext>;

const SAMPLE = { index: 0, now: 0, random: () => 0 };
/**
 * The characters allowed in a header name: visible ASCII without the colon. Every client and server keeps these
 * unchanged; RFC 9110 is stricter.
 */
export const HEADER_NAME = /^[!-9;-~]+$/;
const LINE_END = /[\r\n]/;
/** Editors on Windows write this character at the beginning of a file. */
export const BYTE_ORDER_MARK = '\uFEFF';

/**
 * Checks a draft. Returns errors if the server or the client would refuse the message, and advice for probable
 * mistakes.
 */
export function checkPublish(draft: PublishDraft, context: PublishCheckContext): PublishProblem[] {
  return [
    ...templatesOf(draft),
    ...checkLiteral('subject', draft.subject.trim(), 'You can publish to only one subject'),
    ...reservedSubject(parseTemplate(draft.subject.trim()).render(SAMPLE)),
    ...(draft.reply === '' ? [] : checkLiteral('reply', draft.reply, 'Answers can go to only one subject')),
    ...draft.headers.flatMap(([name, value], i) => checkHeader(`headers.${i}`, name, value)),
    ...checkBody(draft, context),
    ...(draft.how === 'jetstream' ? checkOptions(draft.options, context) : []),
  ];
}

/**
 * Returns a warning if the draft is a schedule and was published several times on the same subject; otherwise `null`. A
 * stream keeps only one schedule per subject, so only the last schedule fires, although all were acked.
 */
export function whyFewerCome(draft: PublishDraft, acked: number): string | null {
  const { subject, how } = draft;
  const isSchedule = headersOf(draft).some(([name, value]) => name === 'Nats-Schedule' && value !== '');
  if (how !== 'jetstream' || !isSchedule || acked < 2 || !parseTemplate(subject).isFixed) return null;
  return `Only the last message comes: on ${subject}, each schedule replaces the one before.`;
}

/** Converts the publish options to the headers that the server acts on (ADR-4, -43, -49, -50, -51). */
export function optionHeaders(options: PublishOptions): [string, string][] {
  const all: [string, string | number | null][] = [
    ['Nats-Msg-Id', options.messageId],
    ['Nats-Expected-Stream', options.expectedStream],
    ['Nats-Expected-Last-Sequence', options.expectedLastSequence],
    ['Nats-Expected-Last-Subject-Sequence', options.expectedLastSubjectSequence],
    ['Nats-Expected-Last-Subject-Sequence-Subject', options.expectedLastSubject],
    ['Nats-Expected-Last-Msg-Id', options.expectedLastMessageId],
    ['Nats-TTL', ttlHeader(options.ttl)],
    ['Nats-Schedule', options.schedule],
    ['Nats-Schedule-Target', options.scheduleTarget],
    ['Nats-Schedule-TTL', ttlHeader(options.scheduleTtl)],
    ['Nats-Rollup', options.rollup],
    ['Nats-Incr', options.increment],
  ];
  return all.flatMap(([name, value]): [string, string][] =>
    value === null || value === '' ? [] : [[name, String(value)]],
  );
}

function templatesOf(draft: PublishDraft): PublishProblem[] {
  const texts: [string, string][] = [
    ['subject', draft.subject],
    ...draft.headers.map(([, value], i): [string, string] => [`headers.${i}`, value]),
    ['options.messageId', draft.options.messageId],
    ...(draft.encoding === 'text' ? [['body', draft.body] as [string, string]] : []),
  ];
  return texts.flatMap(([field, text]) =>
    parseTemplate(text).problems.map((problem): PublishProblem => ({ field, severity: 'advice', text: problem.text })),
  );
}

function checkLiteral(field: string, text: string, what: string): PublishProblem[] {
  const subject = parseTemplate(text).render(SAMPLE);
  const [problem] = checkSubject(subject);
  if (problem !== undefined) return [{ field, severity: 'error', text: describeSubjectProblem(problem) }];
  if (hasWildcard(subject)) return [{ field, severity: 'error', text: `${what}. Replace the wildcard with a token.` }];
  return [];
}

function reservedSubject(subject: string): PublishProblem[] {
  const advice = (text: string): PublishProblem[] => [{ field: 'subject', severity: 'advice', text }];
  if (subject.startsWith('$JS.API.')) return advice('This is a request to the server’s JetStream API.');
  if (subject.startsWith('$SYS.'))
    return advice('Only the system account can publish here. Your message will not arrive.');
  if (subject.startsWith('$KV.') || subject.startsWith('$O.')) {
    return advice('This subject belongs to a bucket. Use the KV or object screens, or you may damage the bucket.');
  }
  return [];
}

function checkHeader(field: string, name: string, value: string): PublishProblem[] {
  const error = (text: string): PublishProblem[] => [{ field, severity: 'error', text }];
  if (name === '') return error('Enter a name for the header.');
  if (!HEADER_NAME.test(name))
    return error(`${name}: a header name can contain letters, digits and signs, but no spaces and no colon.`);
  if (LINE_END.test(value)) return error(`${name}: a header value must be on one line.`);
  return [];
}

function checkBody(draft: PublishDraft, { maxPayload }: PublishCheckContext): PublishProblem[] {
  const { body, encoding, headers } = draft;
  const error = (text: string): PublishProblem[] => [{ field: 'body', severity: 'error', text }];
  const tooLarge = (size: number): PublishProblem[] => {
    const all = size + headerBlockBytes(headersOf(draft));
    return maxPayload === null || all <= maxPayload ? [] : error(describeTooLarge(all, maxPayload));
  };
  if (encoding === 'base64') {
    const plain = body.replaceAll(/\s/g, '');
    if (!/^[A-Za-z0-9+/]*={0,2}$/.test(plain) || plain.length % 4 !== 0) return error('The body is not valid base64.');
    return tooLarge(base64Bytes(plain));
  }
  const { isFixed, render } = parseTemplate(body);
  const sample = render(SAMPLE);
  const refused = tooLarge(utf8Length(sample));
  if (refused.length > 0) return refused;
  const type = headers.find(([name]) => name.toLowerCase() === 'content-type')?.[1] ?? '';
  const looksLikeJson = type.includes('json') || /^\s*[{[]/.test(sample);
  if (!looksLikeJson || sample === '' || isJson(sample)) return [];
  const text = sample.startsWith(BYTE_ORDER_MARK)
    ? 'The body begins with a byte order mark, so most programs cannot read it as JSON. Delete its first character.'
    : isFixed
      ? 'The body is not valid JSON.'
      : 'After Jetlab fills in the fields, the body is not valid JSON.';
  return [{ field: 'body', severity: 'advice', text }];
}

export function describeTooLarge(bytes: number, maxPayload: number): string {
  return `The message has ${formatCount(bytes)} bytes. The server accepts at most ${formatCount(maxPayload)} (max_payload).`;
}

function headersOf({ headers, how, options }: PublishDraft): [string, string][] {
  const all = [...headers, ...(how === 'jetstream' ? optionHeaders(options) : [])];
  return all.map(([name, value]) => [name, parseTemplate(value).render(SAMPLE)]);
}

/** Returns the first message that a draft would publish, as input for a diagnosis. */
export function firstMessageOf(draft: PublishDraft): { subject: string; size: number; headers: [string, string][] } {
  const { subject, body, encoding } = draft;
  const size = encoding === 'base64' ? base64Bytes(body) : utf8Length(parseTemplate(body).render(SAMPLE));
  return { subject: parseTemplate(subject).render(SAMPLE), size, headers: headersOf(draft) };
}

function base64Bytes(text: string): number {
  const plain = text.replaceAll(/\s/g, '');
  return (plain.length * 3) / 4 - (/=*$/.exec(plain)?.[0].length ?? 0);
}

function checkOptions(options: PublishOptions, { version }: PublishCheckContext): PublishProblem[] {
  const problems: PublishProblem[] = [];
  const addProblem = (field: keyof PublishOptions, text: string): void =>
    void problems.push({ field: `options.${field}`, severity: 'error', text });
  const since = (field: keyof PublishOptions, minor: number, what: string): void => {
    if (options[field] === '' || version === null || version[0] > 2 || version[1] >= minor) return;
    addProblem(field, `${what} needs nats-server 2.${minor}. This server has ${version.join('.')}.`);
  };
  since('ttl', 11, 'A time to live');
  since('schedule', 12, 'A schedule');
  since('increment', 12, 'A counter');
  since('expectedLastSubject', 11, 'The subject of the expected sequence');
  for (const field of ['messageId', 'expectedLastMessageId', 'expectedStream'] as const) {
    if (LINE_END.test(options[field])) addProblem(field, 'Write it on one line.');
  }
  if (options.ttl !== '' && !isTtl(options.ttl)) addProblem('ttl', TTL_LABELS);
  if (options.scheduleTtl !== '' && !isTtl(options.scheduleTtl)) addProblem('scheduleTtl', TTL_LABELS);
  if (options.increment !== '' && !/^[+-]?\d+$/.test(options.increment)) addProblem('increment', 'Write +1 or -5.');
  if (options.expectedLastMessageId !== '' && (version === null || version[1] >= 14)) {
    problems.push({ field: 'options.expectedLastMessageId', severity: 'advice', text: FATAL_ID });
  }
  if (options.expectedLastSubject !== '' && options.expectedLastSubjectSequence === null) {
    addProblem('expectedLastSubject', 'Enter an expected last subject sequence too.');
  }
  if (options.schedule !== '') {
    if (!isSchedule(options.schedule))
      addProblem('schedule', 'Write @at 2026-12-24T18:00:00Z, @every 30s, or six cron fields.');
    if (options.scheduleTarget === '')
      addProblem('scheduleTarget', 'A schedule needs a target. Enter a subject of the same stream.');
    else
      problems.push(
        ...checkLiteral('options.scheduleTarget', options.scheduleTarget, 'A schedule can have only one target'),
      );
  } else if (options.scheduleTarget !== '') addProblem('scheduleTarget', 'A target works only with a schedule.');
  return problems;
}

const FATAL_ID =
  'If the id is wrong, nats-server 2.14 and later end a stream with several replicas for good. Expect the last sequence instead.';
const TTL_LABELS = 'Write never, whole seconds, or a duration such as 90s or 2h. The minimum is one second.';

function isTtl(typed: string): boolean {
  return ttlSeconds(ttlHeader(typed)) !== null;
}

function isJson(text: string): boolean {
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
}
