import { seededRandom } from '#basics/seeded-random.ts';

/** The parts from which `generated-program.ts` builds a program. */
export interface Parts {
  /** The name of the program's connection, from which the names of its streams and subjects are derived. */
  name: string;
  /** How the program gets work. With `loop` (endless) and `job` it makes its own; the other values read a consumer. */
  takes: 'loop' | 'job' | 'consume' | 'next' | 'push';
  /**
   * Who publishes the program's inputs: Jetlab, the program on its own connection, or the program on a second
   * connection (`sibling`).
   */
  fedBy: 'jetlab' | 'itself' | 'sibling';
  order: 'work-first' | 'ack-first' | 'skips-redeliveries';
  /** How the program chooses the Nats-Msg-Id of a result. With `coarse`, two pieces of work sometimes share an id. */
  ids: 'same' | 'none' | 'new' | 'coarse';
  /** What the generated program does when a publish fails. */
  onError: 'retries' | 'ignores' | 'naks';
  workMs: number;
  concurrency: number;
  /**
   * The form of the program's results. A `stamped` payload contains the time. A `numbered` one contains only a counter,
   * and nothing that identifies the input.
   */
  results: 'plain' | 'stamped' | 'numbered' | 'bucket' | 'table' | 'unique-table';
}

/** A line of the log in which a generated program records its own work. */
export interface LogLine {
  at: number;
  /**
   * `tried`: the program began to store the result. `done`: it will not work on the piece again. `row`: it stored the
   * result as a row of its simulated table.
   */
  event: 'tried' | 'done' | 'row';
  piece: string;
}

export function isWorker({ takes }: Parts): boolean {
  return takes !== 'loop' && takes !== 'job';
}

export function usesTable({ results }: Parts): boolean {
  return results === 'table' || results === 'unique-table';
}

/**
 * The parts for a seed. Correct choices are more likely than faulty ones, so that about a third of the programs are
 * correct.
 */
export function partsOf(seed: number): Parts {
  const random = seededRandom(seed * 7_919);
  const pick = <const T>(...choices: [T, ...T[]]): T => choices[Math.floor(random() * choices.length)] ?? choices[0];
  const takes = pick('loop', 'job', 'consume', 'consume', 'next', 'push');
  const common = {
    name: `g${seed}`,
    takes,
    ids: pick('same', 'same', 'same', 'same', 'same', 'none', 'new', 'coarse'),
    concurrency: pick(1, 1, 4),
  };
  if (takes === 'loop' || takes === 'job') {
    const [onError, results] = [pick('retries', 'retries', 'retries', 'ignores'), pick('plain', 'stamped', 'bucket')];
    return { ...common, fedBy: 'itself', order: 'work-first', onError, results, workMs: 40 };
  }
  return {
    ...common,
    fedBy: pick('jetlab', 'jetlab', 'itself', 'sibling'),
    order: pick(
      'work-first',
      'work-first',
      'work-first',
      'work-first',
      'work-first',
      'ack-first',
      'skips-redeliveries',
    ),
    onError: pick('retries', 'retries', 'retries', 'naks', 'naks', 'ignores'),
    results: pick('plain', 'plain', 'stamped', 'stamped', 'numbered', 'bucket', 'table', 'unique-table'),
    workMs: pick(0, 0, 40, 600),
  };
}
