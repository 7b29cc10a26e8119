import type { Frame } from '#broker/cluster/link/index.ts';
import type { CallLog } from '../call-log.ts';
import { remember } from '../open-calls.ts';
import { kindOf, type Operation } from '../operations.ts';
import type { CallRecord, Client } from '../record.ts';
import { bucketReadOf, bucketWriteOf, isDeleteMarker } from './bucket-calls.ts';
import { Steps } from './steps.ts';
import { ownSubjectOf, type ApiRequest } from './subjects.ts';
import { apiErrorIn, consumerIn, fieldIn, headerIn, pubAckIn, statusIn, storedIn, type Refusal } from './wire.ts';

/** The two error codes for "wrong last sequence", and that for "no message found" (server/errors.json). */
const [CONFLICTS, NO_MESSAGE] = [new Set([10071, 10164]), 10037];
const DESCRIBES_CONSUMER = new Set<Operation>(['consumer info', 'create consumer', 'update consumer']);
const FOR_STREAM = /\nNats-(?:Msg-Id:|Expected-|Batch-Id:)/;
/** A request can have further answers, such as `$SRV.PING`. So many answered requests wait for them. */
const MAX_ANSWERED = 200;
/** A permissions violation names only the subject. It is looked for among so many of the latest publishes. */
const MAX_RECENT = 4_096;
/** How much later than a consumer's creation a request for it must be, so that the consumer existed before. */
const CLOCKS_DIFFER_MS = 50;

/** The publishes and requests of one connection, with their answers. */
export class Requests {
  /** Called with each consumer that an answer of the API describes, and with the subject that it pushes to. */
  onConsumer: (call: CallRecord, deliversTo: string | null) => void = () => undefined;
  lastStream = '';
  readonly #log: CallLog;
  readonly #client: Client;
  readonly #steps: Steps;
  readonly #answered = new Map<string, CallRecord>();
  /** The latest requests that this connection has got. Other programs can have got them too. */
  readonly #received = new Map<string, CallRecord>();
  /** The latest requests that the program has replied to, by reply subject. */
  readonly #replied = new Map<string, CallRecord>();
  #recent: CallRecord[] = [];
  /** The place in `#recent` after the publish that was denied last. Violations come in the order of the publishes. */
  #deniedUntil = 0;

  constructor(log: CallLog, client: Client) {
    this.#log = log;
    this.#client = client;
    this.#steps = new Steps(log);
  }

  /**
   * Records a publish or a request that is not for the JetStream API.
   *
   * @param reply the reply subject, if the connection listens on it
   */
  publish(frame: Frame, subject: string, reply: string | null): CallRecord {
    const { headers } = frame;
    const write = subject.startsWith('$') ? bucketWriteOf(ownSubjectOf(subject) ?? '', frame) : null;
    // The reply subject of a fast batch ends with its operation (ADR-50): 1 appends and gets no answer, 4 is a ping.
    const fast = reply?.endsWith('.$FI') ? reply.at(-5) : undefined;
    const waits = reply !== null && fast !== '1';
    const isForStream = fast !== undefined || FOR_STREAM.test(headers);
    const call = this.#begin(
      write ?? (waits && !isForStream ? 'request' : 'publish'),
      subject,
      frame,
      waits ? reply : null,
    );
    if (fast === '4') call.note({ batch: 'ping' }).isFolded = true;
    else if (fast === '2' || fast === '3' || headers.includes('\nNats-Batch-Commit:')) call.note({ batch: 'commit' });
    if (write !== null) this.#steps.begun(call);
    return call;
  }

  /** Records a request to the JetStream API. */
  ask(frame: Frame, subject: string, request: ApiRequest): CallRecord {
    const read = bucketReadOf(request, frame);
    const isUpdate = request.operation === 'create consumer' && fieldIn(frame, 'action') === 'update';
    const call = this.#begin(
      read?.operation ?? (isUpdate ? 'update consumer' : request.operation),
      subject,
      frame,
      frame.reply,
    );
    const { stream, consumer } = request;
    call.stream = stream;
    if (stream !== null && consumer !== null) call.consumer = this.#log.open.consumer(stream, consumer);
    if (read !== null) call.note({ name: read.name });
    // A put or a delete of an object purges the chunks that it replaces.
    if (request.operation === 'purge stream') call.isFolded = /^\$O\.[^.]+\.C\./.test(fieldIn(frame, 'filter') ?? '');
    this.#steps.begun(call);
    return call;
  }

  /** Lets a call that has its result take a further answer, such as the confirmation of an ack. */
  expectMore(reply: string, call: CallRecord): void {
    remember(this.#answered, reply, call, MAX_ANSWERED);
  }

  /** The call of this program that waits for an answer on a subject. */
  waitingOn(subject: string): CallRecord | undefined {
    const call = this.#log.open.asked.get(subject);
    // Another program that subscribes to all subjects sees the answer too.
    const isOwn =
      call?.client === this.#client || (call?.client.closedAt && call.client.program === this.#client.program);
    return isOwn ? call : undefined;
  }

  /** Records the answer to a call. Returns whether it is the call's result. */
  answer(call: CallRecord, frame: Frame, reply: string): boolean {
    const status = statusIn(frame);
    const isApi = call.subject.startsWith('$JS.') && ownSubjectOf(call.subject) === null;
    const ack = isApi || status !== null || call.rare?.hasFalseAck ? null : pubAckIn(frame);
    // A flow ack can come before the ack of a batch, on the same subject.
    if (ack === null && status === null && call.rare?.batch === 'commit') {
      this.#log.add(call, frame);
      return false;
    }
    this.#log.open.asked.delete(reply);
    this.#log.end(call, 'answered', frame).count = 1;
    if (ack === null) this.expectMore(reply, call);

    if (status?.code === 503) call.note({ code: 503 }).outcome = 'no-responders';
    else if (isApi) this.#apiAnswer(call, frame, status);
    else if (ack === null) serviceAnswer(call, frame);
    else {
      if (call.operation === 'request') call.operation = 'publish';
      // All acks of a stream share one string.
      call.stream = ack.stream === this.lastStream ? this.lastStream : (this.lastStream = ack.stream);
      if (ack.error !== null) call.note(ack.error).outcome = CONFLICTS.has(ack.error.code) ? 'conflict' : 'refused';
      else {
        call.outcome = ack.isDuplicate ? 'duplicate' : 'stored';
        call.sequence = ack.seq;
      }
    }
    if (call.subject.startsWith('$')) this.#steps.answered(call);
    return true;
  }

  /** Records a further answer to a call. Returns whether there is such a call. */
  answerAgain(frame: Frame, subject: string): boolean {
    const call = this.#answered.get(subject);
    if (call === undefined) return false;
    this.#log.add(call, frame);
    if (call.outcome === 'answered' && statusIn(frame) === null) call.count++;
    return true;
  }

  /** The oldest of the latest calls on this subject that has no answer. */
  deny(subject: string): CallRecord | undefined {
    for (let at = this.#deniedUntil; at < this.#recent.length; at++) {
      const call = this.#recent[at];
      if (call?.subject !== subject || call.endedAt !== null || call.rare?.trip !== undefined) continue;
      this.#deniedUntil = at + 1;
      return call;
    }
    return undefined;
  }

  /** Notes a message with a reply subject. */
  received(reply: string, call: CallRecord): void {
    const { received } = this.#log.open;
    const other = received.get(reply);
    // Only a request that several programs get is kept for each of them.
    if (other === undefined || other.client === this.#client) remember(received, reply, call);
    else remember(this.#received, reply, call, MAX_RECENT);
  }

  /** Whether a program publishes on this subject to reply to a request. It can reply more than once. */
  isReply(subject: string, reply: string | null): boolean {
    const { received } = this.#log.open;
    const isAsked = (requests: Map<string, CallRecord>) => requests.size > 0 && requests.has(subject);
    if (isAsked(received) || isAsked(this.#received) || isAsked(this.#replied)) return true;
    return reply === null && subject.startsWith('_INBOX.');
  }

  /** Records a program's reply. */
  reply(frame: Frame, subject: string): CallRecord {
    const { asked, received } = this.#log.open;
    const open = this.#received.has(subject) ? this.#received : received;
    const [first, replied] = [open.get(subject), this.#replied.get(subject)];
    const request = first?.client === this.#client ? first : (replied ?? first);
    // The reply to an auth callout has credentials too, whatever its inbox is called.
    const call = this.#begin('reply', subject, request?.subject.startsWith('$SYS.') ? null : frame, null);
    const asker = asked.get(subject);
    if (asker !== undefined) {
      asker.peer ??= this.#client;
      call.peer = asker.client;
      if (pubAckIn(frame) !== null) asker.note({ hasFalseAck: true });
    }
    if (request !== undefined) {
      call.note({ name: request.subject }).isFolded = request.isFolded;
      call.count = ++request.count;
    }
    if (request !== undefined && request === first && open.delete(subject)) {
      // Another subject than an inbox can also be one on which the program publishes by itself.
      if (subject.includes('_INBOX') || asker !== undefined) remember(this.#replied, subject, request, MAX_ANSWERED);
      request.outcome = 'replied';
      request.endedAt = call.at;
      this.#log.touch(request);
    }
    if (frame.headers.includes('\nNats-Service-Error')) serviceAnswer(call, frame);
    return call;
  }

  #begin(operation: Operation, subject: string, frame: Frame | null, reply: string | null): CallRecord {
    const call = this.#log.begin(this.#client, operation, subject, reply === null ? 'sent' : 'waiting', frame);
    if (reply !== null) remember(this.#log.open.asked, reply, call);
    if (this.#recent.push(call) > MAX_RECENT) {
      this.#recent = this.#recent.slice(MAX_RECENT / 2);
      this.#deniedUntil = Math.max(0, this.#deniedUntil - MAX_RECENT / 2);
    }
    return call;
  }

  #apiAnswer(call: CallRecord, frame: Frame, status: Refusal | null): void {
    const { operation, subject } = call;
    const isDirect = subject.includes('.DIRECT.GET.');
    const error = isDirect ? (status !== null && status.code >= 400 ? status : null) : apiErrorIn(frame);
    if (error !== null) {
      call.note(error).outcome =
        error.code === NO_MESSAGE || (isDirect && error.code === 404) ? 'not-found' : 'refused';
    } else if (isDirect || subject.includes('.MSG.GET.')) {
      const stored = storedIn(frame, isDirect);
      call.sequence = stored.sequence;
      if (isDeleteMarker(operation, stored)) call.note({ text: 'deleted' }).outcome = 'not-found';
    } else if (DESCRIBES_CONSUMER.has(operation) || kindOf(operation) !== 'api') {
      const info = consumerIn(frame);
      if (info === null) return;
      call.consumer = this.#log.open.consumer(info.stream, info.name);
      call.consumer.config = info.config;
      if (operation === 'create consumer' && info.config.createdAt < call.at - CLOCKS_DIFFER_MS)
        call.note({ existed: true });
      this.onConsumer(call, info.deliversTo);
    }
  }
}

function serviceAnswer(call: CallRecord, { headers }: Frame): void {
  const [text, code] = [headerIn(headers, 'Nats-Service-Error'), headerIn(headers, 'Nats-Service-Error-Code')];
  if (text === null && code === null) return;
  call.note({ text: text ?? '', ...(Number(code) > 0 && { code: Number(code) }) }).outcome = 'service-error';
}
