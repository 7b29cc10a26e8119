import type { ErrorData } from '#basics/errors/errors.ts';
import { formatUptime } from '#basics/text/elapsed.ts';
import type { NodeName } from '#broker/cluster/lab/model/node.ts';
import { consumerGroupId, streamGroupId } from '#broker/cluster/raft/model/raft-view.ts';
import { Evidence } from '../check/evidence.ts';
import type { ClientStatus } from '../client/protocol.ts';
import type { RunClock } from '../client/run-clock.ts';
import type { AssertionRecord, FaultRecord, History } from '../history/history.ts';
import { isMemberStep, type ExperimentFile } from '../model/experiment-file.ts';
import type { Verdict } from '../model/experiment-verdict.ts';
import type { Band, ExperimentRun, Mark, StepStatus } from '../model/experiment.ts';
import type { Schedule } from '../schedule/schedule.ts';
import type { ContextEvent } from './context.ts';
import { stepTitle } from './format-step.ts';
import { formingResults } from './forming.ts';
import { gapStory } from './gap-story.ts';

export interface RunTrackerOptions {
  runId: string;
  number: number;
  file: ExperimentFile;
  schedule: Schedule;
  onChange(run: ExperimentRun): void;
}

const NO_FIGURES: ExperimentRun['figures'] = {
  attempted: 0,
  acked: 0,
  refused: 0,
  indeterminate: 0,
  indeterminateStored: null,
  lost: null,
  duplicated: null,
  unavailableMs: 0,
  retriedThenAcked: 0,
  waiting: 0,
};

/** Builds the `ExperimentRun` that screens show, from the progress that the runner reports. */
export class RunTracker {
  readonly #options: RunTrackerOptions;
  readonly #sleeps: { from: number; until: number }[] = [];
  readonly #connections: { client: string; at: number; node: NodeName | null }[] = [];
  readonly #leaderTaken = new Set<string>();
  /** The leaders over time, as the nodes report them. `null` means no leader. */
  readonly #leaders: { at: number; leader: NodeName | null }[] = [];
  #clock: RunClock = () => 0;
  #run: ExperimentRun;
  #faults: readonly FaultRecord[] = [];
  #current = -1;

  constructor(options: RunTrackerOptions) {
    const { file, schedule, runId, number } = options;
    this.#options = options;
    this.#run = {
      runId,
      number,
      name: file.name,
      hypothesis: file.hypothesis,
      explanation: file.explanation,
      seed: schedule.seed,
      expected: file.expect.verdict,
      stream: { name: file.stream.name, replicas: file.stream.num_replicas, storage: file.stream.storage },
      startedAt: 0,
      at: 'preparing',
      lengthMs: 0,
      steps: schedule.steps.map((step): StepStatus => ({
        ...WAITING,
        title: stepTitle(step),
        kind: isMemberStep(step) ? 'change' : step.do,
      })),
      figures: NO_FIGURES,
      samples: [],
      bands: [],
      marks: [],
      findings: this.#forming([], 0),
      verdict: null,
      cannotSay: [],
      why: null,
      report: null,
      failure: null,
    };
  }

  get run(): ExperimentRun {
    return this.#run;
  }

  begin(startedAt: number, clock: RunClock): void {
    this.#clock = clock;
    this.#set({ startedAt });
  }

  turn(at: ExperimentRun['at']): void {
    this.#set({ at });
  }

  stepBegins(index: number): void {
    this.#current = index;
    this.#step(index, { state: 'running', startedAt: this.#clock() });
  }

  /**
   * Sets the evidence of the current step, without calling `onChange`. Screens get the evidence with the next update.
   */
  stepSees(evidence: string): void {
    const step = this.#run.steps[this.#current];
    if (step?.state === 'running' && evidence !== '') this.#run = withStep(this.#run, this.#current, { evidence });
  }

  stepEnds(index: number, state: 'done' | 'failed', evidence: string): void {
    const step = this.#run.steps[index];
    const tookMs = this.#clock() - (step?.startedAt ?? 0);
    this.#step(index, { state, tookMs, evidence: evidence || (step?.evidence ?? '') });
  }

  /** Marks the steps from index `from` on as skipped. */
  skip(from: number): void {
    const steps = this.#run.steps.map((step, i): StepStatus => (i < from ? step : { ...step, state: 'skipped' }));
    this.#set({ steps });
  }

  /** Adds one of Jetlab's own closing steps, such as "Stop load", after the steps from the experiment's file. */
  finish(title: string): void {
    this.#current = this.#run.steps.length;
    const step: StepStatus = { ...WAITING, title, kind: 'finish', state: 'running', startedAt: this.#clock() };
    this.#set({ steps: [...this.#run.steps, step] });
  }

  finished(evidence: string): void {
    this.stepEnds(this.#current, 'done', evidence);
  }

  status(status: ClientStatus, assertions: readonly AssertionRecord[]): void {
    const sum = (of: 'acked' | 'waiting' | 'retriedThenAcked'): number =>
      status.publishers.reduce((total, publisher) => total + publisher[of], 0);
    const { at, ackedPerSecond, p50Ms, p99Ms, longestGapMs } = status;
    this.#set({
      figures: {
        ...this.#run.figures,
        acked: sum('acked'),
        waiting: sum('waiting'),
        attempted: sum('acked') + sum('waiting'),
        unavailableMs: longestGapMs,
        retriedThenAcked: sum('retriedThenAcked'),
      },
      samples: [...this.#run.samples, { at, ackedPerSecond, p50Ms, p99Ms }],
      findings: this.#forming(assertions, longestGapMs),
    });
  }

  faults(faults: readonly FaultRecord[]): void {
    this.#faults = faults;
    this.#set({ bands: this.#bands(this.#run.marks) });
  }

  /** Records that the fault with this id stops or pauses the stream's leader, or cuts it off from a quorum. */
  takesLeader(id: string): void {
    this.#leaderTaken.add(id);
  }

  /**
   * Records the current leader of the stream, as polled. Advisories are not enough: an R1 stream has no Raft group, so
   * no server announces its leader.
   */
  leads(leader: NodeName | null): void {
    if (this.#run.at === 'reading' || this.#leaders.at(-1)?.leader === leader) return;
    this.#leaders.push({ at: this.#clock(), leader });
    this.#set({ bands: this.#bands(this.#run.marks) });
  }

  client(client: string, node: NodeName | null, at: number): void {
    this.#connections.push({ client, node, at });
    this.#mark({
      kind: 'client',
      title: node === null ? `${client} has no connection` : `${client} is on ${node}`,
      at,
      group: null,
      leader: null,
    });
  }

  event(event: ContextEvent, at: number): void {
    const { kind, stream, consumer, leader } = event;
    // Ignores elections while Jetlab reads the replicas. Jetlab causes these itself, because it makes each replica the
    // leader in order to read it.
    if (this.#run.at === 'reading') return;
    const name = consumer ?? stream ?? '';
    const group = consumer === null ? streamGroupId(stream ?? '') : consumerGroupId(stream ?? '', consumer);
    const about = { at, group, leader };
    if (kind === 'leader-elected') this.#mark({ kind: 'elected', title: `${name} → ${leader ?? 'unknown'}`, ...about });
    if (kind === 'quorum-lost') this.#mark({ kind, title: `${name} lost its quorum`, ...about });
    if (kind === 'max-deliveries') this.#mark({ kind, title: `${name} reached max_deliver for a message`, ...about });
  }

  /** Records that the computer slept. Times are in milliseconds since the epoch. */
  slept(from: number, to: number): void {
    const at = Math.max(0, from - this.#run.startedAt);
    this.#sleeps.push({ from: at, until: at + to - from });
    this.#mark({
      kind: 'slept',
      title: `The computer slept for ${formatUptime(to - from)}`,
      at,
      group: null,
      leader: null,
    });
  }

  judged(history: History, verdict: Verdict): void {
    const { word, because, findings, figures, cannotSay } = verdict;
    this.#set({
      at: 'ended',
      verdict: { word, because },
      findings,
      figures: { ...figures, waiting: 0 },
      cannotSay,
      why: this.#why(history),
    });
  }

  failed(failure: ErrorData): void {
    this.#set({ at: 'ended', failure });
  }

  reported(report: ExperimentRun['report']): void {
    this.#set({ report });
  }

  #why(history: History): ExperimentRun['why'] {
    const { gaps } = new Evidence(history);
    const [longest] = gaps.toSorted((a, b) => b.lengthMs - a.lengthMs);
    const publisher = longest && history.publishers[longest.publisher]?.name;
    if (!longest || publisher === undefined) return null;
    return gapStory({
      publisher,
      gap: longest,
      faults: history.faults,
      elections: this.#elections(this.#run.marks),
      connections: this.#connections.filter((connection) => connection.client === publisher),
      sleeps: this.#sleeps,
    });
  }

  #forming(assertions: readonly AssertionRecord[], longestGapMs: number): ExperimentRun['findings'] {
    const { publishGap } = this.#options.file.limits;
    return formingResults({
      longestGapMs,
      limits: { publishGapMs: publishGap ?? null, recoveryMs: null, wholeAgainMs: null },
      faults: this.#faults ?? [],
      assertions,
    });
  }

  #mark(mark: Mark): void {
    const marks = [...this.#run.marks, mark].toSorted((a, b) => a.at - b.at);
    this.#set({ marks, bands: this.#bands(marks) });
  }

  #bands(marks: readonly Mark[]): Band[] {
    const faults = this.#faults.map(({ title, startedAt, endedAt, proof }): Band => {
      return { kind: 'fault', title, from: startedAt, until: endedAt, proof: proof.state };
    });
    return [
      ...faults,
      ...leaderless(
        this.#elections(marks),
        this.#leaders,
        this.#faults.filter(({ id }) => this.#leaderTaken.has(id)),
      ),
    ];
  }

  /** Returns the marks that record an election of the stream's leader, as opposed to a consumer's leader. */
  #elections(marks: readonly Mark[]): Mark[] {
    const group = streamGroupId(this.#run.stream.name);
    return marks.filter((mark) => mark.kind === 'elected' && mark.group === group);
  }

  #step(index: number, change: Partial<StepStatus>): void {
    this.#set({ steps: withStep(this.#run, index, change).steps });
  }

  #set(change: Partial<ExperimentRun>): void {
    this.#run = { ...this.#run, ...change, lengthMs: this.#clock() };
    this.#options.onChange(this.#run);
  }
}

const WAITING: Omit<StepStatus, 'title' | 'kind'> = { state: 'waiting', startedAt: null, tookMs: null, evidence: '' };

function withStep(run: ExperimentRun, index: number, change: Partial<StepStatus>): ExperimentRun {
  return { ...run, steps: run.steps.map((step, i) => (i === index ? { ...step, ...change } : step)) };
}

/**
 * Returns the periods in which the stream had no leader with a quorum. Each begins with a fault that hit the leader,
 * and ends with the next election. If no server announced an election, it ends when the nodes named a leader again.
 */
function leaderless(
  elections: readonly Mark[],
  leaders: readonly { at: number; leader: NodeName | null }[],
  taken: readonly FaultRecord[],
): Band[] {
  return taken.map(({ startedAt, endedAt }): Band => {
    const election = elections.find(({ at }) => at > startedAt && at <= (endedAt ?? Infinity) + ELECTION_MS);
    const band = { kind: 'no-leader', from: startedAt, proof: null } as const;
    if (election) return { ...band, title: `no leader until ${election.title}`, until: election.at };
    const gone = leaders.find(({ at, leader }) => at > startedAt && leader === null);
    const back = gone && leaders.find(({ at, leader }) => at > gone.at && leader !== null);
    if (back) return { ...band, title: `no leader until ${back.leader} leads again`, until: back.at };
    return { ...band, title: 'no leader', until: null };
  });
}

/**
 * The longest time for which a stream is expected to have no leader. An election begins 4 to 9 s after the last
 * heartbeat, and the first attempt can fail.
 */
const ELECTION_MS = 20_000;
