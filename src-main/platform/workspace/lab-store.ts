import type { Database } from 'better-sqlite3';
import { z } from 'zod';
import { Injection } from '#domain/lab/fault.ts';
import { NodeName } from '#domain/lab/node.ts';
import { KeptLoss } from '#features/consumer/model/retained.ts';
import { Reported } from '#features/health/model/alert.ts';
import { Snooze } from '#features/health/model/snooze.ts';
import { CurrentState } from '#features/lab-state/model/lab-state.ts';
import { PublishHistoryEntry, SavedTemplate } from '#features/message/model/publish.ts';
import { MetricsAddress } from '#features/metrics/model/address.ts';
import { LastKnownStream } from '#features/stream/model/stream.ts';
import { ConfigTemplate } from '#features/stream/model/template.ts';
import { DeferredWrites } from './deferred-writes.ts';
import { OpenLesson } from './learner-store.ts';
import { parseJson, StateRows } from './state-rows.ts';

/**
 * The last known state of a stream, including its replicas. While no server responds, Jetlab uses it to show what
 * wiping a node would lose. Fields not listed here are optional, because older versions of Jetlab did not save them.
 */
export const SeenStream = LastKnownStream.partial().extend({
  name: z.string(),
  messages: z.number().nullable(),
  bytes: z.number().nullable(),
  replicas: z.array(NodeName),
});
export type SeenStream = z.infer<typeof SeenStream>;

/** Identifies the chunks of one object in an object store, and the subject of the object's metadata. */
const Chunks = z.object({ bucket: z.string(), nuid: z.string(), subject: z.string().optional() });

const shapes = {
  /** The first port of the port range that the lab used last. */
  'port-base': z.number().int(),
  /** The address that Prometheus scrapes, and whether it is enabled. */
  metrics: MetricsAddress.omit({ problem: true }),
  streams: z.array(SeenStream),
  /**
   * When a host was last running in this workspace, to within seconds. After a crash, timeline events that were still
   * in progress get this as their end.
   */
  'alive-at': z.number(),
  /** When Jetlab last checked for a newer release. */
  'release-asked-at': z.number(),
  'config-templates': z.array(ConfigTemplate),
  /** The lab state that was saved or restored last; `null` after a reset. */
  'current-state': CurrentState.nullable(),
  /** Messages that the user published, without the values of secret headers. */
  'publish-templates': z.array(SavedTemplate),
  'publish-history': z.array(PublishHistoryEntry),
  /**
   * Object store chunks that Jetlab still has to delete. `object-removals` lists those of deleted objects, and
   * `object-uploads` those of unfinished uploads.
   */
  'object-removals': z.array(Chunks),
  'object-uploads': z.array(Chunks),
  /**
   * The stream that an experiment is using. Jetlab stores this entry before it creates the stream, so that it can
   * delete the stream after a crash.
   */
  'experiment-stream': z.object({ runId: z.string(), name: z.string(), stream: z.string() }).nullable(),
  /** Poison messages that Jetlab must delete. */
  'poison-messages': z.array(z.object({ stream: z.string(), sequence: z.number().int(), mark: z.string() })),
  /** Messages that a stream deleted because one of its consumers was changed, newest first. */
  'consumer-losses': z.array(KeptLoss),
  /** The health problems that the user was notified of, so that they are not reported again after a restart. */
  alerts: z.array(Reported),
  snoozes: z.array(Snooze),
  /** The lecture in progress, with what it has changed in the lab, so that Jetlab can undo that even after a crash. */
  'open-lecture': OpenLesson.nullable(),
  /** How long each scene (section) of a lecture took in earlier runs, in milliseconds. */
  'scene-times': z.record(z.string(), z.array(z.object({ begin: z.number(), act: z.number() }))),
  /**
   * `injections` are the active and recent faults. `touched` are the nodes whose stored data a fault has changed, and
   * that have not recovered since.
   */
  faults: z.object({ injections: z.array(Injection), touched: z.array(NodeName) }),
};
type Shapes = typeof shapes;

/**
 * The keys of data that the user saves explicitly. Such data is written at once and never queued, because the user must
 * learn if saving fails.
 */
const SAVED_BY_USER: ReadonlySet<keyof Shapes> = new Set([
  'config-templates',
  'publish-templates',
  'snoozes',
  'metrics',
]);

/**
 * A small key-value store in the database, for what the lab remembers across restarts. The lab's topology and logins
 * are kept separately, in `LabSetupStore`.
 */
export class LabStore {
  readonly #rows: StateRows;
  readonly #writes: DeferredWrites;
  /** The JSON texts that are not written to the database yet, by key. */
  readonly #unsaved = new Map<string, string>();

  constructor(database: Database, writes = new DeferredWrites()) {
    this.#rows = new StateRows(database);
    this.#writes = writes;
  }

  /** Returns a stored value; `null` if there is none, or if it is not valid. */
  read<K extends keyof Shapes>(key: K): z.output<Shapes[K]> | null {
    const shape: z.ZodType<z.output<Shapes[K]>> = shapes[key] as never;
    return parseJson(shape, this.#unsaved.get(key) ?? this.#rows.get(key));
  }

  write<K extends keyof Shapes>(key: K, value: z.input<Shapes[K]>): void {
    const text = JSON.stringify(value);
    if (SAVED_BY_USER.has(key)) return this.#rows.put({ [key]: text });
    this.#unsaved.set(key, text);
    this.#writes.run(() => {
      this.#rows.put({ [key]: text });
      this.#unsaved.delete(key);
    }, key);
  }
}

/** The store in which services keep data about their target, the lab or a connection. */
export type TargetStore = Pick<LabStore, 'read' | 'write'>;
