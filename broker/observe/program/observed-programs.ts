import type { Owner } from '#basics/node/process/index.ts';
import { STAND_IN_NAME } from '#broker/cluster/access/model/play-account.ts';
import type { Trip, TripState } from '#broker/cluster/fault/model/trip.ts';
import type { Connection, ConnectInfo } from '#broker/cluster/link/index.ts';
import { CallLog } from '../call/call-log.ts';
import type { LogSettings } from '../call/model/call-log.ts';
import { LogReader } from '../call/query/log-reader.ts';
import { CallReader } from '../call/read/call-reader.ts';
import type { Client } from '../call/record.ts';
import { TROUBLE_MS } from '../verdict/model/judge.ts';
import { ClientNames, NOT_READABLE, whyNoTrips } from './client-names.ts';
import { deliverAgain } from './deliver-again.ts';
import { Hearing, type ObservedPublish } from './hearing.ts';
import { HeldLedger, ledgerInLog } from './ledgers.ts';
import type { Debugged, DebugMode, RepeatedMessage } from './model/debug.ts';
import { programError } from './model/errors.ts';
import type { Ledger } from './model/ledger.ts';
import type { Program } from './model/program.ts';
import { ProcessNames, type NamedGroup } from './process-names.ts';
import { ProgramStats } from './program-stats.ts';
import { Tap } from './tap.ts';
import { SetTrip } from './trips.ts';

const SWEEP_EVERY_MS = 250;
/** How many program names are remembered. Some programs use a new name for each connection. */
const MAX_PROGRAMS = 200;
const JUST_NOW_MS = 1_000;
const JUDGED = 'A trial or a test judges the programs now.';
const UNREACHABLE = 'It connects with TLS, MQTT or a WebSocket, into which Jetlab cannot write.';

/** `counts` is what a list of programs needs. `ledger` is what a verdict needs: each message, at any rate. */
export type Watch = 'none' | 'counts' | 'ledger';

interface Open {
  client: Client;
  connection: Connection;
  tap: Tap | null;
}

/** The state of one program: all connections with the same connection name. */
interface Known {
  newest: Client;
  connectedAt: number;
  open: Set<Open>;
  /** `broken` counts the program's broken connections, and `reconnects` the new connections that replaced them. */
  broken: number;
  reconnects: number;
  /** Set only while the program is watched. */
  stats: ProgramStats | null;
}

/**
 * The programs that connect through the client links. Each connection has a tap from its first byte, unless nobody wants
 * its calls: the log is off, or it is one of Jetlab's own.
 */
export class ObservedPrograms {
  readonly #log = new CallLog();
  readonly calls = new LogReader(this.#log);
  readonly #names = new ClientNames();
  readonly #known = new Map<string, Known>();
  readonly #trips = new Map<string, SetTrip>();
  readonly #hearings = new Map<string, Hearing>();
  readonly #processNames = new ProcessNames();
  #debugged = new Map<string, DebugMode>();
  #watch: Watch = 'none';
  #ledger: HeldLedger | null = null;
  #sweeper: NodeJS.Timeout | null = null;

  /** Prepares for a new connection, which reaches its server only afterwards; `null` if there is nothing to wait for. */
  expect(connection: Connection): Promise<void> | null {
    return this.#processNames.prepare(connection);
  }

  /** Registers a client that has sent CONNECT. */
  add(node: string, connection: Connection, connectInfo: ConnectInfo): void {
    const open: Open = { client: this.#names.clientOf(node, connectInfo), connection, tap: null };
    const { client } = open;
    const owner = client.isOwn ? null : this.#processNames.ownerOf(connection);
    if (owner instanceof Promise) void this.#adopt(open, owner);
    else Object.assign(client, this.#namesOf(client, owner));
    this.#log.connected(client);
    const known = this.#join(open);
    if (known.reconnects < known.broken) known.reconnects++;
    this.#adjustProgram(known);
    (open.tap?.reader ?? new CallReader(this.#log, client)).connected(connectInfo.name);
    this.#noteUnreadable(client);
    connection.onClosed = (isBroken) => {
      Object.assign(client, { closedAt: this.#log.clock.now(), isBroken });
      const left = this.#leave(open, isBroken);
      if (left && isBroken) left.broken++;
      (open.tap?.reader ?? new CallReader(this.#log, client)).closed();
      this.#log.closed(client);
      this.#noteUnreadable(client);
    };
  }

  configure(settings: LogSettings): void {
    this.#log.configure(settings);
    this.#adjust();
  }

  watch(watch: Watch): void {
    this.#watch = watch;
    this.#adjust();
  }

  /** Names the process groups of started programs. All connections that one opens are that program. */
  setGroups(groups: readonly NamedGroup[]): void {
    if (!this.#processNames.set(groups)) return;
    // A quick process can connect before its group is known here.
    const recent = this.#open.filter(({ client }) => !client.isOwn && Date.now() - client.connectedAt < JUST_NOW_MS);
    for (const open of recent) void this.#adopt(open, this.#processNames.ownerOf(open.connection));
  }

  /** Sets the programs that are in debug mode. */
  setDebugged(modes: readonly (readonly [name: string, mode: DebugMode])[]): void {
    this.#debugged = new Map(modes);
    this.#adjust();
  }

  debugged(): Debugged[] {
    return [...this.#debugged].map(([program, mode]) => {
      const open = [...(this.#known.get(program)?.open ?? [])];
      const silent = open.flatMap(({ tap }) => tap?.debugStage.silentSince ?? []);
      const isReachable = whyNoTrips(open.map(({ client }) => client)) === null;
      return {
        program,
        mode,
        silentSince: silent.length === 0 ? null : Math.min(...silent),
        keptAlive: open.reduce((sum, { tap }) => sum + (tap?.debugStage.keptAlive ?? 0), 0),
        obstacle: this.#watch === 'ledger' ? JUDGED : isReachable ? null : UNREACHABLE,
      };
    });
  }

  /**
   * Delivers the message of a call again to its program. Returns the id of the new call.
   *
   * @throws JetlabError `not-repeated`
   */
  async deliverAgain(id: number, stored: RepeatedMessage | null, cancelled: AbortSignal): Promise<number> {
    const call = this.#log.find(id);
    if (call === undefined || this.#watch === 'ledger') {
      const reason = call === undefined ? 'The call log has dropped that call.' : JUDGED;
      throw programError('not-repeated', { reason, wayOut: 'Try it with a later message.' });
    }
    return deliverAgain(call, stored, cancelled, () =>
      [...(this.#known.get(call.client.program)?.open ?? [])].flatMap(({ tap, client }) =>
        whyNoTrips([client]) === null ? (tap ?? []) : [],
      ),
    );
  }

  /** Keeps the calls of stand-ins about the messages with this text in their headers; `null` ends that. */
  follow(followed: { mark: string; account: string } | null): void {
    this.#log.followed.mark = followed?.mark ?? null;
    // They were not read when the server told them their account.
    for (const { client } of this.#open)
      if (client.program.startsWith(STAND_IN_NAME)) client.account ??= followed?.account ?? null;
    this.#adjust();
  }

  /** Gives a name to the connections that the log calls `label`. Returns whether there are any without a name of their own. */
  rename(label: string, name: string): boolean {
    const clients = new Set(this.#log.calls.map(({ client }) => client));
    const open = this.#open.filter(({ client }) => client.label === label && client.isUnnamed);
    const named = [...clients, ...open.map(({ client }) => client)].filter(
      (client) => client.label === label && client.isUnnamed,
    );
    for (const each of open) this.#rename(each, { program: name, label: name });
    for (const client of named) Object.assign(client, { program: name, label: name });
    this.calls.renamed();
    return named.length > 0;
  }

  /**
   * Returns the programs that are connected now, or have been connected since the watch began. Jetlab's own clients are
   * left out.
   */
  programs(): Program[] {
    return [...this.#known.values()].flatMap((known) => {
      const { newest, connectedAt, open, reconnects, stats } = known;
      if (newest.isOwn || stats === null) return [];
      for (const { tap } of open) if (tap !== null) stats.readsOf(tap.reader);
      const clients = clientsOf(known);
      return {
        ...stats.figures(),
        language: newest.lang,
        version: newest.version,
        nodes: [...open].map(({ client }) => client.node).toSorted(),
        connectedAt,
        reconnects,
        notWatched: clients.find(({ unreadable }) => unreadable !== null)?.unreadable ?? null,
        noTrips: whyNoTrips(clients),
      };
    });
  }

  /** Returns the names of the programs for which a trip can be set. */
  names(): string[] {
    return [...this.#known].flatMap(([name, known]) => (whyNoTrips(clientsOf(known)) === null ? [name] : []));
  }

  async ledger(from: number): Promise<Ledger> {
    const open = this.#open.map(({ client }) => client.number);
    if (this.#ledger !== null) return { ...this.#ledger.read(from), open };
    if (!this.#log.settings.isOn) return { sent: [], taken: [], open, wholeSince: Date.now() };
    return { ...(await ledgerInLog(this.#log, from)), open };
  }

  /** Returns what all connections have published since the last call with this id. The first call begins to count. */
  hear(id: string): ObservedPublish[] {
    const hearing = this.#hearings.get(id);
    if (hearing !== undefined) return hearing.take();
    this.#hearings.set(id, new Hearing());
    this.#adjust();
    return [];
  }

  /** Stops counting for this id, and returns the last counts. */
  endHearing(id: string): ObservedPublish[] {
    const heard = this.#hearings.get(id)?.take() ?? [];
    this.#hearings.delete(id);
    this.#adjust();
    return heard;
  }

  setTrip(id: string, trip: Trip): void {
    this.#trips.set(id, new SetTrip(trip));
    this.#adjust();
  }

  tripState(id: string): TripState {
    return this.#trips.get(id)?.state ?? { count: 0, hits: [] };
  }

  /** Removes a trip, and returns the messages that it has hit. */
  endTrip(id: string): TripState {
    const state = this.tripState(id);
    this.#trips.delete(id);
    this.#adjust();
    return state;
  }

  get #open(): Open[] {
    return [...this.#known.values()].flatMap(({ open }) => [...open]);
  }

  #namesOf(client: Client, owner: Owner | null): Pick<Client, 'program' | 'label' | 'isUnnamed'> | null {
    const name = owner && this.#processNames.programOf(client, owner);
    return name === null || name === client.program ? null : { program: name, label: name, isUnnamed: false };
  }

  async #adopt(open: Open, owner: Owner | null | Promise<Owner | null>): Promise<void> {
    const names = this.#namesOf(open.client, await owner);
    if (names === null) return;
    if (open.client.closedAt === null) this.#rename(open, names);
    else Object.assign(open.client, names);
    this.calls.renamed();
  }

  #join(open: Open): Known {
    const { client } = open;
    const known = this.#known.get(client.program) ?? { open: new Set<Open>(), broken: 0, reconnects: 0, stats: null };
    const joined = Object.assign(known, { newest: client, connectedAt: Date.now() });
    joined.open.add(open);
    this.#known.set(client.program, joined);
    const [ended] =
      this.#known.size > MAX_PROGRAMS ? ([...this.#known].find(([, { open }]) => open.size === 0) ?? []) : [];
    if (ended !== undefined) this.#known.delete(ended);
    return joined;
  }

  #leave(open: Open, isBroken: boolean): Known | undefined {
    const known = this.#known.get(open.client.program);
    known?.open.delete(open);
    if (open.tap !== null) known?.stats?.readsOf(open.tap.reader);
    known?.stats?.closed(open.client.number, isBroken);
    return known;
  }

  #rename(open: Open, names: Pick<Client, 'program' | 'label'>): void {
    const isMoved = names.program !== open.client.program;
    if (isMoved && this.#leave(open, false)?.open.size === 0) this.#known.delete(open.client.program);
    Object.assign(open.client, names);
    if (isMoved) this.#adjustProgram(this.#join(open));
  }

  /** Gives each connection a tap or none, and tells the taps who wants their calls. */
  #adjust(): void {
    const needsLedger = this.#watch === 'ledger' || (this.#watch === 'counts' && !this.#log.settings.isOn);
    this.#ledger = needsLedger ? (this.#ledger ?? new HeldLedger()) : null;
    this.#log.hasLedger = needsLedger;
    for (const known of this.#known.values()) this.#adjustProgram(known);
    if (this.#watch !== 'none' || this.#trips.size > 0) {
      this.#sweeper ??= setInterval(() => this.#sweep(), SWEEP_EVERY_MS).unref();
      return;
    }
    clearInterval(this.#sweeper ?? undefined);
    this.#sweeper = null;
  }

  #adjustProgram(known: Known): void {
    const { program, isOwn } = known.newest;
    const trips = [...this.#trips.values()].filter(({ trip }) => trip.program === program);
    const hearings = [...this.#hearings.values()];
    if (trips.length === 0 && (this.#watch === 'none' || isOwn)) known.stats = null;
    else if (known.open.size > 0) known.stats ??= new ProgramStats(program, this.#log.clock);
    const { stats } = known;
    const isRecorded = isOwn
      ? this.#log.followed.mark !== null && program.startsWith(STAND_IN_NAME)
      : this.#log.settings.isOn;
    const mode = this.#watch === 'ledger' ? null : (this.#debugged.get(program) ?? null);
    const isWanted = stats !== null || hearings.length > 0 || isRecorded || mode !== null;
    for (const open of known.open) {
      if (stats !== null && !stats.open.has(open.client.number)) stats.connected(open.client.number);
      if (isWanted && open.client.unreadable === null) open.tap ??= this.#tapOf(open);
      else if (!isWanted) open.tap = open.tap?.remove() ?? null;
      if (open.tap !== null) open.tap.readers = { stats, ledger: stats && this.#ledger, hearings, trips };
      open.tap?.debugStage.set(whyNoTrips([open.client]) === null ? mode : null);
    }
  }

  #tapOf(open: Open): Tap {
    const { client, connection } = open;
    return new Tap(this.#log, client, connection, {
      inbox: (subject) => {
        const earlier = this.#names.earlierOwnerOf(subject, client);
        if (earlier === null) return;
        this.#rename(open, { program: earlier.program, label: earlier.label });
        this.calls.renamed();
      },
      unreadable: () => {
        if (client.unreadable !== null) return;
        client.unreadable = NOT_READABLE;
        open.tap?.reader.skip();
        this.#log.begin(client, 'skipped', '', 'unknown', null).note({ text: NOT_READABLE });
        this.#noteUnreadable(client);
      },
    });
  }

  /** A connection that cannot be read may be the one that receives a publish. */
  #noteUnreadable({ unreadable }: Client): void {
    if (unreadable === null) return;
    this.#log.noteUnreadable(this.#open.some(({ client }) => client.unreadable !== null));
  }

  #sweep(): void {
    const now = this.#log.clock.now();
    for (const { stats } of this.#known.values()) stats?.sweep(now - TROUBLE_MS, now);
  }
}

/** The connections that say what can be done with a program: its open ones, and its newest. */
function clientsOf({ newest, open }: Known): Client[] {
  return [newest, ...[...open].map(({ client }) => client)];
}
