import type { LabShape } from '#broker/cluster/lab/model/lab-shape.ts';
import type { Actor, NodeName } from '#broker/cluster/lab/model/node.ts';
import type { EventKind } from '../model/event-kinds.ts';
import type { TimelineEvent } from '../model/event.ts';

/** An action of a user that is recorded on the timeline. */
export type TimelineAction =
  | { kind: 'lab.start' | 'lab.stop' | 'lab.reset' | 'lab.writeOwnConfig' | 'limits.write'; by: Actor }
  /** `access.restart` is a change of the access settings that needs a restart of the servers. */
  | { kind: 'access.write' | 'access.restart'; by: Actor }
  /** Each entry of `changes` names a server listener and its new setting, such as "MQTT: open". */
  | { kind: 'listener.write'; by: Actor; changes: string[] }
  | { kind: 'labState.save' | 'labState.restore' | 'labState.make'; by: Actor; name: string }
  | { kind: 'lab.resize'; by: Actor; size: LabShape }
  | { kind: 'recovery.takeOver'; by: Actor; stream: string; copy: string }
  | { kind: 'lab.setPersistence'; by: Actor; persistence: 'persistent' | 'ephemeral' }
  /** Actions that break a running node, such as a kill, are not listed here. They reach the timeline as faults. */
  | { kind: 'node.start' | 'node.stop' | 'node.resume' | 'node.wipe'; by: Actor; node: NodeName }
  | {
      kind: 'stream.create' | 'stream.update' | 'stream.purge' | 'stream.seal' | 'stream.restore' | 'stream.remove';
      by: Actor;
      stream: string;
      /** The messages that it concerns, such as "on orders.eu". */
      part?: string;
    }
  | { kind: 'message.remove'; by: Actor; stream: string; seq: number; secure: boolean }
  | {
      kind:
        | 'consumer.create'
        | 'consumer.update'
        | 'consumer.remove'
        | 'consumer.pause'
        | 'consumer.resume'
        | 'consumer.reset'
        | 'consumer.unpin';
      by: Actor;
      stream: string;
      consumer: string;
    }
  | { kind: 'raft.stepDown'; by: Actor; group: string; from: NodeName | null; preferred: NodeName | null };

/** An action of a user that takes a while, and may be left half done. */
export interface Job {
  kind: EventKind;
  /** The title on the timeline, such as "Import of 1,204 keys into fleet". */
  title: string;
  stream: string;
  by: Actor;
}

/** How a job ended. `title` replaces the job's title on the timeline, for example to say that the job failed. */
export interface JobOutcome {
  title: string;
  hasFailed: boolean;
}

/** Derives further facts for the event of an action from its result. */
export type FactsOf<T> = (result: T) => TimelineEvent['facts'];

/** Callbacks that report how a user's action ended. Only the first call of either one counts. */
export interface ActionEnd {
  /** @param facts what is known only from the result of the action */
  done(facts?: TimelineEvent['facts']): void;
  refused(error: unknown): void;
}

/** Receives the actions of users, for the timeline. */
export interface ActionListener {
  /** Called before the action begins. Until its end is reported, the action counts as unfinished. */
  onAction(action: TimelineAction): ActionEnd;
  /**
   * Called before a job begins. When the job has ended, call the returned function with a sentence about its result.
   */
  onJob(job: Job): (result: string, outcome?: JobOutcome) => void;
}

export const noListener: ActionListener = { onAction: () => ({ done() {}, refused() {} }), onJob: () => () => {} };

/**
 * Runs an action of a user and records it on the timeline. Notifies the listener before the action, and again when it
 * has ended.
 */
export async function withTimeline<T>(
  listener: ActionListener,
  action: TimelineAction,
  run: () => Promise<T>,
  factsOf?: FactsOf<T>,
): Promise<T> {
  const end = listener.onAction(action);
  try {
    const result = await run();
    end.done(factsOf?.(result));
    return result;
  } catch (error) {
    end.refused(error);
    throw error;
  }
}
