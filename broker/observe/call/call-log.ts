import type { Frame } from '#broker/cluster/link/index.ts';
import { CallBuffer } from './call-buffer.ts';
import { Clock } from './clock.ts';
import { Followed } from './followed.ts';
import { DEFAULT_LOG_MB, type LogSettings } from './model/call-log.ts';
import type { CallOutcome } from './model/call.ts';
import { OpenCalls } from './open-calls.ts';
import { kindOf, type Operation } from './operations.ts';
import { CallRecord, type Client } from './record.ts';

/** The most programs with buffers of their own. Some programs use a new name for each connection. */
const MAX_PROGRAMS = 200;
const MAX_SUBSCRIBED = 1_000;
/** Further times with unreadable connections lengthen the last. */
const MAX_UNREADABLE = 100;

/** The memory of one program. */
export interface ProgramMemory {
  /** The name that its first connection had in the log. */
  readonly name: string;
  /** Connections, subscriptions and API calls. They have a buffer apart, so that a program's messages do not push out its start. */
  readonly setUp: CallBuffer;
  readonly messages: CallBuffer;
  /** Its open connections. */
  readonly clients: Set<Client>;
  /** The subjects that it has subscribed to, without inboxes. */
  readonly subscribed: Map<string, Client>;
  /** When a message of it last came too fast to be recorded. */
  skippedUntil: number;
}

/**
 * The calls of all programs, in memory and bounded. When it is full, the largest buffer loses its oldest calls, so a
 * flood does not push out the calls of a quiet program.
 */
export class CallLog {
  readonly clock = new Clock();
  readonly open = new OpenCalls();
  readonly followed = new Followed();
  /** Grows with each change of a call. */
  version = 0;
  lastId = 0;
  /** When it began to record. */
  since = Date.now();
  /** Whether calls that the log has dropped still get their results, because a ledger holds them. */
  hasLedger = false;
  /** The times in which a connection could not be read. The last ends at `Infinity` while one is open. */
  readonly unreadable: { from: number; to: number }[] = [];
  #settings: LogSettings = { isOn: true, megabytes: DEFAULT_LOG_MB };
  readonly #programs = new Map<string, ProgramMemory>();
  readonly #programOf = new WeakMap<Client, ProgramMemory>();
  #calls: CallRecord[] = [];
  /** How many of `#calls` have been dropped. */
  #dropped = 0;
  #bytes = 0;

  get settings(): LogSettings {
    return this.#settings;
  }

  /** The memory that it takes. */
  get bytes(): number {
    return this.#bytes;
  }

  /** The calls by id. Those without a `page` have been dropped. A caller can walk the list while the log records. */
  get calls(): readonly CallRecord[] {
    return this.#calls;
  }

  get programs(): Iterable<ProgramMemory> {
    return this.#programs.values();
  }

  /** Switching the log off drops all calls. */
  configure(settings: LogSettings): void {
    if (settings.isOn && !this.#settings.isOn) this.since = Date.now();
    this.#settings = settings;
    this.version++;
    this.#makeRoom();
    this.#compact();
    if (!settings.isOn)
      for (const memory of this.programs) memory.setUp.droppedUntil = memory.messages.droppedUntil = 0;
  }

  /** Gives a new connection its memory. Jetlab's own connections get none. */
  connected(client: Client): void {
    if (client.isOwn) return;
    const memory = this.#memoryFor(client);
    memory.clients.add(client);
    this.#programOf.set(client, memory);
  }

  closed(client: Client): void {
    this.programOf(client)?.clients.delete(client);
    this.version++;
  }

  programOf(client: Client): ProgramMemory | undefined {
    return this.#programOf.get(client);
  }

  /** Records that a call begins. The call is returned even if the log does not keep it. */
  begin(client: Client, operation: Operation, subject: string, outcome: CallOutcome, frame: Frame | null): CallRecord {
    const call = new CallRecord(++this.lastId, this.clock.now(), client, operation, subject, outcome);
    call.changed = ++this.version;
    call.size = frame?.size ?? 0;
    const memory = this.#settings.isOn ? this.programOf(client) : undefined;
    if (memory !== undefined) {
      keepIn(isSetUp(operation) ? memory.setUp : memory.messages, call, frame);
      this.#calls.push(call);
      this.#makeRoom();
    } else if (client.isOwn && frame !== null && this.followed.isMarked(frame)) {
      keepIn(this.followed.buffer, call, frame);
      this.followed.add(call, frame);
    }
    return call;
  }

  /** Records a further frame of a call, and returns its time. */
  add(call: CallRecord, frame: Frame): number {
    const at = this.clock.now();
    call.page?.buffer.keep(call, frame, isFromServer(frame), at);
    this.touch(call);
    this.#makeRoom();
    return at;
  }

  /** Records the result of a call. */
  end(call: CallRecord, outcome: CallOutcome, frame: Frame): CallRecord {
    call.endedAt = this.add(call, frame);
    call.outcome = outcome;
    return call;
  }

  /** Notes that a call has changed, so that lists show it anew. */
  touch(call: CallRecord): void {
    call.changed = ++this.version;
  }

  fold(call: CallRecord): void {
    call.isFolded = true;
    this.touch(call);
  }

  noteSubscription(client: Client, subject: string): void {
    const subscribed = this.programOf(client)?.subscribed;
    subscribed?.set(subscribed.size < MAX_SUBSCRIBED ? subject : '>', client);
  }

  /** Notes whether a connection that cannot be read is open now. */
  noteUnreadable(isOpen: boolean): void {
    const last = this.unreadable.at(-1);
    const isNew = isOpen && last?.to !== Infinity && this.unreadable.length < MAX_UNREADABLE;
    if (isNew) this.unreadable.push({ from: this.clock.now(), to: Infinity });
    else if (last !== undefined) last.to = isOpen ? Infinity : this.clock.now();
  }

  find(id: number): CallRecord | undefined {
    const call = this.#calls[this.placeAfter(id - 1)];
    return call?.id === id && call.page !== null ? call : this.followed.calls.find((own) => own.id === id);
  }

  /** The place in `calls` of the first call with a higher id. */
  placeAfter(id: number): number {
    let [low, high] = [0, this.#calls.length];
    while (low < high) {
      const middle = (low + high) >>> 1;
      if ((this.#calls[middle]?.id ?? 0) <= id) low = middle + 1;
      else high = middle;
    }
    return low;
  }

  /** A connection without a name takes the first memory of its language that no open connection uses. */
  #memoryFor({ program, label, isUnnamed }: Client): ProgramMemory {
    let key = program;
    for (let slot = 2; isUnnamed && this.#programs.get(key)?.clients.size; slot++) key = `${program} ${slot}`;
    const known = this.#programs.get(key);
    if (known !== undefined) return known;
    if (this.#programs.size >= MAX_PROGRAMS) this.#dropProgram();
    const buffer = () => new CallBuffer((bytes) => (this.#bytes += bytes));
    const memory = {
      name: label,
      setUp: buffer(),
      messages: buffer(),
      clients: new Set<Client>(),
      subscribed: new Map<string, Client>(),
      skippedUntil: 0,
    };
    this.#programs.set(key, memory);
    return memory;
  }

  /** Drops the oldest program that has ended. */
  #dropProgram(): void {
    for (const [key, memory] of this.#programs) {
      if (memory.clients.size > 0) continue;
      for (const buffer of [memory.setUp, memory.messages]) while (buffer.cost > 0) this.#dropped += buffer.dropPage();
      this.#programs.delete(key);
      this.version++;
      break;
    }
    if (this.#dropped > this.#calls.length / 16) this.#compact();
  }

  #makeRoom(): void {
    const limit = this.#settings.isOn ? this.#settings.megabytes * 1024 ** 2 : 0;
    if (this.#bytes <= limit) return;
    while (this.#bytes > limit) {
      const buffers = [...this.programs].flatMap(({ setUp, messages }) => [setUp, messages]);
      this.#dropped += buffers.reduce((a, b) => (b.cost > a.cost ? b : a)).dropPage();
    }
    this.version++;
    if (this.#dropped > this.#calls.length / 16) this.#compact();
  }

  #compact(): void {
    this.#calls = this.#calls.filter(({ page }) => page !== null);
    this.#dropped = 0;
    if (!this.hasLedger) this.open.forget(({ page }) => page === null);
  }
}

/** The time up to which the log lacks messages of a program, because it has dropped or skipped them; 0 if it has all. */
export function missingUntil({ messages, skippedUntil }: ProgramMemory): number {
  return Math.max(messages.droppedUntil, skippedUntil);
}

function keepIn(buffer: CallBuffer, call: CallRecord, frame: Frame | null): void {
  buffer.add(call, frame);
  if (frame !== null) buffer.keep(call, frame, isFromServer(frame), call.at);
}

function isSetUp(operation: Operation): boolean {
  const kind = kindOf(operation);
  return kind === 'connection' || kind === 'subscribe' || (kind === 'api' && operation !== 'get message');
}

function isFromServer({ verb }: Frame): boolean {
  return verb === 'MSG' || verb === 'HMSG' || verb === '-ERR' || verb === 'PONG';
}
