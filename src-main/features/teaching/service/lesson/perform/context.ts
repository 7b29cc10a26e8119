import type { Host } from '#features/contracts.ts';
import type { ActionOf, LessonAction } from '../../../model/lesson/action.ts';
import type { Facts } from '../../../model/lesson/facts.ts';
import type { AckOps } from './ack-ops.ts';
import type { Listeners } from './listeners.ts';
import type { Waiter } from './waiter.ts';

/** What the actions of a lesson need. */
export interface LessonContext {
  /** The host. A lesson calls the same commands on it as the screens do. */
  host: Host;
  /**
   * Returns the current facts about the lab. Actions use them to look up nodes, streams and measured values, and to
   * check that they have taken effect.
   */
  facts(): Facts;
  waiter: Waiter;
  ackOps: AckOps;
  listeners: Listeners;
  /**
   * The streams, buckets and subject mappings that the lesson declares. It never creates, changes or deletes others.
   */
  owns: { streams: readonly string[]; buckets: readonly string[]; mappings: readonly string[] };
}

export type Performer<K extends LessonAction['do']> = (action: ActionOf<K>, context: LessonContext) => Promise<void>;
export type Performers = { [K in LessonAction['do']]: Performer<K> };
