/** The priority group that every pull request of a worker names. */
export const PRIORITY_GROUP = 'workers';

/** The highest priority number. The server accepts 0 to 9. */
const LAST = 9;

/**
 * Returns the priority with which a worker pulls from a partition: 0 if the partition is assigned to it, higher if it
 * is only a standby. The server delivers to the pulling worker with the lowest number. The first standby differs
 * between the partitions of one worker, so that several workers share the load if it dies. The generated worker
 * programs use the same formula.
 *
 * @param worker the worker's number, from 0 to `workers - 1`
 */
export function priorityOf(partition: number, worker: number, workers: number): number {
  const distance = (worker + workers - (partition % workers)) % workers;
  if (distance === 0) return 0;
  return Math.min(LAST, 1 + ((distance + Math.floor(partition / workers)) % (workers - 1)));
}
