import type { Login } from '#broker/cluster/login/index.ts';
import type { Rename } from '../../model/edit-plan.ts';
import type { FanOut } from '../../model/fan-out.ts';
import type { PlayPlan } from '../../model/plan.ts';
import type { Knobs, MessageTrace, PlayedService, PlayStatus } from '../../model/status.ts';

/** The header with the id by which the ledger knows a message. */
export const ID_HEADER = 'Jetlab-Play';
/** The header of a handler's output: the id of its input, and that of the first message of the chain. */
export const CAUSE_HEADER = 'Jetlab-Cause';
/** Follows the id in the header of a message that the user has sent, so that the links keep its calls. */
export const FOLLOWED_MARK = ' followed';
/**
 * The header that marks an ack as sent by a stand-in. Such an ack can still be in transit after the user's program has
 * replaced the stand-in, and must not be counted for the program.
 */
export const STAND_IN_ACK_HEADER = 'Jetlab-Stand-In';

/** The header of a reply that reports a failure, as in the services API. */
export const ERROR_HEADER = 'Nats-Service-Error';

/** Where the stand-ins connect. */
export interface Endpoints {
  /** The client links, for the stand-ins. */
  clientUrls: string[];
  /** The servers' own ports, for measuring. They work while links are cut. */
  directUrls: string[];
  login: Login;
}

/** The part of Play's status that the process of the stand-ins measures. */
export interface Figures extends Pick<
  PlayStatus,
  'measuredAt' | 'scaledDown' | 'flows' | 'streams' | 'balance' | 'times'
> {
  services: Pick<PlayedService, 'name' | 'sent' | 'sentPerSecond' | 'handled' | 'handledPerSecond'>[];
}

/**
 * The requests that the host sends to the stand-ins' process. The process handles one request at a time.
 */
export interface Requests {
  open(endpoints: Endpoints): Promise<null>;
  /** Pauses all that publish until the next `play`, so that no message is on its way while the servers are changed. */
  hold(input: null): Promise<null>;
  /**
   * Applies a plan and the settings of the stand-ins, and resolves when they are in effect. With `plan: null`, the
   * current plan stays.
   */
  play(input: {
    plan: PlayPlan | null;
    renames: Rename[];
    knobs: [service: string, set: Partial<Knobs>][];
    fanOut: FanOut;
  }): Promise<Figures>;
  sendOne(input: {
    subject: string;
    concrete: string | null;
    payload: string | null;
  }): Promise<Omit<MessageTrace, 'steps'>>;
  /** Stops publishing and computes the final balance. */
  finish(input: { timeoutMs: number }): Promise<{ figures: Figures; unchecked: string[] }>;
}

export interface ToStandIns<Name extends keyof Requests = keyof Requests> {
  id: number;
  name: Name;
  input: Parameters<Requests[Name]>[0];
}

export type FromStandIns =
  | { type: 'answer'; id: number; value: unknown }
  | { type: 'refusal'; id: number; reason: string }
  | { type: 'figures'; figures: Figures }
  /** Sent when the ledger has more undelivered or unhandled messages than the process can track. */
  | { type: 'full'; waiting: number };
