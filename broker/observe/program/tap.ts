import {
  FrameFilter,
  websocketReader,
  type Connection,
  type Frame,
  type FrameAction,
  type MakeStage,
  type Sink,
} from '#broker/cluster/link/index.ts';
import type { CallLog } from '../call/call-log.ts';
import { Pace } from '../call/pace.ts';
import { CallReader } from '../call/read/call-reader.ts';
import type { CallRecord, Client } from '../call/record.ts';
import { DebugStage } from './debug-stage.ts';
import type { Hearing } from './hearing.ts';
import { isPublish } from './ledger-entries.ts';
import type { HeldLedger } from './ledgers.ts';
import type { ProgramStats } from './program-stats.ts';
import { RepeatStage } from './repeat-stage.ts';
import { skippedAs } from './skipped.ts';
import type { TapParts } from './tap-parts.ts';
import { timedStage } from './timed-stage.ts';
import { TripStage } from './trip-stage.ts';
import type { SetTrip } from './trips.ts';

/** Who wants the calls of a connection, besides the log. */
export interface Readers {
  stats: ProgramStats | null;
  ledger: HeldLedger | null;
  hearings: readonly Hearing[];
  trips: readonly SetTrip[];
}

export interface TapEvents {
  /** The program has subscribed to an inbox, by which it is known again after a reconnect. */
  inbox(subject: string): void;
  /** The bytes turn out not to be readable. */
  unreadable(): void;
}

/**
 * The one tap on a connection of a program. It turns frames into calls, and hands them to whoever wants them.
 *
 *     program ◄──► frames ──► CallReader ──► CallLog
 *                     │           └────────► counts, ledger, hearings
 *                     ├─ TripStage:   drops, holds or answers a frame
 *                     ├─ DebugStage:  answers for a program that is stopped
 *                     └─ RepeatStage: delivers a message again
 */
export class Tap {
  readonly reader: CallReader;
  readonly debugStage: DebugStage;
  readonly repeatStage: RepeatStage;
  readers: Readers = { stats: null, ledger: null, hearings: [], trips: [] };
  readonly #log: CallLog;
  readonly #client: Client;
  readonly #connection: Connection;
  readonly #events: TapEvents;
  readonly #pace = new Pace();
  readonly #tripStage: TripStage;
  #up: FrameFilter | null = null;
  #down: FrameFilter | null = null;
  /** The row that counts the messages which come too fast, while they do. */
  #skipped: CallRecord | null = null;

  constructor(log: CallLog, client: Client, connection: Connection, events: TapEvents) {
    this.#log = log;
    this.#client = client;
    this.#connection = connection;
    this.#events = events;
    this.reader = new CallReader(log, client);
    const parts: TapParts = {
      log,
      client,
      connection,
      reader: this.reader,
      insert: (frames) => this.#down?.insert(frames),
      send: (frames) => this.#up?.insert(frames),
      arrived: (call) => this.#arrived(call),
    };
    this.#tripStage = new TripStage(parts);
    this.debugStage = new DebugStage(parts);
    this.repeatStage = new RepeatStage(parts);
    if (client.protocol === 'websocket') this.#tapWebSocket();
    else this.#tapTcp();
  }

  /** Takes the tap off a connection that goes on. */
  remove(): void {
    this.#tripStage.sendDelayed();
    this.debugStage.set(null);
    this.#connection.setTaps(null);
    this.reader.skip();
  }

  #tapTcp(): void {
    const isFiltering = () =>
      this.debugStage.isActive || this.repeatStage.isActive || this.readers.trips.some(({ left }) => left > 0);
    const filter = (out: Sink, isFromServer: boolean) =>
      new FrameFilter(out, { isFiltering, decide: (frame, canChange) => this.#take(frame, isFromServer, canChange) });
    this.#setTaps(
      (out) => (this.#up = filter(out, false)),
      (out) => (this.#down = filter(out, true)),
    );
  }

  #tapWebSocket(): void {
    const read = (isFromServer: boolean) =>
      websocketReader({
        frame: (frame) => this.#take(frame, isFromServer, false),
        unreadable: this.#events.unreadable,
      });
    this.#setTaps(read(false), read(true));
  }

  #setTaps(up: MakeStage, down: MakeStage): void {
    const { clock } = this.#log;
    this.#connection.setTaps({ up: (out) => timedStage(up(out), clock), down: (out) => timedStage(down(out), clock) });
  }

  #take(frame: Frame, isFromServer: boolean, canChange: boolean): FrameAction {
    if (this.#client.unreadable !== null || this.#isUnwanted(frame)) return 'pass';
    if (!frame.isMessage && this.debugStage.takes(frame, isFromServer) && canChange) return 'drop';
    try {
      if (this.#tripStage.releases(frame) || this.#skips(frame, isFromServer)) return 'pass';
      return isFromServer ? this.#fromServer(frame, canChange) : this.#fromProgram(frame, canChange);
    } catch (error) {
      // No bytes of a program may end the broker host, and with it the lab. The message of the error could quote them.
      const trace = error instanceof Error ? error.stack?.split('\n').slice(1).join('\n') : '';
      process.stderr.write(`${new Date().toISOString()} a frame that cannot be read\n${trace}\n`);
      this.#events.unreadable();
      return 'pass';
    }
  }

  /** Of Jetlab's own clients, only the messages that are followed are read, unless somebody counts all. */
  #isUnwanted(frame: Frame): boolean {
    const { stats, hearings } = this.readers;
    return this.#client.isOwn && stats === null && hearings.length === 0 && !this.#log.followed.wants(frame);
  }

  #fromProgram(frame: Frame, canChange: boolean): FrameAction {
    const call = this.reader.sent(frame);
    if (canChange && this.repeatStage.isActive && this.repeatStage.fromProgram(frame, call) === 'drop') return 'drop';
    if (call === null) return 'pass';
    const { stats, hearings, trips } = this.readers;
    if (call.isDelivery) {
      if (stats !== null) stats.total[call.outcome === 'acked' ? 'acked' : 'rejected']++;
      return canChange && trips.length > 0 ? this.#tripStage.ack(call, trips) : 'pass';
    }
    if (call.operation === 'subscribe' && call.isFolded) this.#events.inbox(call.subject);
    this.#pace.count(frame, false);
    if (stats !== null && call.operation === 'reply' && call.count === 1) stats.total.replied++;
    if ((stats === null && hearings.length === 0) || !isPublish(call)) return 'pass';
    stats?.published(call);
    for (const hearing of hearings) hearing.count(call, this.#connection.port ?? 0);
    this.#message(call, frame);
    return canChange && trips.length > 0 ? this.#tripStage.publish(call, frame, trips) : 'pass';
  }

  #fromServer(frame: Frame, canChange: boolean): FrameAction {
    if (canChange && this.repeatStage.isActive && this.repeatStage.holds(frame)) return 'drop';
    const call = this.reader.received(frame);
    if (call === null && this.repeatStage.isActive) this.repeatStage.fromServer(frame);
    if (call === null) return 'pass';
    if (this.debugStage.mode !== null && call.isDelivery) this.debugStage.delivered(call, frame);
    const { stats, trips } = this.readers;
    if (call.isDelivery || call.operation === 'receive') this.#pace.count(frame, true);
    if (stats === null) return 'pass';
    if (call.isDelivery) this.#message(call, frame);
    const action = canChange && trips.length > 0 ? this.#tripStage.toProgram(call, frame, trips) : 'pass';
    if (action === 'pass') this.#arrived(call);
    return action;
  }

  /** Hands on a publish or a delivery that has just begun, while its bytes are at hand. */
  #message(call: CallRecord, frame: Frame): void {
    const { ledger, trips } = this.readers;
    ledger?.add(call, frame);
    if (ledger !== null || trips.length > 0) this.#tripStage.noteId(call, frame);
  }

  /** Counts a delivery, a message or an answer that has reached the program. */
  #arrived(call: CallRecord): void {
    const { stats } = this.readers;
    if (stats === null) return;
    if (call.isDelivery) stats.total.taken++;
    else if (isPublish(call)) stats.answered(call);
    else if (call.operation === 'receive' && !/^(?:_INBOX|\$)/.test(call.subject)) stats.total.received++;
  }

  /** Only counts a message while the connection is too fast, unless somebody needs each one. */
  #skips(frame: Frame, isFromServer: boolean): boolean {
    // A frame at the start of its buffer is the first of a read, so the clock is asked once for each read.
    if (frame.start === 0) this.#pace.refill();
    const { stats, ledger, hearings, trips } = this.readers;
    const isNeeded = ledger !== null || this.debugStage.isActive || hearings.length + trips.length > 0;
    if (!this.#pace.isTooFast || isNeeded) {
      this.#skipped = null;
      return false;
    }
    if (!frame.isMessage) return false;
    const skipped = this.#skipped ?? this.#stepBack();
    const counted = skippedAs(frame, isFromServer);
    if (frame.start === 0) this.#noteSkipped(skipped);
    if (counted === null) return true;
    if (stats !== null) stats.total[counted]++;
    if (counted === 'published' || counted === 'replied' || counted === 'taken' || counted === 'received') {
      this.#pace.count(frame, isFromServer);
      skipped.count++;
    }
    return true;
  }

  #stepBack(): CallRecord {
    this.reader.skip();
    this.#skipped = this.#log.begin(this.#client, 'skipped', '', 'unknown', null);
    this.#noteSkipped(this.#skipped);
    return this.#skipped;
  }

  #noteSkipped(skipped: CallRecord): void {
    skipped.endedAt = this.#log.clock.now();
    this.#log.touch(skipped);
    const memory = this.#log.programOf(this.#client);
    if (memory !== undefined) memory.skippedUntil = skipped.endedAt;
  }
}
