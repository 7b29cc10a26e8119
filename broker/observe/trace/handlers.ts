import { framesOf } from '../call/call-buffer.ts';
import { kindOf } from '../call/operations.ts';
import { targetOf } from '../call/query/describe-call.ts';
import type { CallRecord, Client } from '../call/record.ts';
import { countBefore } from '../correlation/model/block-index.ts';
import { Causes, type Cause } from '../correlation/model/causes.ts';
import { NO_IDS, readIds, type Ids } from '../correlation/model/ids.ts';
import type { Input, Output } from '../correlation/model/work.ts';
import { MAX_MARKS, shapeOf } from '../program/model/ledger.ts';
import { messageOf } from './message.ts';
import type { Tie } from './model/trace.ts';
import type { Activity, Snapshot } from './snapshot.ts';

/** The inputs that made a program send something. The likeliest is first. */
export interface Handled {
  inputs: CallRecord[];
  tie: Tie;
}

const MAX_ANSWERS = 8;

/** A call as the rules for ties see it. All that needs its frame or a regular expression is worked out when it is asked for. */
class Sent implements Output {
  readonly call: CallRecord;
  readonly at: number;
  #ids: Ids | undefined;
  #kind: string | undefined;
  #content: number | undefined;

  constructor(call: CallRecord, at = call.at) {
    this.call = call;
    this.at = at;
  }

  get program(): string {
    return this.call.client.label;
  }

  get connection(): number {
    return this.call.client.number;
  }

  get kind(): string {
    return (this.#kind ??= kindOfCall(this.call));
  }

  get ids(): Ids {
    return (this.#ids ??= this.readIds());
  }

  get content(): number {
    return (this.#content ??= messageOf(this.call)?.digest ?? -this.call.id);
  }

  protected readIds(): Ids {
    const message = messageOf(this.call);
    return message === null ? NO_IDS : readIds({ ...message, subject: subjectOf(this.call) }, MAX_MARKS);
  }
}

class Taken extends Sent implements Input {
  readonly until: number | null;
  #message: string | undefined;

  constructor(call: CallRecord, until: number | null, at = call.at) {
    super(call, at);
    this.until = until;
  }

  get isDropped(): boolean {
    return this.call.operation === 'handle' && this.call.outcome !== 'acked';
  }

  get isWatched(): boolean {
    return this.call.isDelivery && isOfBucket(this.call);
  }

  get closedAt(): number {
    return this.call.client.closedAt ?? Infinity;
  }

  get message(): string {
    const { id, consumer, sequence } = this.call;
    return (this.#message ??= consumer === null ? String(id) : `${consumer.stream} ${consumer.name} ${sequence}`);
  }
}

/** The answer to a request of the program, with the ids that the program has learnt from it. */
class Answer extends Taken {
  protected override readIds(): Ids {
    const asked = new Set(super.readIds().marks);
    const payload =
      framesOf(this.call)
        .find(({ isFromServer }) => isFromServer)
        ?.payload?.toString('latin1') ?? '';
    const { marks, fields } = readIds({ subject: '', headers: '', payload }, MAX_MARKS);
    const isNew = (_: number, at: number) => (marks[at] ?? 0) > 0 && !asked.has(marks[at] ?? 0);
    return { marks: marks.filter(isNew), fields: fields.filter(isNew) };
  }
}

/** The calls of connections that may be of one process. */
interface Family {
  inputs: Taken[];
  outputs: Sent[];
  causes: Causes<Taken, Sent>;
  answers: Map<CallRecord, Answer>;
  /** Ties outputs to answers in the place of inputs. */
  learnt: Causes<Taken, Sent>;
}

/** Ties what programs send to what they had got, by the same rules as a trial. */
export class Handlers {
  readonly #snapshot: Snapshot;
  readonly #familyOfClient = new Map<Client, Family>();

  constructor(snapshot: Snapshot) {
    this.#snapshot = snapshot;
  }

  /** @param steps through how many answers an id is followed back */
  causeOf(send: CallRecord, steps = MAX_ANSWERS): Handled | null {
    const { outputs, causes, learnt } = this.#familyOf(send.client);
    const output = outputs[countBefore(outputs, send.at)];
    if (output?.call !== send) return null;
    const cause = causes.of(output);
    const own = cause && { inputs: cause.inputs.map(({ call }) => call), tie: tieOf(cause, send) };
    if (steps === 0 || (own !== null && own.tie.certainty !== 'guess')) return own;
    // A handler can ask for an id, such as that of a charge, and send only that one on.
    const answer = learnt.of(output);
    const [request] = answer?.certainty === 'known' ? answer.inputs : [];
    const asked = request && this.causeOf(request.call, steps - 1);
    if (!answer || !asked || asked.tie.certainty === 'guess') return own;
    const isAtWork = asked.inputs.every(({ endedAt }) => endedAt === null || endedAt > send.at);
    return isAtWork ? { inputs: asked.inputs, tie: { ...tieOf(answer, send), certainty: asked.tie.certainty } } : own;
  }

  effectsOf(call: CallRecord): CallRecord[] {
    const { inputs, causes, answers, learnt } = this.#familyOf(call.client);
    const input = inputs[countBefore(inputs, call.at)];
    if (input?.call !== call) return [];
    const found = new Set(causes.effectsOf(input));
    for (const { call: request } of found) {
      const answer = answers.get(request);
      for (const output of answer === undefined ? [] : learnt.effectsOf(answer))
        if (this.causeOf(output.call)?.inputs.includes(call)) found.add(output);
    }
    return [...found].map((output) => output.call).filter((send) => this.causeOf(send)?.inputs.includes(call));
  }

  #familyOf(client: Client): Family {
    const known = this.#familyOfClient.get(client);
    if (known !== undefined) return known;
    const snapshot = this.#snapshot;
    const name = familyNameOf(client);
    const members = [...snapshot.activities].filter(([member]) => familyNameOf(member) === name);
    const merged = (part: keyof Activity) =>
      members.length === 1
        ? (members[0]?.[1][part] ?? [])
        : members.flatMap(([, own]) => own[part]).sort((a, b) => a.id - b.id);
    const untilOf = (call: CallRecord) =>
      call.endedAt === null && call.outcome !== 'acked' && snapshot.needsAck(call)
        ? leftAt(call, snapshot)
        : call.endedAt;
    // A reply has its request as its cause. Of Jetlab's own clients, only a stand-in sends because of what it got.
    const hasInputs =
      (!client.isOwn || snapshot.log.followed.mark !== null) && members.some(([, { inputs }]) => inputs.length > 0);
    const sends = hasInputs ? merged('sends').filter(({ operation }) => operation !== 'reply') : [];
    const inputs = sends.length === 0 ? [] : merged('inputs').map((call) => new Taken(call, untilOf(call)));
    const outputs = sends.map((call) => new Sent(call));
    const answered = sends
      .filter(({ outcome }) => outcome === 'answered')
      .map((call) => new Answer(call, null, call.endedAt ?? 0));
    const family = {
      inputs,
      outputs,
      causes: new Causes(inputs, outputs),
      answers: new Map(answered.map((answer) => [answer.call, answer])),
      learnt: new Causes<Taken, Sent>(
        answered.sort((a, b) => a.at - b.at),
        outputs,
      ),
    };
    for (const member of [client, ...members.map(([each]) => each)]) this.#familyOfClient.set(member, family);
    return family;
  }
}

/**
 * The same for connections that may be of one process. Frameworks open one to listen and one to publish, and name them
 * `orders-listener` and `orders-publisher`, or not at all.
 */
function familyNameOf({ program, account, isOwn }: Client): string {
  return `${account} ${isOwn || program.startsWith('unnamed ') ? program : program.split(/[-_.:/\s]/, 1)[0]}`;
}

function kindOfCall(call: CallRecord): string {
  const { operation, consumer } = call;
  const reader = consumer === null || consumer.config?.isOrdered ? '' : `${consumer.stream} ${consumer.name}`;
  // Any word can be the name of a key.
  const shape = isOfBucket(call) ? subjectOf(call).split('.', 1)[0] : shapeOf(call.subject);
  // A publish counts as a request until its ack has come.
  return `${operation === 'request' ? 'publish' : operation} ${reader} ${shape}`;
}

/** When a delivery without an answer was over: the message came again, or the connection ended. */
export function leftAt(call: CallRecord, snapshot: Snapshot): number {
  const { stream, sequence, consumer, client, id, outcome } = call;
  const same = outcome === 'waiting' ? [] : snapshot.withSequence(stream, sequence);
  const next = same.find((other) => other.id > id && other.consumer === consumer);
  return Math.min(next?.at ?? Infinity, client.closedAt ?? Infinity);
}

/** The subject of a message, or the key or object that a call names. */
function subjectOf(call: CallRecord): string {
  return isOfBucket(call) ? targetOf(call)[0].replace('/', '.') : call.subject;
}

function isOfBucket({ operation }: CallRecord): boolean {
  return kindOf(operation) === 'kv' || kindOf(operation) === 'object';
}

function tieOf({ by, certainty }: Cause<Taken>, send: CallRecord): Tie {
  const shown = certainty === 'likely' ? 'guess' : certainty;
  if (by === 'time' || by === 'traceparent') return { by, where: null, certainty: shown };
  return { by: 'same id', where: by === 'subject' && isOfBucket(send) ? 'key' : by, certainty: shown };
}
