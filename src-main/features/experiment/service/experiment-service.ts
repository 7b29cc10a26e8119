import { randomUUID } from 'node:crypto';
import { cpus } from 'node:os';
import { commandError } from '#basics/errors/command-errors.ts';
import { NAMED_SHAPES, sitesOf } from '#broker/cluster/lab/model/lab-shape.ts';
import type { Actor } from '#broker/cluster/lab/model/node.ts';
import { restoreSize } from '#broker/cluster/member/index.ts';
import { mapNodeNames } from '#broker/cluster/member/model/map-node-names.ts';
import {
  ExperimentRunner,
  faultAimsOf,
  reportOf,
  reportPage,
  RunTracker,
  scheduleOf,
} from '#broker/experiment/index.ts';
import { experimentError } from '#broker/experiment/model/errors.ts';
import { isMemberStep, type ExperimentFile } from '#broker/experiment/model/experiment-file.ts';
import {
  type ExperimentEntry,
  type ExperimentRun,
  type ExperimentStatus,
  type RunSummary,
} from '#broker/experiment/model/experiment.ts';
import type { CoreServices } from '#core/feature.ts';
import type { LabService } from '#features/cluster/service/lab-service.ts';
import type { ServerVersions } from '#features/cluster/service/server-versions.ts';
import type { InputOf } from '#features/contracts.ts';
import { Cell } from '#platform/rpc/cell.ts';
import { requireConfirmed } from '#platform/rpc/require-confirmed.ts';
import { endWithCaller, serve, type Served } from '#platform/rpc/serve.ts';
import type { AppLog } from '#platform/workspace/app-log.ts';
import type { LabStore } from '#platform/workspace/lab-store.ts';
import { experiment } from '../contract.ts';
import { ExperimentFiles, isDestructive, needsOf } from './experiment-files.ts';
import { parseExperiment, remarksOf, warningsOf } from './file/parse-experiment.ts';
import { labContext } from './lab-context.ts';
import { MadeStream } from './made-stream.ts';
import { removeGuests } from './remove-guests.ts';
import { RunArchive } from './run-archive.ts';

export interface ExperimentServiceOptions {
  lab: LabService;
  faults: CoreServices['faults'];
  members: CoreServices['members'];
  versions: ServerVersions;
  store: LabStore;
  log: AppLog;
  /** The entry file of the process that runs the experiment's clients. */
  entry: string;
  dirs: { catalogue: string; workspace: string; runs: string };
  version: string;
}

interface Running {
  runner: ExperimentRunner;
  tracker: RunTracker;
  stop: AbortController;
  over: Promise<void>;
}

/** Runs experiments on the lab, one at a time, and serves the reports of earlier ones. */
export class ExperimentService {
  readonly served: Served<typeof experiment>;
  readonly #options: ExperimentServiceOptions;
  readonly #files: ExperimentFiles;
  readonly #archive: RunArchive;
  readonly #made: MadeStream;
  readonly #status = new Cell<ExperimentStatus>({ at: 'idle' });
  readonly #runs: Cell<RunSummary[]>;
  readonly #entries: Cell<ExperimentEntry[]>;
  #running: Running | null = null;

  constructor(options: ExperimentServiceOptions) {
    const { dirs } = options;
    this.#options = options;
    this.#files = new ExperimentFiles(dirs);
    this.#archive = new RunArchive(dirs.runs);
    this.#made = new MadeStream(options);
    this.#runs = new Cell(this.#archive.summaries);
    const publishFiles = (): void => {
      if (this.#entries.isWatched) this.#entries.set(this.#files.entries());
    };
    this.#entries = new Cell<ExperimentEntry[]>([], { onWatched: this.#files.follow(publishFiles) });
    options.lab.beforeStop(() => this.#abandon());
    this.served = serve(experiment, {
      'experiment.status': () => this.#status,
      'experiment.runs': () => this.#runs,
      'experiment.files': () => this.#files.whenLoaded(this.#entries),
      'experiment.read': ({ file, from }) => ({ text: this.#files.read(file, from) }),
      'experiment.save': ({ file, text }) => {
        this.#files.save(file, text);
        publishFiles();
        return parseExperiment(text, this.#nodes).problems;
      },
      'experiment.open': ({ path }) => {
        const file = this.#files.open(path);
        publishFiles();
        return { file };
      },
      'experiment.remove': ({ file }) => {
        this.#files.remove(file);
        publishFiles();
      },
      'experiment.check': ({ text }) => parseExperiment(text, this.#nodes).problems,
      'experiment.warnings': ({ text }) => remarksOf(text),
      'experiment.start': (input, caller) => {
        const { runId } = this.start(input, caller.actor);
        endWithCaller(caller, () => this.#running?.tracker.run.runId === runId && this.#running.stop.abort());
        return { runId };
      },
      'experiment.checkStart': ({ text, confirm }) => ({
        aims: faultAimsOf(mapNodeNames(this.#requireStartable(text, confirm), this.#options.lab.status.snapshot.value)),
        warnings: warningsOf(text),
      }),
      'experiment.stop': () => {
        if (!this.#running) throw experimentError('experiment-not-running', {});
        this.#running.stop.abort();
      },
      'experiment.run': ({ runId }) => this.#archive.read(runId),
      'experiment.report': ({ runId, as }) => ({ text: this.#archive.readReport(runId, as) }),
    });
  }

  /**
   * @throws JetlabError `experiment-invalid`, `experiment-running`, `experiment-needs-whole`, `experiment-too-wide`,
   *   `experiment-needs-logins`, `confirmation-mismatch`, `lab-not-running`
   */
  start({ text, seed, confirm, leader, peers }: InputOf<'experiment.start'>, by: Actor): { runId: string } {
    const file = this.#requireStartable(text, confirm);
    return this.#launch(text, mapNodeNames(file, this.#options.lab.status.snapshot.value), seed ?? file.seed, by, {
      leader,
      peers,
    });
  }

  #requireStartable(text: string, confirm: string | undefined): ExperimentFile {
    const { file, problems } = parseExperiment(text);
    if (file === null) throw experimentError('experiment-invalid', { name: 'the experiment', problems });
    if (this.#running) throw experimentError('experiment-running', { name: this.#running.tracker.run.name });
    this.#requireWhole();
    this.#requireNodes(file);
    this.#requireLogins(file);
    if (!isDestructive(file)) return file;
    if (confirm === undefined) throw commandError('confirmation-mismatch', { expected: file.name, isMissing: true });
    requireConfirmed(confirm, file.name);
    return file;
  }

  get isRunning(): boolean {
    return this.#running !== null;
  }

  /** Tells the running experiment that the computer slept between these times, in milliseconds since the epoch. */
  slept(from: number, to: number): void {
    this.#running?.tracker.slept(from, to);
  }

  /**
   * Returns the JSON report of a run.
   *
   * @throws JetlabError `experiment-unknown`
   */
  report(runId: string): string {
    return this.#archive.readReport(runId, 'json');
  }

  [Symbol.dispose](): void {
    this.#files[Symbol.dispose]();
  }

  async #abandon(): Promise<void> {
    // Drop the experiment's faults without undoing them, because the servers are about to stop anyway.
    if (this.#running) this.#options.faults.end();
    this.#running?.runner.abandon();
    await this.#running?.over;
  }

  get #nodes(): number {
    return this.#options.lab.status.nodes.length;
  }

  #requireWhole(): void {
    const { lab, faults } = this.#options;
    // Throws an error with the reason if the lab is not running.
    lab.requireRunning();
    const [fault] = faults.set;
    if (fault) throw experimentError('experiment-needs-whole', { reason: `a fault is active: ${fault.title}` });
    const notReady = lab.status.nodes.filter((node) => lab.status.state(node).at !== 'ready');
    const reason = notReady.map((node) => `${node} is ${lab.status.state(node).at}`).join(', ');
    if (notReady.length > 0) throw experimentError('experiment-needs-whole', { reason });
  }

  /**
   * Checks that the lab has the shape and the nodes that the experiment needs, such as five nodes for R5. Otherwise the
   * server would refuse the stream after the run has begun.
   */
  #requireNodes({ stream, consumers, lab }: ExperimentFile): void {
    const names = this.#options.lab.status.sites.map(({ name }) => name);
    if (lab !== undefined && !sitesOf(NAMED_SHAPES[lab]).every(({ name }) => names.includes(name))) {
      throw experimentError('experiment-needs-lab', { lab, what: lab === 'edge' ? 'an edge' : 'two regions' });
    }
    const nodes = this.#nodes;
    const replicas = Math.max(stream.num_replicas, ...consumers.map((consumer) => consumer.num_replicas ?? 1));
    if (replicas > nodes) throw experimentError('experiment-too-wide', { replicas, nodes });
  }

  #requireLogins(file: ExperimentFile): void {
    const { mode, encryption } = this.#options.lab.run.cluster.access;
    const needs = needsOf(file);
    if (needs.includes('passwords') && mode === 'operator') {
      throw experimentError('experiment-needs-logins', { needs: 'passwords' });
    }
    if (needs.includes('tls') && encryption === 'none')
      throw experimentError('experiment-needs-logins', { needs: 'tls' });
  }

  #launch(
    text: string,
    file: ExperimentFile,
    seed: number,
    by: Actor,
    placement: Pick<InputOf<'experiment.start'>, 'leader' | 'peers'> = {},
  ): { runId: string } {
    const { lab, entry, log } = this.#options;
    const runId = `r${randomUUID().slice(0, 7)}`;
    const schedule = scheduleOf(file, seed);
    const stop = new AbortController();
    const context = labContext(this.#options, by);
    const size = lab.status.nodes.length;
    const tracker = new RunTracker({
      runId,
      number: this.#archive.nextNumber,
      file,
      schedule,
      onChange: (run) => this.#notify(run),
    });
    const runner = new ExperimentRunner({
      runId,
      file,
      schedule,
      context,
      entry,
      tracker,
      ...placement,
      signal: stop.signal,
    });
    const over = this.#made
      .note({ runId, name: file.name, stream: file.stream.name })
      .then(() => runner.run())
      .then((history) => this.#report(text, tracker, history))
      .catch((error: unknown) => {
        log.write('error', `experiment ${runId} failed`, {
          error: error instanceof Error ? error.stack : String(error),
        });
      })
      .then(async () => {
        if (!file.steps.some(isMemberStep) || lab.status.intent !== 'running') return;
        await restoreSize(size, { nodes: () => context.nodes, make: (change) => context.members.make(change, '') });
      })
      .catch((error: unknown) => log.write('warn', 'the lab kept the nodes of an experiment', { text: String(error) }))
      // Restore the nats-server versions that the user chose, in case the experiment changed them and ended before
      // changing them back.
      .then(() => this.#options.versions.giveBack(by))
      .catch((error: unknown) => log.write('warn', 'the nodes kept their version', { text: String(error) }))
      .then(() => removeGuests(lab))
      .catch((error: unknown) =>
        log.write('warn', 'the servers kept the users of an experiment', { text: String(error) }),
      )
      .finally(() => {
        context.close();
        if (runner.isTakenDown) this.#made.forget();
        this.#running = null;
        this.#archive.add(tracker.run);
        this.#runs.set(this.#archive.summaries);
        this.#notify(tracker.run);
      });
    this.#running = { runner, tracker, stop, over };
    return { runId };
  }

  #report(experimentText: string, tracker: RunTracker, history: Awaited<ReturnType<ExperimentRunner['run']>>): void {
    const { lab, version } = this.#options;
    const report = reportOf({
      made: {
        jetlab: version,
        natsServer: lab.status.snapshot.value.program?.version ?? 'unknown',
        platform: process.platform,
        cores: cpus().length,
        node: process.version,
      },
      experiment: experimentText,
      run: tracker.run,
      history,
    });
    const files = { json: `${JSON.stringify(report)}\n`, html: reportPage(report) };
    tracker.reported(this.#archive.writeReport(tracker.run.runId, files));
  }

  #notify(run: ExperimentRun): void {
    // A run is not reported as ended until its report is written and its stream is deleted, because only then can the
    // next run start.
    const reported = run.at === 'ended' && this.#running ? { ...run, at: 'reading' as const } : run;
    this.#status.set({ at: 'run', run: reported }, reported.at === 'ended' ? 'now' : 'measure');
  }
}
