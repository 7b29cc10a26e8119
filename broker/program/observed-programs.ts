import { TROUBLE_MS } from '#domain/program/judge.ts';
import type { Ledger } from '#domain/program/ledger.ts';
import type { Program } from '#domain/program/program.ts';
import type { Trip, TripState } from '#domain/program/trip.ts';
import type { Connection, ConnectInfo } from '../link/index.ts';
import { Pages, ProgramStats } from './program-stats.ts';
import { Tap } from './tap.ts';
import { SetTrip } from './trips.ts';

const SWEEP_EVERY_MS = 250;
/** How many program names are remembered. Some programs use a new name for each connection. */
const MAX_PROGRAMS = 200;
const ENCRYPTED = 'encrypted clients';
const NOT_WATCHED: Record<NonNullable<ConnectInfo['opaque']>, string> = {
  tls: 'These connections use TLS, so Jetlab cannot read them.',
  websocket: 'It connects by WebSocket, so Jetlab cannot read its messages.',
  mqtt: 'It connects by MQTT, so Jetlab cannot read its messages.',
};

interface Client {
  number: number;
  node: string;
  connection: Connection;
  opaque: ConnectInfo['opaque'];
  tap: Tap | null;
}

/** The state of one program: all connections with the same connection name. */
interface Known {
  connectInfo: ConnectInfo;
  connectedAt: number;
  clients: Set<Client>;
  /** `broken` counts the program's broken connections, and `reconnects` the new connections that replaced them. */
  broken: number;
  reconnects: number;
  /** Set only while the program's traffic is observed. */
  stats: ProgramStats | null;
}

/**
 * Tracks the user's programs that connect through the client links. Their connection names are always recorded. Their
 * messages are parsed only while a caller watches them, or while a trip is set for one of them.
 */
export class ObservedPrograms {
  readonly #known = new Map<string, Known>();
  readonly #trips = new Map<string, SetTrip>();
  #pages: Pages | null = null;
  #sweeper: NodeJS.Timeout | null = null;
  #isWatching = false;
  #connections = 0;

  /** Registers a client that has sent CONNECT. */
  add(node: string, connection: Connection, connectInfo: ConnectInfo): void {
    const name = nameOf(connectInfo);
    const client: Client = { number: ++this.#connections, node, connection, opaque: connectInfo.opaque, tap: null };
    const known = this.#known.get(name) ?? {
      connectInfo,
      connectedAt: 0,
      clients: new Set(),
      broken: 0,
      reconnects: 0,
      stats: null,
    };
    Object.assign(known, { connectInfo, connectedAt: Date.now() }).clients.add(client);
    if (known.reconnects < known.broken) known.reconnects++;
    this.#known.set(name, known);
    connection.onClosed = (isBroken) => {
      known.clients.delete(client);
      if (isBroken) known.broken++;
      known.stats?.closed(client.number, isBroken);
    };
    if (this.#known.size > MAX_PROGRAMS) this.#forgetOne();
    this.#adjust();
  }

  watch(isOn: boolean): void {
    this.#isWatching = isOn;
    this.#adjust();
  }

  /**
   * Returns the programs that are connected now, or have been connected since observing began. Jetlab's own clients are
   * left out.
   */
  programs(): Program[] {
    return [...this.#known].flatMap(([name, known]) => {
      const { connectInfo, connectedAt, clients, reconnects, stats } = known;
      if (isOwn(name) || stats === null) return [];
      const { lang: language, version } = connectInfo;
      const nodes = [...clients].map(({ node }) => node).toSorted();
      return [
        { ...stats.figures(), language, version, nodes, connectedAt, reconnects, notWatched: whyNotWatched(known) },
      ];
    });
  }

  /** Returns the names of the programs for which a trip can be set, which are those whose traffic can be parsed. */
  names(): string[] {
    return [...this.#known].flatMap(([name, known]) => (whyNotWatched(known) === null ? [name] : []));
  }

  ledger(from: number): Ledger {
    const pages = this.#pages;
    const open = [...this.#known.values()].flatMap(({ clients }) => [...clients].map(({ number }) => number));
    if (pages === null) return { sent: [], taken: [], open, wholeSince: Date.now() };
    const wholeSince = Math.max(pages.since, pages.sent.droppedUntil, pages.taken.droppedUntil);
    return { sent: pages.sent.between(from, Infinity), taken: pages.taken.between(from, Infinity), open, wholeSince };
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

  /**
   * Starts parsing the traffic of each program that is watched or has a trip, and stops parsing the traffic of all
   * other programs.
   */
  #adjust(): void {
    const isOn = this.#isWatching || this.#trips.size > 0;
    if (!isOn && this.#pages === null) return;
    const pages = this.#pages ?? this.#begin();
    for (const [name, known] of this.#known) {
      const trips = [...this.#trips.values()].filter(({ trip }) => trip.program === name);
      const isObserved = trips.length > 0 || (this.#isWatching && !isOwn(name));
      if (!isObserved) known.stats = null;
      else if (known.clients.size > 0) known.stats ??= new ProgramStats(name, pages);
      const { stats } = known;
      if (stats !== null) stats.trips = trips;
      for (const client of known.clients) {
        if (stats === null) client.tap = client.tap?.close() ?? null;
        else if (!stats.isOpen(client.number)) this.#observe(stats, client);
      }
    }
    if (isOn) return;
    clearInterval(this.#sweeper ?? undefined);
    this.#pages = null;
  }

  #observe(stats: ProgramStats, client: Client): void {
    stats.connected(client.number);
    if (client.opaque === null) client.tap = new Tap(stats, client.connection, client.number);
  }

  #begin(): Pages {
    const pages = new Pages();
    let swept = 0;
    this.#sweeper = setInterval(() => {
      pages.setClock();
      pages.allowMarks(SWEEP_EVERY_MS);
      const now = pages.now();
      const sent = Map.groupBy(pages.sent.between(swept, now - TROUBLE_MS), ({ program }) => program);
      swept = now - TROUBLE_MS;
      for (const [name, { stats }] of this.#known) stats?.sweep(sent.get(name) ?? [], swept, now);
    }, SWEEP_EVERY_MS).unref();
    return (this.#pages = pages);
  }

  #forgetOne(): void {
    const [name] = [...this.#known].find(([, { clients }]) => clients.size === 0) ?? [];
    if (name !== undefined) this.#known.delete(name);
  }
}

/**
 * Returns why a program's traffic cannot be observed, or `null` if it can. The program's newest connection and all its
 * open connections must be readable, which rules out TLS, for example.
 */
function whyNotWatched({ connectInfo, clients }: Known): string | null {
  const opaque = [connectInfo, ...clients].find((connection) => connection.opaque !== null)?.opaque;
  return opaque ? NOT_WATCHED[opaque] : null;
}

function nameOf({ name, lang, opaque }: ConnectInfo): string {
  return opaque === 'tls' ? ENCRYPTED : (name ?? `unnamed ${lang ?? 'client'}`).slice(0, 200);
}

/** Whether the name is that of Jetlab's own client: the load, a probe, or a client of an experiment or fault. */
function isOwn(name: string): boolean {
  return name.startsWith('jetlab-');
}
