import { z } from 'zod';
import type { LessonAction } from './action.ts';

/**
 * How a lesson or lecture can stop nodes: `all` if all replicas of a stream can be down at once, `in-turn` if only one
 * node is down at a time, and `null` if it stops no node.
 */
export const NodeStops = z.enum(['all', 'in-turn']).nullable();
export type NodeStops = z.infer<typeof NodeStops>;

/** The start of the confirmation question that is asked before a lesson or lecture that can empty memory streams. */
export const stopsReplicas = (what: 'lesson' | 'lecture'): string => `The ${what} can stop every replica of a stream`;

const STOPPING = /^(node\.(kill|stop|restart)|rolling-restart|experiment\.run)$/;

/**
 * Estimates how many nodes the actions can stop at once. It looks only at the kinds of the actions, because the nodes
 * that they hit are known only when they run.
 */
export function nodeStopsOf(actions: readonly LessonAction[]): NodeStops {
  const [first, second] = actions.filter((action) => STOPPING.test(action.do));
  if (first === undefined) return null;
  return second !== undefined || first.do === 'experiment.run' ? 'all' : 'in-turn';
}
