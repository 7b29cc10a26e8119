import { join } from 'node:path';
import type { ConnectionId } from '#basics/nats/connection.ts';
import type { LogLine } from '#broker/cluster/lab/model/node.ts';
import { connection as connectionPart } from '#features/connection/contract/connection.ts';
import { ConsumerService } from '#features/consumer/service/consumer-service.ts';
import { DeadLetterService } from '#features/consumer/service/dead-letters/dead-letter-service.ts';
import { LossLog } from '#features/consumer/service/loss-log.ts';
import { PlaygroundService } from '#features/consumer/service/playground/playground-service.ts';
import type { Contract, Host } from '#features/contracts.ts';
import { diagnosis as diagnosisPart } from '#features/diagnosis/contract.ts';
import { troubleOf } from '#features/diagnosis/model/consumer/in-list.ts';
import type { Past } from '#features/diagnosis/service/past.ts';
import { serveDiagnosis } from '#features/diagnosis/service/serve-diagnosis.ts';
import type { ActionListener } from '#features/event/service/with-timeline.ts';
import { HealthService, type HealthTimings } from '#features/health/service/health-service.ts';
import { KvService } from '#features/kv/service/kv-service.ts';
import { LiveService } from '#features/message/service/live/live-service.ts';
import { MessageService } from '#features/message/service/message-service.ts';
import { PayloadService } from '#features/message/service/payload/payload-service.ts';
import {
  schemasOf,
  type SchemaRegistry,
  type SchemaSource,
} from '#features/message/service/payload/schema/schema-registry.ts';
import { PublishService } from '#features/message/service/publish/publish-service.ts';
import type { KnownSecrets } from '#features/message/service/secret-values.ts';
import { serveSchedules } from '#features/message/service/serve-schedules.ts';
import { TraceService } from '#features/message/service/trace/trace-service.ts';
import { TransferService } from '#features/message/service/transfer/transfer-service.ts';
import { ObjectService } from '#features/object/service/object-service.ts';
import { SnapshotService } from '#features/stream/service/snapshot/snapshot-service.ts';
import { Transfers } from '#features/stream/service/snapshot/transfers.ts';
import { StreamService } from '#features/stream/service/stream-service.ts';
import type { AccountEditor } from '#features/target/service/account-editor.ts';
import { accountFacts } from '#features/target/service/account-facts.ts';
import { namesAsTheyAre, type SubjectNames } from '#features/target/service/subject-names.ts';
import type { OpenedTarget, Target } from '#features/target/service/target.ts';
import { journalJobs } from '#features/timeline/service/journal-jobs.ts';
import type { Server } from '#platform/nats/dial.ts';
import { createPartOfHost } from '#platform/rpc/create-host.ts';
import { serve, type ItemSource, type Served } from '#platform/rpc/serve.ts';
import type { CoreEntries } from '#platform/workspace/entries.ts';
import type { Journal } from '#platform/workspace/journal.ts';
import type { TargetStore } from '#platform/workspace/lab-store.ts';
import type { WorkspaceFiles } from '#platform/workspace/paths.ts';

export interface TargetServiceOptions {
  target: Target;
  store: TargetStore;
  journal: Journal;
  files: Pick<WorkspaceFiles, 'root' | 'snapshots' | 'backups' | 'schemas' | 'designs'>;
  entries: Pick<CoreEntries, 'searchWorker' | 'payloadWorker' | 'importWorker' | 'designWorker'>;
  extras: AccountEditor | null;
  /** The logs of the servers; `null` if Jetlab cannot read them. */
  log: ItemSource<LogLine> | null;
  past: Past;
  /** Returns the URLs at which applications connect to this target. */
  clientUrls(): string[];
  /** The client links of the nodes that have the account's streams. Only the lab has them. */
  clientLinks?: () => Server[];
  /** Opens a connection to other servers, or the lab if `id` is `null`. */
  open(id: ConnectionId | null): Promise<OpenedTarget>;
  listener?: ActionListener;
  healthTimings?: HealthTimings | undefined;
  /** One extension for each feature that adds its own services to every target. */
  extensions: readonly TargetExtension[];
}

/** What a feature adds to the services of one target. */
export type TargetExtension = (options: Omit<TargetServiceOptions, 'extensions'>) => {
  /**
   * Set if the feature can rename subjects. When a stream is restored that was saved before a rename, `names` supplies
   * its new subjects.
   */
  names?: SubjectNames;
  /**
   * Set if the feature has schemas for payloads. If two features have a schema for the same subject pattern, the
   * feature that is added later wins.
   */
  schemas?: SchemaSource;
  /** Set if the feature knows secrets, which exports then mask. */
  secrets?: KnownSecrets;
  /** Returns the handlers that the feature adds. Called after the target's basic services have been created. */
  serve(services: {
    snapshots: SnapshotService;
    losses: LossLog;
    /** Returns the payload schemas that all features have contributed. */
    schemas(): SchemaRegistry;
    /** The API of all services of this target, through which a feature can call the others. */
    host: Host;
  }): Partial<Served<Contract>>;
};

/**
 * Creates the services for one target: streams, consumers, messages, stores, and those that features add.
 *
 * @param ends the stack that closes them, in reverse order
 */
export function targetServices(options: TargetServiceOptions, ends: AsyncDisposableStack) {
  const { target, store, files, entries, journal, listener = journalJobs(journal) } = options;
  const losses = new LossLog(store);
  const consumers = new ConsumerService({ target, losses, listener, troubleOf });
  const extensions = options.extensions.map((extension) => extension(options));
  const names = extensions.find((extension) => extension.names !== undefined)?.names ?? namesAsTheyAre;
  const schemas = schemasOf(extensions.flatMap((extension) => extension.schemas ?? []).toReversed());
  const secrets = extensions.find((extension) => extension.secrets)?.secrets ?? (() => Promise.resolve([]));
  const snapshots = ends.use(new SnapshotService({ target, dir: files.snapshots, listener, journal, renames: names }));
  const streams = new StreamService({
    target,
    store,
    snapshots,
    names,
    listener,
    transfers: ends.use(new Transfers({ target, journal, dir: files.backups, renames: names })),
    consumersOf: (stream) => consumers.of(stream),
  });
  const live = new LiveService(target, schemas);
  const past: Past = {
    ...options.past,
    snapshots: () => snapshots.list(),
    losses: (stream) => losses.of(stream),
    configOfSnapshot: (id) => snapshots.configOf(id),
  };
  const sources = {
    target,
    streams: () => streams.list,
    extras: options.extras,
    log: options.log,
    past,
    isOwn: options.log !== null,
    losses,
  };
  const diagnosis = serveDiagnosis(sources);
  const publish = new PublishService({
    target,
    store,
    extras: options.extras,
    streams: () => streams.list,
    clientLinks: options.clientLinks,
    predict: async (context) => (await diagnosis['diagnosis.publish'].handler(context, { actor: 'app' })).outcome,
  });
  const playground = new PlaygroundService(target);
  const messages = ends.use(new MessageService({ target, schemas, searchEntry: entries.searchWorker, listener }));
  const payloads = ends.use(
    new PayloadService({
      entry: entries.payloadWorker,
      target,
      schemas,
      schemaDir: files.schemas,
      readMessage: (stream, seq) => messages.payload(stream, seq),
    }),
  );
  const health = new HealthService({ ...sources, timings: options.healthTimings });
  const below = {
    ...serve(
      { 'site.account': connectionPart['site.account'] },
      { 'site.account': () => accountFacts(target.run.account) },
    ),
    ...streams.served,
    ...diagnosis,
    ...health.served,
    ...serve(
      {
        'diagnosis.consumer': diagnosisPart['diagnosis.consumer'],
        'diagnosis.judge': diagnosisPart['diagnosis.judge'],
      },
      {
        'diagnosis.consumer': async (question, caller) =>
          health.withGoneMembers(await diagnosis['diagnosis.consumer'].handler(question, caller), question.stream),
        'diagnosis.judge': async (found, caller) => {
          const verdict = await diagnosis['diagnosis.judge'].handler(found, caller);
          return found.kind === 'publish' ? verdict : health.withGoneMembers(verdict, found.stream);
        },
      },
    ),
    ...consumers.served,
    ...snapshots.served,
    ...live.served,
    ...publish.served,
    ...playground.served,
    ...messages.served,
    ...serveSchedules(target, listener),
    ...payloads.served,
    ...new KvService({ target, snapshots, listener, open: options.open, importWorker: entries.importWorker, secrets })
      .served,
    ...new ObjectService({ target, store, journal, snapshots }).served,
    ...new TransferService({ target, publish, journal, dir: join(files.root, 'transfers'), secrets }).served,
    ...new TraceService({ target, publish }).served,
    ...new DeadLetterService({ target, publish }).served,
  };
  // The features' services are added to this object afterwards, so that one feature can call another feature's services
  // through `host`.
  const served: typeof below & Partial<Served<Contract>> = { ...below };
  const host = createPartOfHost(served, { actor: 'app' });
  Object.assign(served, ...extensions.map((extension) => extension.serve({ snapshots, losses, schemas, host })));
  return { served, streams, names, live, playground, publish, secrets };
}
