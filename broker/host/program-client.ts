import { z } from 'zod';
import type { Ledger } from '#domain/program/ledger.ts';
import { Program } from '#domain/program/program.ts';
import { TripState, type Trip } from '#domain/program/trip.ts';
import type { Request } from './protocol.ts';

/** Lets the host ask the broker host about the user's programs, whose traffic passes the client links. */
export class ProgramClient {
  readonly #ask: (request: Request) => Promise<unknown>;
  #watchers = 0;

  constructor(ask: (request: Request) => Promise<unknown>) {
    this.#ask = ask;
  }

  /**
   * Makes the client links parse and record the traffic of programs. Returns a function that ends this watch. Recording
   * continues until every caller has ended its watch.
   */
  async watch(): Promise<() => void> {
    this.#watchers++;
    let isOver = false;
    const stop = (): void => {
      if (!isOver && --this.#watchers === 0) this.#ask({ do: 'watch-programs', isOn: false }).catch(() => undefined);
      isOver = true;
    };
    await this.#ask({ do: 'watch-programs', isOn: true });
    return stop;
  }

  /** Returns the programs whose traffic is being recorded. */
  async list(): Promise<Program[]> {
    return z.array(Program).parse(await this.#ask({ do: 'programs' }));
  }

  /**
   * Returns the names of all programs that have connected and whose traffic can be parsed, even if it is not being
   * recorded.
   */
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
