import { join } from 'node:path';
import type { Actor } from '#broker/cluster/lab/model/node.ts';
import { usualReplicasOf } from '#broker/cluster/lab/model/topology.ts';
import { AccessService } from '#features/access/service/access-service.ts';
import { CalloutService } from '#features/access/service/callout/callout-service.ts';
import { clientUrls, reachableUrl } from '#features/cluster/model/client-urls.ts';
import { reportCrashLosses } from '#features/cluster/service/crash-losses.ts';
import { OwnConfig } from '#features/cluster/service/own-config.ts';
import { serveLab } from '#features/cluster/service/serve-lab.ts';
import { ServerVersions } from '#features/cluster/service/server-versions.ts';
import { SummarySource } from '#features/cluster/service/summary-source.ts';
import { contract } from '#features/contracts.ts';
import { ElectionService } from '#features/election/service/election-service.ts';
import { FaultService } from '#features/fault/service/fault-service.ts';
import { RecoveryService } from '#features/fault/service/recovery/recovery-service.ts';
import { AlertService } from '#features/health/service/alert-service.ts';
import { HistoryService } from '#features/history/service/history-service.ts';
import { HistoryStore } from '#features/history/service/history-store.ts';
import { LabStateService } from '#features/lab-state/service/lab-state-service.ts';
import { requireIdle } from '#features/lab-state/service/require-idle.ts';
import { requireNoMove } from '#features/lab-state/service/require-no-move.ts';
import { LimitsService } from '#features/limits/service/limits-service.ts';
import { ListenerService } from '#features/listener/service/listener-service.ts';
import { LoadService } from '#features/load/service/load-service.ts';
import { LoadRecorder } from '#features/load/service/record-load.ts';
import { MemberService } from '#features/member/service/member-service.ts';
import type { ServeMetrics } from '#features/metrics/service/metrics-server.ts';
import { MetricsService } from '#features/metrics/service/metrics-service.ts';
import { loginVariables } from '#features/program/model/variables.ts';
import { CallService } from '#features/program/service/call-service.ts';
import { DebugService } from '#features/program/service/debug-service.ts';
import { ProgramService } from '#features/program/service/program-service.ts';
import { Runner } from '#features/program/service/runner/runner.ts';
import { serveSettings } from '#features/settings/service/serve-settings.ts';
import { readStream } from '#features/stream/service/read-stream.ts';
import { FaultRecorder } from '#features/timeline/service/record-faults.ts';
import { recordRefusedLogins } from '#features/timeline/service/record-logins.ts';
import { recordMemberChange } from '#features/timeline/service/record-members.ts';
import { ProgramRecorder } from '#features/timeline/service/record-programs.ts';
import { serveTimeline } from '#features/timeline/service/serve-timeline.ts';
import { serveTraces } from '#features/trace/service/serve-traces.ts';
import type { OpenedLab } from './open-lab.ts';
import type { Platform } from './open-platform.ts';
import type { OpenedServers } from './open-servers.ts';
import { reportInterrupted } from './report-interrupted.ts';

export type LabTools = Awaited<ReturnType<typeof openLabTools>>;

export interface LabToolOptions {
  serveMetrics: ServeMetrics;
}

/** Opens the services that work only on the lab's cluster: load, faults, saved states, logins and history. */
export async function openLabTools(
  { options, workspace, stores, journal, log, router, ends }: Platform,
  opened: OpenedLab,
  { remotes, streams, names, publish, clientLinks }: OpenedServers,
  toolOptions: LabToolOptions & { shutdown(by: Actor): void },
) {
  const { lab, recorder, recordings, listener, account } = opened;
  const { entries } = options;
  const store = workspace.lab;
  const leaderOf = (group: string) => lab.status.group(group)?.leader ?? null;
  const load = new LoadService({
    entry: entries.load,
    servers: clientLinks,
    login: () => lab.run.logins.account,
    account: () => lab.run.account,
    streams: async (wanted) => {
      if (streams.list.some(({ name }) => name === wanted)) return streams.list;
      // Asks the server, because a stream can be missing from the polled list just after the lab has started.
      const { name, subjects } = (await readStream(lab.run.account, wanted)).config;
      return [{ name, subjects: subjects ?? [] }];
    },
    limits: () => lab.runOrNull?.limits,
    listener: new LoadRecorder(recorder, leaderOf),
  });
  lab.beforeStop(() => load.close());
  const versions = new ServerVersions({ lab, prove: (recipe, by) => faults.prove(recipe, by) });
  const faults: FaultService = new FaultService({
    lab,
    store,
    log,
    clientEntry: entries.faultClient,
    useServer: (nodes, version) => versions.lend(nodes, version),
    loadNode: () => (load.status.at === 'running' ? load.status.figures.node : null),
    listener: new FaultRecorder(recorder),
  });
  const labStates = ends.use(
    new LabStateService({
      lab,
      workspace,
      listener,
      readyMadeDir: entries.labStates,
      streams: () => streams.list,
      hostFor: (actor) => router.hostFor(actor),
    }),
  );
  lab.clientBlock.before(() => publish.close());
  router.guard((name) => requireNoMove(lab, name));
  reportInterrupted(journal, opened, await labStates.open());
  reportCrashLosses(lab, store);
  const access = new AccessService({
    lab,
    workspace,
    listener,
    requireMappings: (next) => names.requireMappings(next),
    requireIdle: (action, by) => requireIdle(router.hostFor(by), action),
    moveTo: (next, by, acceptsLoss) => labStates.changeAccess(next, by, acceptsLoss),
  });
  const listeners = new ListenerService({
    lab,
    setup: workspace.setup,
    timeline: listener,
    loginHelp: (user) => access.helpFor(user),
    requireIdle: (action, by) => requireIdle(router.hostFor(by), action),
  });
  const callout = new CalloutService({ lab, workspace, onRefused: recordRefusedLogins(recorder) });
  const limits = new LimitsService({
    lab,
    setup: workspace.setup,
    listener,
    requireIdle: (action, by) => requireIdle(router.hostFor(by), action),
    open: (id) => remotes.open(id),
  });
  account.onWritten(() => access.changed());
  account.loginHelp = () => access.help;
  const history = ends.use(
    new HistoryService({
      lab,
      store: new HistoryStore(workspace.database, workspace.writes),
      events: (range) => stores.timeline.eachIn(range),
      onTrouble: (error) => log.write('warn', 'Jetlab could not keep the history', { text: String(error) }),
    }),
  );
  const elections = ends.use(new ElectionService(lab, (election) => listener.onElectionObserved(election)));
  const metrics = ends.use(new MetricsService({ lab, store, serve: toolOptions.serveMetrics }));
  const summary = new SummarySource({
    lab: lab.status.snapshot,
    faults: faults.served['fault.injections'].handler(null),
    load: load.served['load.status'].handler(null),
  });
  const members = new MemberService({
    lab,
    load,
    seenStreams: () => streams.seen,
    experiment: () => summary.value.value.experiment,
    record: (operation, by) => recordMemberChange(recorder, journal, operation, by),
  });
  router.addEverywhere(
    serveSettings({
      files: workspace.files,
      store: stores.settings,
      newestEvents: (limit) => stores.timeline.range({ from: 0, to: Date.now(), limit }).events,
      options,
      lab: () => lab.status.snapshot.value,
    }),
  );
  router.addEverywhere(
    new AlertService({
      store,
      lab: lab.status.snapshot,
      summary: summary.value,
      report: router.source('health.report', null),
      others: remotes.reporting,
      connections: router.source('connection.list', null),
      settings: router.source('settings.value', null),
      faults: faults.served['fault.injections'].handler(null),
    }).served,
  );
  const calls = ends.use(
    new CallService({
      lab,
      settings: router.source('settings.value', null),
      trace: (draft) => router.hostFor('app').call('trace.publish', { draft, isOnlyTraced: true }),
    }),
  );
  const runner = ends.use(
    new Runner({
      lab,
      file: join(workspace.files.root, 'programs.json'),
      shellReady: options.shellReady,
      variablesFor: async (user) => {
        const addresses = await router.hostFor('app').call('listener.addresses', null);
        const [webSocket] = addresses.find(({ name }) => name === 'websocket')?.urls ?? [];
        return {
          NATS_URL: reachableUrl(lab.status.snapshot.value),
          ...(webSocket && { NATS_WS_URL: webSocket }),
          ...loginVariables(access.helpFor(user)),
        };
      },
    }),
  );
  router.onAnswered(({ name, answer }) => {
    if (answer.ok && name === 'lab.stop') void runner.stopAll();
    // A program whose user is gone keeps what it has, and its row shows how it ends.
    if (answer.ok && name.startsWith('access.')) runner.renewLogins().catch(() => undefined);
  });
  const experiment = {
    subscribe: (deliver: (name: string | null) => void) =>
      summary.value.subscribe((value) => deliver(value.experiment)),
  };
  router.add({
    ...serveLab({
      lab,
      versions,
      listener,
      ownConfig: new OwnConfig(lab, workspace.setup),
      summary: summary.value,
      shutdown: toolOptions.shutdown,
      inject: (input, by) => faults.inject(input, by),
      seenStreams: () => streams.seen,
    }),
    'site.help': {
      spec: contract['site.help'],
      handler: () => {
        const snapshot = lab.status.snapshot.value;
        return {
          servers: clientUrls(snapshot),
          login: access.help,
          replicas: usualReplicasOf({ kind: 'lab' }, snapshot),
        };
      },
    },
    ...load.served,
    ...faults.served,
    ...members.served,
    ...ends.use(new ProgramService(lab, new ProgramRecorder(recorder, leaderOf))).served,
    ...calls.served,
    ...runner.served,
    ...ends.use(new DebugService({ lab, recorder, experiment, named: () => runner.names })).served,
    ...serveTraces({
      lab,
      timeline: stores.timeline,
      root: workspace.files.root,
      isLogOn: () => stores.settings.read().callLog,
    }),
    ...labStates.served,
    ...access.served,
    ...listeners.served,
    ...callout.served,
    ...limits.served,
    ...history.served,
    ...elections.served,
    ...metrics.served,
    ...recordings.served,
    ...new RecoveryService({ lab, publish, listener }).served,
    ...serveTimeline(recorder, stores.timeline),
  });
  // During a load or a fault, the lab is polled as often as if a window were subscribed.
  lab.watch.alsoWatchedBy(() => load.status.at === 'running' || faults.set.length > 0);
  lab.elections.keepWhile(() => faults.set.length > 0 || elections.isWatched);
  return { load, faults, members, versions, summary, metrics, runner };
}
