import { watchDisk } from '#features/cluster/service/disk-watch.ts';
import { LabAccount } from '#features/cluster/service/lab-account.ts';
import { LabService } from '#features/cluster/service/lab-service.ts';
import { RecordingService } from '#features/recording/service/recording-service.ts';
import { RELEASES_URL, watchReleases } from '#features/settings/service/release-notice.ts';
import { causeOf } from '#features/timeline/model/cause.ts';
import { LabRecorder } from '#features/timeline/service/record-lab.ts';
import { SleepRecorder } from '#features/timeline/service/record-sleep.ts';
import { Recorder } from '#features/timeline/service/recorder.ts';
import { ALIVE_AT_KEY } from '#features/timeline/service/store-keys.ts';
import type { Platform } from './open-platform.ts';

/**
 * How often the host records that it is alive. After a crash, the last such record is taken as the time of the crash.
 */
const ALIVE_EVERY_MS = 5_000;

/** The maximum number of timeline events in the file of one recording. Enough for hours of faults and elections. */
const MAX_EVENTS_SAVED = 50_000;

export type OpenedLab = ReturnType<typeof openLab>;

/** Creates the services for the lab's cluster, its timeline and its recordings. The servers are not started yet. */
export function openLab({ options, workspace, stores, journal, log, ends }: Platform) {
  const recorder = openTimeline({ workspace, stores, ends });
  // The recording service is created before the lab, so that it is closed later and still records how the lab stops.
  const recordings = ends.use(
    new RecordingService({
      dir: workspace.files.recordings,
      workspace: workspace.files.root,
      version: options.version,
      events: (range) => stores.timeline.range({ ...range, limit: MAX_EVENTS_SAVED }).events,
    }),
  );
  const listener = new LabRecorder(recorder, Date.now, journal);
  const sleeps = ends.use(new SleepRecorder(recorder));
  const lab = ends.use(
    new LabService({
      workspace,
      fixedPort: () => stores.settings.read().portBase,
      log,
      listener,
      entry: options.entries.brokerHost,
      cacheDir: options.cacheDir,
      bundledDir: options.bundledDir,
      env: options.env ?? process.env,
      firstPort: options.firstPort,
      timings: options.timings,
      elections: options.elections,
    }),
  );
  ends.use(watchDisk(workspace, lab.status));
  ends.defer(
    watchReleases({
      url: RELEASES_URL,
      version: options.version,
      isWanted: () => stores.settings.read().looksForReleases,
      store: workspace.lab,
      notices: lab.status.notices,
    }),
  );
  return { lab, recorder, recordings, listener, sleeps, account: new LabAccount(lab, workspace.setup) };
}

function openTimeline({ workspace, stores, ends }: Pick<Platform, 'workspace' | 'stores' | 'ends'>): Recorder {
  const recorder = new Recorder(stores.timeline, causeOf);
  recorder.endSpansOf(Math.max(workspace.lab.read(ALIVE_AT_KEY) ?? 0, stores.timeline.lastKnownTime() ?? 0));
  ends.defer(() => recorder.endSpans(Date.now()));
  const stillAlive = setInterval(() => workspace.lab.write(ALIVE_AT_KEY, Date.now()), ALIVE_EVERY_MS);
  ends.defer(() => clearInterval(stillAlive));
  return recorder;
}
