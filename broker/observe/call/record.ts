import type { TripKind } from '#broker/cluster/fault/model/trip.ts';
import type { ConnectInfo, Frame } from '#broker/cluster/link/index.ts';
import type { CallOutcome } from './model/call.ts';
import type { Operation } from './operations.ts';

/** One connection of a program. */
export interface Client extends Omit<ConnectInfo, 'name'> {
  /** Grows with each new connection to the lab. */
  readonly number: number;
  readonly node: string;
  /** The program that it belongs to. All connections of one language without a name are one: "unnamed nats.js". */
  program: string;
  /** Its name in the log, which tells connections without a name apart: "unnamed nats.js 7". */
  label: string;
  /** Whether its CONNECT had no name. */
  readonly isUnnamed: boolean;
  /** Whether it is Jetlab's own: the load, a probe, or a client of an experiment or fault. */
  readonly isOwn: boolean;
  /** Why its calls cannot be read; `null` if they can. */
  unreadable: string | null;
  /** The id of its account. Servers tell it from version 2.12 on. */
  account: string | null;
  readonly connectedAt: number;
  closedAt: number | null;
  /** Whether something other than the program closed it. */
  isBroken: boolean;
}

/** A consumer, and what answers of the JetStream API have said about it. */
export interface Consumer {
  readonly stream: string;
  readonly name: string;
  /** `null` until its configuration has passed a link. */
  config: {
    ackPolicy: string;
    /** The time for an answer to each delivery. The last is also that of all further ones. */
    ackWaitsMs: number[];
    /** Whether a client library has made it for one reader: an ordered consumer, a watch, or the get of an object. */
    isOrdered: boolean;
    isDurable: boolean;
    createdAt: number;
  } | null;
  /** The consumer sequence of its latest delivery. */
  lastSeq: number;
  /** The deliveries without an answer, by stream sequence. */
  readonly open: Map<number, CallRecord>;
  /** Under `ack_policy: all`, the deliveries that no ack has covered, oldest first. */
  readonly unacked: Set<CallRecord>;
}

/** A block of frames, and the calls that began in it. The log drops calls a page at a time. */
export interface Page {
  /** The `CallBuffer` that it belongs to. */
  readonly buffer: { keep(call: CallRecord, frame: Frame, isFromServer: boolean, at: number): void };
  readonly bytes: Buffer;
  readonly view: DataView;
  /** The bytes of all earlier pages of the buffer. */
  readonly base: number;
  readonly calls: CallRecord[];
  used: number;
  /** The memory that it takes, with its calls. */
  cost: number;
  next: Page | null;
}

/** Facts that few calls have. */
export interface Rare {
  code?: number;
  /** The server's text of an error, or the reason of a term. */
  text?: string;
  /** The key, object or queue group. */
  name?: string;
  delayMs?: number;
  /** How often the program reported progress, and when last. */
  progress?: number;
  progressAt?: number;
  /** The `ack_wait` that passed without an answer; 0 if only a further delivery shows that. */
  outlastedMs?: number;
  /** An earlier delivery of the same message that has no answer yet. */
  earlier?: CallRecord;
  /** Whether a program's reply to it looks like the ack of a stream. */
  hasFalseAck?: boolean;
  pulls?: number;
  heartbeats?: number;
  /** Whether a consumer was there before the call that creates it. */
  existed?: boolean;
  /** Whether it commits a batch, or only asks for the flow ack of one. */
  batch?: 'commit' | 'ping';
  /** The trip that hit the call, and whether it kept a delivery from the program. */
  trip?: TripKind;
  isWithheld?: boolean;
  /** The `Nats-Msg-Id` of a message that a trip may hit, if the log does not have its frame. */
  messageId?: string;
  /** The reply subject of a delivery to a program in debug mode, if the log does not have its frame. */
  ackSubject?: string;
  /** Whether the link has reported progress for it. */
  wasKeptAlive?: boolean;
  /** Whether the link has delivered it again, without the server. */
  isRepeat?: boolean;
}

/**
 * One call as the log keeps it. All calls have the same few fields, because there are many of them, and one shape keeps
 * the code that runs for each message fast. Their frames are in the pages of a `CallBuffer`.
 */
export class CallRecord {
  readonly id: number;
  readonly at: number;
  readonly client: Client;
  readonly subject: string;
  operation: Operation;
  outcome: CallOutcome;
  /** When the result came; `null` if none is due, or none has reached the program. */
  endedAt: number | null = null;
  /** The log's version at the last change. */
  changed = 0;
  /** A bit for each filter of `Views` that it matches. */
  views = 0;
  isFolded = false;
  size = 0;
  stream: string | null = null;
  sequence: number | null = null;
  consumer: Consumer | null = null;
  /** The number of a delivery; the messages of a pull; the answers of a request; the receivers of a publish; the number of a reply. */
  count = 0;
  /** Who answered a request, or received a publish or a reply. */
  peer: Client | null = null;
  rare: Rare | null = null;
  /** The page with its first frame; `null` if the log does not have the call. */
  page: Page | null = null;
  /** Where its last kept frame is, counted from the start of `page`; -1 without a frame. */
  lastFrame = -1;
  frames = 0;

  constructor(id: number, at: number, client: Client, operation: Operation, subject: string, outcome: CallOutcome) {
    this.id = id;
    this.at = at;
    this.client = client;
    this.subject = subject;
    this.operation = operation;
    this.outcome = outcome;
  }

  /** Adds rare facts. */
  note(facts: Rare): this {
    this.rare = Object.assign(this.rare ?? {}, facts);
    return this;
  }

  /** The time that its consumer allows for an answer to this delivery; 0 if that is not known. */
  get ackWaitMs(): number {
    const waits = this.consumer?.config?.ackWaitsMs ?? [];
    return waits[this.count - 1] ?? waits.at(-1) ?? 0;
  }

  /** Whether it is the delivery of a consumer. */
  get isDelivery(): boolean {
    return this.consumer !== null && this.sequence !== null && this.operation !== 'ack';
  }
}
