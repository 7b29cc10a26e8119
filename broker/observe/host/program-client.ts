import { randomUUID } from 'node:crypto';
import { setTimeout as delay } from 'node:timers/promises';
import { z } from 'zod';
import { TripState, type Trip } from '#broker/cluster/fault/model/trip.ts';
import type { Wait } from '#broker/cluster/host/client.ts';
import type { ObservedPublish } from '../program/index.ts';
import { Debugged, NEXT_PULL_MS, type DebugMode, type RepeatedMessage } from '../program/model/debug.ts';
import type { Ledger } from '../program/model/ledger.ts';
import { Program } from '../program/model/program.ts';
import type { NamedGroup } from '../program/process-names.ts';
import { ObservedPublishes, type Request } from './requests.ts';

/** Both methods return the publishes since the last call. */
export interface PublishCounts {
  take(): Promise<ObservedPublish[]>;
  end(): Promise<ObservedPublish[]>;
}

type Ask = (request: Request, wait?: Wait) => Promise<unknown>;

/** Lets the host ask the broker host about the user's programs, whose traffic passes the client links. */
export class ProgramClient {
  readonly #ask: Ask;
  readonly #watches = new Set<{ needs: 'counts' | 'ledger' }>();

  constructor(ask: Ask) {
    this.#ask = ask;
  }

  /**
   * Makes the client links count the messages of programs, and hold a ledger of them for a verdict. Returns a function
   * that ends this watch. The links go on until every caller has ended its watch.
   *
   * @param needs with `counts`, a verdict has only what the call log keeps, and fast programs are not slowed down
   */
  async watch(needs: 'counts' | 'ledger' = 'ledger'): Promise<() => void> {
    const own = { needs };
    const tell = () => {
      const all = [...this.#watches].map((watch) => watch.needs);
      return this.#ask({ do: 'watch-programs', watch: all.includes('ledger') ? 'ledger' : (all[0] ?? 'none') });
    };
    this.#watches.add(own);
    await tell();
    return () => void (this.#watches.delete(own) && tell().catch(() => undefined));
  }

  /** Begins to count what all connections publish, Jetlab's load too. */
  async hear(): Promise<PublishCounts> {
    const id = randomUUID();
    const counts = async (request: Request) => ObservedPublishes.parse(await this.#ask(request));
    await this.#ask({ do: 'hear', id });
    return { take: () => counts({ do: 'hear', id }), end: () => counts({ do: 'end-hearing', id }) };
  }

  /** Returns what applications publish during the next `forMs` milliseconds, at most 5 s. */
  async hearFor(forMs: number): Promise<ObservedPublish[]> {
    const hearing = await this.hear();
    await delay(forMs);
    return (await hearing.end()).filter(({ subject }) => subject !== '');
  }

  /** Returns the programs that are being watched. */
  async list(): Promise<Program[]> {
    return z.array(Program).parse(await this.#ask({ do: 'programs' }));
  }

  /** Returns the names of all programs that have connected and for which a trip can be set, watched or not. */
  async names(): Promise<string[]> {
    return z.array(z.string()).parse(await this.#ask({ do: 'program-names' }));
  }

  /**
   * Returns the traffic recorded since `from`, in milliseconds since the epoch. The entries are not validated: there
   * can be 200,000, and they come from Jetlab's own process.
   */
  async ledger(from: number): Promise<Ledger> {
    return (await this.#ask({ do: 'ledger', from })) as Ledger;
  }

  /** Names the process groups of started programs. All connections that one opens are that program. */
  async setGroups(groups: NamedGroup[]): Promise<void> {
    await this.#ask({ do: 'set-groups', groups });
  }

  /** Sets the programs that are in debug mode. */
  async setDebugged(modes: [name: string, mode: DebugMode][]): Promise<void> {
    await this.#ask({ do: 'set-debugged', modes });
  }

  async debugged(): Promise<Debugged[]> {
    return z.array(Debugged).parse(await this.#ask({ do: 'debugged' }));
  }

  /**
   * Delivers the message of a call again to its program, and returns the id of the new call.
   *
   * @param stored the message as its stream has it, for the case that the log lacks a part
   */
  async deliverAgain(call: number, stored: RepeatedMessage | null, signal?: AbortSignal): Promise<number> {
    return z.number().parse(await this.#ask({ do: 'deliver-again', call, stored }, { waitsMs: NEXT_PULL_MS, signal }));
  }

  async setTrip(id: string, trip: Trip): Promise<void> {
    await this.#ask({ do: 'set-trip', id, trip });
  }

  async tripState(id: string): Promise<TripState> {
    return TripState.parse(await this.#ask({ do: 'trip-state', id }));
  }

  /** Removes the trip, and returns the messages that it has hit. */
  async endTrip(id: string): Promise<TripState> {
    return TripState.parse(await this.#ask({ do: 'end-trip', id }));
  }
}
