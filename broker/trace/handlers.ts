import { MAX_MARKS, shapeOf } from '#domain/program/ledger.ts';
import { countBefore } from '#domain/tie/block-index.ts';
import { Causes, type Cause } from '#domain/tie/causes.ts';
import { NO_IDS, readIds, type Ids } from '#domain/tie/ids.ts';
import type { Input, Output } from '#domain/tie/work.ts';
import type { Tie } from '#domain/trace/trace.ts';
import { kindOf } from '../call/operations.ts';
import { targetOf } from '../call/query/describe-call.ts';
import type { CallRecord, Client } from '../call/record.ts';
import { messageOf } from './message.ts';
import type { Snapshot } from './snapshot.ts';

/** The inputs that made a program send something. The likeliest is first. */
export interface Handled {
  inputs: CallRecord[];
  tie: Tie;
}

/** A call as the rules for ties see it. All that needs its frame or a regular expression is worked out when it is asked for. */
class Sent implements Output {
  readonly call: CallRecord;
  readonly at: number;
  #ids: Ids | undefined;
  #kind: string | undefined;

  constructor(call: CallRecord) {
    this.call = call;
    this.at = call.at;
  }

  get program(): string {
    return this.call.client.label;
  }

  get connection(): number {
    return this.call.client.number;
  }

  get kind(): string {
    const { operation, consumer } = this.call;
    const reader = consumer === null || consumer.config?.isOrdered ? '' : `${consumer.stream} ${consumer.name}`;
    // A publish counts as a request until its ack has come.
    return (this.#kind ??= `${operation === 'request' ? 'publish' : operation} ${reader} ${shapeOf(subjectOf(this.call))}`);
  }

  get ids(): Ids {
    if (this.#ids !== undefined) return this.#ids;
    const message = messageOf(this.call);
    return (this.#ids = message === null ? NO_IDS : readIds({ ...message, subject: subjectOf(this.call) }, MAX_MARKS));
  }
}

class Taken extends Sent implements Input {
  readonly until: number | null;
  #message: string | undefined;
  #content: number | undefined;

  constructor(call: CallRecord, snapshot: Snapshot) {
    super(call);
    const isOpen = call.endedAt === null && call.outcome !== 'acked' && snapshot.needsAck(call);
    this.until = isOpen ? leftAt(call, snapshot) : call.endedAt;
  }

  get isDropped(): boolean {
    return this.call.operation === 'handle' && this.call.outcome !== 'acked';
  }

  get closedAt(): number {
    return this.call.client.closedAt ?? Infinity;
  }

  get message(): string {
    const { id, consumer, sequence } = this.call;
    return (this.#message ??= consumer === null ? String(id) : `${consumer.stream} ${consumer.name} ${sequence}`);
  }

  get content(): number {
    return (this.#content ??= messageOf(this.call)?.digest ?? -this.call.id);
  }
}

interface Family {
  inputs: Taken[];
  outputs: Sent[];
  causes: Causes<Taken, Sent>;
}

/** Ties what programs send to what they had got, by the same rules as a trial. */
export class Handlers {
  readonly #snapshot: Snapshot;
  readonly #families = new Map<string, Family>();
  readonly #nameOf = new Map<Client, string>();

  constructor(snapshot: Snapshot) {
    this.#snapshot = snapshot;
  }

  causeOf(send: CallRecord): Handled | null {
    const { outputs, causes } = this.#familyOf(send.client);
    const output = outputs[countBefore(outputs, send.at)];
    const cause = output?.call === send ? causes.of(output) : null;
    return cause && { inputs: cause.inputs.map(({ call }) => call), tie: tieOf(cause, send) };
  }

  effectsOf(call: CallRecord): CallRecord[] {
    const { inputs, causes } = this.#familyOf(call.client);
    const input = inputs[countBefore(inputs, call.at)];
    return input?.call === call ? causes.effectsOf(input).map((output) => output.call) : [];
  }

  #familyOf(client: Client): Family {
    const name = this.#familyNameOf(client);
    const known = this.#families.get(name);
    if (known !== undefined) return known;
    const { sends, receives, deliveries } = this.#snapshot;
    const isOwn = (call: CallRecord) => this.#familyNameOf(call.client) === name;
    const inputs = [...receives.all.filter(isOwn), ...deliveries.all.filter(isOwn)]
      .sort((a, b) => a.id - b.id)
      .map((call) => new Taken(call, this.#snapshot));
    // A reply has its request as its cause. A stand-in sends at its own rate, whatever it gets.
    const own =
      inputs.length === 0 || client.isOwn ? [] : sends.all.filter((call) => isOwn(call) && call.operation !== 'reply');
    const outputs = own.map((call) => new Sent(call));
    const family = { inputs, outputs, causes: new Causes(inputs, outputs) };
    this.#families.set(name, family);
    return family;
  }

  /**
   * The same for connections that may be of one process. Frameworks open one to listen and one to publish, and name them
   * `orders-listener` and `orders-publisher`, or not at all.
   */
  #familyNameOf(client: Client): string {
    let name = this.#nameOf.get(client);
    if (name !== undefined) return name;
    const { program, account, isOwn } = client;
    name = `${account} ${isOwn || program.startsWith('unnamed ') ? program : program.split(/[-_.:/\s]/, 1)[0]}`;
    this.#nameOf.set(client, name);
    return name;
  }
}

/** When a delivery without an answer was over: the message came again, or the connection ended. */
export function leftAt(call: CallRecord, snapshot: Snapshot): number {
  const { stream, sequence, consumer, client, id, outcome } = call;
  const same = outcome === 'waiting' ? [] : (snapshot.bySequence(stream ?? '').get(sequence ?? 0) ?? []);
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
