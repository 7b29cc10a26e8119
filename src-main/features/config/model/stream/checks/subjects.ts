import type { StreamConfig } from '#basics/nats/stream-config/schema.ts';
import { subjectIntersection } from '#basics/subject/subject-intersection.ts';
import {
  checkSubject,
  describeSubjectProblem,
  halfWildcard,
  isSubset,
  subjectsCollide,
} from '#basics/subject/subject.ts';
import type { CompleteStreamConfig } from '../defaults.ts';
import { advised, keep, refused, type StreamCheckContext, type StreamProblem } from './context.ts';

/**
 * The subjects that a stream with acks must not capture, because it would store and ack API replies or system events
 * (`server/stream.go`, checkStreamCfg). Events of accounts and of JetStream are allowed.
 */
const SERVERS_OWN = [
  { subject: '$JS.>', except: '$JS.EVENT.>' },
  { subject: '$JSC.>', except: null },
  { subject: '$NRG.>', except: null },
  { subject: '$SYS.>', except: '$SYS.ACCOUNT.>' },
];

/** Other subjects that the server and its clients use. The server does not refuse a stream that captures them. */
const RESERVED = [
  { subject: '$KV.>', use: 'key-value buckets' },
  { subject: '$O.>', use: 'object stores' },
  { subject: '$MQTT.>', use: 'MQTT' },
  { subject: '$SRV.>', use: 'services' },
  { subject: '_INBOX.>', use: 'replies' },
  { subject: '_R_.>', use: 'replies across accounts' },
];
const API_AUDITS = '$JS.EVENT.ADVISORY.API';
/** The number of subjects that the server lists per page of a STREAM.INFO response. */
const SUBJECT_PAGE = 100_000;

/**
 * Checks a stream's subjects for invalid syntax, reserved subjects, and overlaps with each other and with other
 * streams.
 */
export function checkSubjects(
  written: StreamConfig,
  config: CompleteStreamConfig,
  context: StreamCheckContext,
): StreamProblem[] {
  const given = written.subjects ?? [];
  const problems: StreamProblem[] = given.flatMap((subject) => checkOne(subject, config));
  problems.push(...checkEachOther(given));
  if (problems.some((problem) => problem.severity === 'error')) return problems;
  problems.push(...checkOthers(config, context));
  if (context.holds !== undefined && context.holds.subjects > SUBJECT_PAGE && config.max_age === 0) {
    const text = `The stream has ${context.holds.subjects.toLocaleString('en')} subjects. The server lists them in pages of 100,000, which is slow.`;
    problems.push(
      advised('subjects', 'many-subjects', text, [
        { label: 'Delete after 7 days', patch: { max_age: 604_800e9 } },
        keep('Keep all subjects'),
      ]),
    );
  }
  return problems;
}

/** Returns advice for a stream without subjects and origins, which uses its name as its subject. */
export function checkNoSubjects(config: StreamConfig): StreamProblem[] {
  const isCopy = config.mirror != null || (config.sources?.length ?? 0) > 0;
  if ((config.subjects?.length ?? 0) > 0 || isCopy || config.name === '') return [];
  const below = `${config.name.toLowerCase()}.>`;
  const text = `Without subjects the stream stores messages on its own name, ${config.name}.`;
  const takes = checkSubject(below).length === 0 ? below : 'orders.>';
  return [
    advised('subjects', 'no-subjects', text, [
      { label: `Use ${takes}`, patch: { subjects: [takes] } },
      { label: `Use ${config.name}`, patch: { subjects: [config.name] } },
    ]),
  ];
}

function checkOne(subject: string, config: CompleteStreamConfig): StreamProblem[] {
  const [fault] = checkSubject(subject).filter((problem) => problem.rule !== 'nul');
  if (fault !== undefined) return [error(`${quoted(subject)}: ${describeSubjectProblem(fault)}`)];
  const ownRoot = /^[A-Za-z0-9_-]+$/.test(config.name) ? `${config.name.toLowerCase()}.>` : 'orders.>';
  const narrow = { label: `Use ${ownRoot}`, patch: { subjects: [ownRoot] } };
  if (subject === '>' && !(config.no_ack && config.num_replicas === 1)) {
    const text =
      '> includes the subjects that the server uses itself. The server allows this only without acks and with one replica.';
    return [
      refused('subjects', 10052, text, [narrow, { label: 'No acks, R1', patch: { no_ack: true, num_replicas: 1 } }]),
    ];
  }
  if (subject === '>') {
    const text = '> stores every message of the account, also the requests to the JetStream API.';
    return [advised('subjects', 'every-subject', text, [narrow, keep('Store everything')])];
  }
  const own = SERVERS_OWN.find(
    (part) => subjectsCollide(subject, part.subject) && !(part.except !== null && isSubset(subject, part.except)),
  );
  if (own !== undefined && !config.no_ack) {
    const text = `${subject} overlaps with ${own.subject}, which the server uses itself. The server allows this only without acks.`;
    return [
      refused('subjects', 10052, text, [without(subject, config), { label: 'No acks', patch: { no_ack: true } }]),
    ];
  }
  return adviceOn(subject, config);
}

function adviceOn(subject: string, config: CompleteStreamConfig): StreamProblem[] {
  const keeps = keep(`Keep ${subject}`);
  if (subject.includes('\0')) {
    const text = `${quoted(subject)} has a NUL character. Clients refuse it.`;
    return [advised('subjects', 'subject-nul', text, [without(subject, config), keep('Keep it')])];
  }
  const partly = halfWildcard(subject);
  if (partly !== null) {
    const wild = subject.replaceAll(/[^.]*[*][^.]*/g, '*').replaceAll(/[^.]+>$/g, '>');
    const text = `${partly} is not a wildcard, because * and > must be a whole token. The stream would store only this literal subject.`;
    const patch = { subjects: config.subjects.map((item) => (item === subject ? wild : item)) };
    return [advised('subjects', 'literal-star', text, [{ label: `Use ${wild}`, patch }, keeps])];
  }
  if (subjectsCollide(subject, API_AUDITS) && subject.startsWith('$JS')) {
    const text = `${subject} stores an audit message for every request to the JetStream API, even for requests that only read this stream.`;
    const dead = '$JS.EVENT.ADVISORY.CONSUMER.MAX_DELIVERIES.>';
    const patch = { subjects: config.subjects.map((item) => (item === subject ? dead : item)) };
    return [advised('subjects', 'api-audits', text, [{ label: 'Only dead letters', patch }, keeps])];
  }
  const reserved = RESERVED.find((part) => subjectsCollide(subject, part.subject));
  if (reserved === undefined) return [];
  const text = `${subject} overlaps with ${reserved.subject}, which NATS uses for ${reserved.use}.`;
  return [advised('subjects', 'reserved-subject', text, [without(subject, config), keeps])];
}

function checkEachOther(subjects: readonly string[]): StreamProblem[] {
  for (const [at, subject] of subjects.entries()) {
    const other = subjects.slice(0, at).find((earlier) => subjectsCollide(earlier, subject));
    if (other === undefined) continue;
    const drop = (gone: number) => subjects.filter((_, i) => i !== gone);
    const text =
      other === subject
        ? `${subject} is listed twice.`
        : `${other} and ${subject} overlap${meeting(other, subject)}. A message could match both.`;
    return [
      refused('subjects', 10052, text, [
        { label: `Leave out ${subject}`, patch: { subjects: drop(at) } },
        { label: `Leave out ${other}`, patch: { subjects: drop(subjects.indexOf(other)) } },
      ]),
    ];
  }
  return [];
}

function checkOthers(config: CompleteStreamConfig, context: StreamCheckContext): StreamProblem[] {
  return context.existing
    .filter((stream) => stream.name !== config.name)
    .flatMap((stream) => {
      for (const subject of config.subjects) {
        const taken = stream.subjects.find((other) => subjectsCollide(other, subject));
        if (taken === undefined) continue;
        const text = `${subject} overlaps with ${taken} of ${stream.name}${meeting(subject, taken)}.`;
        const rest = config.subjects.filter((candidate) => candidate !== subject);
        const source = { name: stream.name, filter_subject: subjectIntersection(subject, taken) ?? subject };
        const remedies = [
          ...(rest.length > 0 ? [without(subject, config)] : []),
          {
            label: `Copy it from ${stream.name}`,
            patch: { subjects: rest, sources: [...(config.sources ?? []), source] },
          },
        ];
        return [refused('subjects', 10065, text, remedies)];
      }
      return [];
    });
}

/**
 * Returns the suffix " in SUBJECT" for an overlap message, where SUBJECT is the intersection of the two patterns. Empty
 * if the intersection equals one of the patterns.
 */
function meeting(a: string, b: string): string {
  const both = subjectIntersection(a, b);
  return both === null || both === a || both === b ? '' : ` in ${both}`;
}

function without(subject: string, config: CompleteStreamConfig) {
  return {
    label: `Leave out ${subject}`,
    patch: { subjects: config.subjects.filter((candidate) => candidate !== subject) },
  };
}

function quoted(subject: string): string {
  return subject === '' ? 'Empty subject' : JSON.stringify(subject);
}

function error(text: string): StreamProblem {
  return refused('subjects', 10052, text);
}
