import { apiSubjects } from '#basics/nats/api-subjects.ts';
import { ackSubjects, flowControlSubjects } from '#basics/nats/reply-subjects.ts';
import { BRIEF_MS, Turns } from '#basics/node/wait/turns.ts';
import { PatternIndex } from '#basics/subject/pattern-index.ts';
import { hasWildcard, isSubset } from '#basics/subject/subject.ts';
import { shapeOf } from '../../program/model/ledger.ts';
import { missingUntil, type CallLog } from '../call-log.ts';
import type { UsedSubjects } from '../model/used-subjects.ts';
import { kindOf } from '../operations.ts';
import { readApiSubject } from '../read/subjects.ts';
import type { CallRecord } from '../record.ts';
import { visitInTurns } from './in-turns.ts';

/** A token that will be another in the next run: a number, a hash, a UUID or a NUID. */
const ID = /^(?:\d+|.*\d{3}.*|(?=.*\d)[\da-f-]{8,}|(?=.*[A-Z])[A-Za-z\d]{20,}(?:_\d+)?|(?=.*\d).{16,})$/;

/** Works out the least permissions for the calls of a program. */
export async function usedSubjectsOf(log: CallLog, program: string): Promise<UsedSubjects> {
  const [publish, subscribe] = [new Patterns(), new Patterns()];
  const used = { responses: 0, calls: 0, isWhole: true };
  await visitInTurns(log.calls, (call) => {
    const { client, operation, subject, consumer, stream } = call;
    if (client.label !== program && client.program !== program) return;
    const memory = log.programOf(client);
    const lacksSome = memory !== undefined && memory.setUp.droppedUntil + missingUntil(memory) > 0;
    if (lacksSome || client.unreadable !== null) used.isWhole = false;
    used.calls++;
    const name = consumer?.config?.isDurable === false ? '*' : consumer?.name;
    // The first put of an object purges nothing, but the next run replaces it.
    if (operation === 'put object' && stream !== null) publish.keep([apiSubjects.purgeStream(stream)]);
    if (operation === 'reply' && call.count === 0) publish.keep(['_INBOX.>']);
    else if (operation === 'reply') used.responses = Math.max(used.responses, call.count);
    else if (operation === 'subscribe') subscribe.add(subject, subscribedOf(call));
    else if (operation === 'handle' || operation === 'ack')
      publish.keep(stream && name ? ackSubjects(stream, name) : []);
    else if (operation === 'flow control') publish.keep(flowControlSubjects(streamOfFlowControl(subject)));
    else if (operation === 'pull' && subject.startsWith('$JS.ACK.')) return;
    else if (isSent(call)) publish.add(subject, fixedPartOf(call, name));
  });
  return { ...used, publish: await publish.list(), subscribe: await subscribe.list() };
}

function isSent({ operation, outcome, subject }: CallRecord): boolean {
  if (kindOf(operation) === 'connection') return outcome === 'denied' && subject !== '';
  return !operation.startsWith('receive');
}

/** An inbox is its prefix, followed by whatever the client makes up. */
function subscribedOf({ subject, isFolded }: CallRecord): string | null {
  const tokens = subject.split('.');
  const random = subject.startsWith('_INBOX.') ? 1 : tokens.findIndex((token) => ID.test(token));
  return isFolded && random > 0 && !subject.startsWith('$SRV.') ? `${tokens.slice(0, random).join('.')}.>` : null;
}

/** The pattern for a subject whose structure the server fixes; `null` for a subject of the user. */
function fixedPartOf({ subject }: CallRecord, consumer: string | undefined): string | null {
  const object = /^(.*\$O\.[^.]+\.[CM])\./.exec(subject)?.[1];
  const request = readApiSubject(subject);
  const pattern = object === undefined ? subject : `${object}.>`;
  if (request === null) return object === undefined ? null : pattern;
  if (request.consumer === null) return object === undefined && request.rest !== null ? null : pattern;
  const named = pattern.replace(`.${request.stream}.${request.consumer}`, () => `.${request.stream}.${consumer}`);
  const filter = object === undefined && request.rest !== null ? request.rest.length : 0;
  return named.slice(0, named.length - filter) + withoutIds(named.slice(named.length - filter));
}

/** `$JS.FC.STREAM.CONSUMER.ID`, or with a domain and an account before the stream. */
function streamOfFlowControl(subject: string): string {
  return subject.split('.').at(-3) ?? '*';
}

function withoutIds(subject: string): string {
  return subject.replaceAll(/[^.]+/g, (token) => (ID.test(token) ? '*' : token));
}

/** Subjects, joined into patterns. A token with a digit stays as it is, like `v2`, unless it varies or is an id. */
class Patterns {
  readonly #fixed = new Set<string>();
  readonly #byShape = new Map<string, string[]>();

  keep(patterns: readonly string[]): void {
    for (const pattern of patterns) this.#fixed.add(pattern);
  }

  add(subject: string, fixed: string | null): void {
    if (fixed !== null) return this.keep([fixed]);
    // The name of a bucket or stream is never an id.
    const start = /^.*\$KV\.[^.]+\.|^.*\.DIRECT\.GET\.[^.]+\./.exec(subject)?.[0] ?? '';
    const rest = subject.slice(start.length);
    const shape = start + shapeOf(rest);
    const tokens = (start + withoutIds(rest)).split('.');
    const before = this.#byShape.get(shape) ?? tokens;
    this.#byShape.set(
      shape,
      tokens.map((token, at) => (token === before[at] ? token : '*')),
    );
  }

  /** The patterns, without those that another includes. */
  async list(): Promise<string[]> {
    const turns = new Turns(BRIEF_MS);
    const all = new Set(this.#fixed);
    const wide = new PatternIndex<string>();
    for (const tokens of this.#byShape.values()) {
      all.add(tokens.join('.'));
      if (turns.isDue) await turns.give();
    }
    for (const pattern of all) {
      if (hasWildcard(pattern)) wide.add(pattern, pattern);
      if (turns.isDue) await turns.give();
    }
    const needed: string[] = [];
    for (const pattern of all) {
      const includes = (other: string) => other !== pattern && isSubset(pattern, other);
      if (!wide.colliding(pattern).values().some(includes)) needed.push(pattern);
      if (turns.isDue) await turns.give();
    }
    return needed.sort();
  }
}
