import type { Feature } from '#core/feature.ts';
import { ExperimentService } from './experiment-service.ts';
import { experimentReports } from './recording/from-report.ts';

/** The feature for experiments: planned faults under load, with a verdict. */
export const experiment: Feature = ({
  options,
  workspace,
  log,
  router,
  ends,
  lab,
  faults,
  members,
  versions,
  summary,
  sleeps,
  recordings,
}) => {
  const { files } = workspace;
  const { entries, version } = options;
  const service = new ExperimentService({
    lab,
    faults,
    members,
    versions,
    log,
    version,
    store: workspace.lab,
    entry: entries.experimentClients,
    dirs: { catalogue: entries.catalogue, workspace: files.experiments, runs: files.experimentRuns },
  });
  router.add(ends.use(service).served);
  router
    .source('experiment.status', null)
    .tap?.((now) => summary.change({ experiment: now.at === 'run' && now.run.at !== 'ended' ? now.run.name : null }));
  sleeps.onSlept((from, to) => service.slept(from, to));
  recordings.readReportsWith(experimentReports, (runId) => service.report(runId));
  lab.watch.alsoWatchedBy(() => service.isRunning);
  lab.elections.keepWhile(() => service.isRunning);
};
