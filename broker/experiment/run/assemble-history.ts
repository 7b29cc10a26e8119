import type { History } from '../history/history.ts';
import type { ExperimentFile } from '../model/experiment-file.ts';
import { subjectsOf } from './client-jobs.ts';
import { holdersOf, type ReplicaReports } from './replica-reports.ts';

/**
 * The parts of a history that were recorded during the run, as opposed to those that come from the experiment's file.
 */
type Seen = Omit<History, 'stream' | 'publishers' | 'subjects' | 'consumers' | 'limits'>;

/**
 * Builds the history of a run from what was recorded and from the experiment's file.
 *
 * @param own what each node reported about its own replica, before Jetlab began to read the replicas' messages
 */
export function assembleHistory(file: ExperimentFile, own: ReplicaReports, seen: Seen): History {
  const states = new Map(holdersOf(own).map(([node, { state }]) => [node, state]));
  const { stream, publishers, consumers, limits } = file;
  return {
    ...seen,
    stream: {
      name: stream.name,
      replicas: stream.num_replicas,
      storage: stream.storage,
      duplicateWindowMs: stream.duplicate_window,
    },
    publishers: publishers.map(({ name, window, publishGap }) => ({
      name,
      mode: window === 1 ? 'sync' : 'async',
      publishGapMs: publishGap ?? null,
    })),
    subjects: subjectsOf(file),
    replicas: seen.replicas.map((replica) => {
      const state = states.get(replica.node);
      if (!state) return replica;
      const { messages, first_seq: firstSequence, last_seq: lastSequence } = state;
      return { ...replica, own: { messages, firstSequence, lastSequence } };
    }),
    consumers: consumers.map(({ name, max_deliver: maxDeliver }) => ({ name, maxDeliver })),
    limits: {
      publishGapMs: limits.publishGap ?? null,
      recoveryMs: limits.recovery ?? null,
      wholeAgainMs: limits.whole ?? null,
    },
  };
}
