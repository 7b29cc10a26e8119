import { formatLength } from '#basics/text/elapsed.ts';
import type { Actor, NodeName, NodeState } from '#broker/cluster/lab/model/node.ts';
import type { Advisory } from '#broker/cluster/raft/model/advisory.ts';
import { streamGroupId } from '#broker/cluster/raft/model/raft-view.ts';
import type { RaftGroup } from '#broker/cluster/raft/model/raft.ts';
import type { LabListener } from '#features/cluster/service/lab-listener.ts';
import type { Election } from '#features/election/model/observed.ts';
import type { EventKind } from '#features/event/model/event-kinds.ts';
import type { TimelineEvent } from '#features/event/model/event.ts';
import { formatByActor } from '#features/event/model/format-actor.ts';
import {
  noListener,
  type ActionEnd,
  type TimelineAction,
  type Job,
  type JobOutcome,
} from '#features/event/service/with-timeline.ts';
import type { Journal } from '#platform/workspace/journal.ts';
import { AdvisoryBursts } from './advisory-bursts.ts';
import { formatAction } from './format-action.ts';
import { formatAttempt, formatInterrupted } from './format-attempt.ts';
import { journalJobs } from './journal-jobs.ts';
import { GroupRecorder } from './record-groups.ts';
import { MoveRecorder } from './record-moves.ts';
import type { Recorder } from './recorder.ts';

/** The longest time from a stop request to the exit that it caused. A later exit has another reason. */
const ENDS_WITHIN_MS = 60_000;

/**
 * Matches the actions that take seconds or longer. While such an action runs, its event says only that it has started.
 */
const LASTING = /^(?:lab\.(?!start)|labState\.|access\.restart|recovery\.|limits\.)/;

/** Adds the events of the lab to the timeline. */
export class LabRecorder implements LabListener {
  readonly #recorder: Recorder;
  readonly #groups: GroupRecorder;
  readonly #moves: MoveRecorder;
  readonly #bursts: AdvisoryBursts;
  readonly #now: () => number;
  readonly #journal: Journal | null;
  readonly #startedAt = new Map<NodeName, number>();
  #isRunning = false;

  /** @param now milliseconds since the epoch */
  constructor(recorder: Recorder, now: () => number = Date.now, journal: Journal | null = null) {
    this.#journal = journal;
    this.#recorder = recorder;
    this.#now = now;
    this.#groups = new GroupRecorder(recorder);
    this.#moves = new MoveRecorder(recorder);
    this.#bursts = new AdvisoryBursts(recorder);
  }

  onAction(action: TimelineAction): ActionEnd {
    // Skip the start and the stop of the whole lab, which have their own events.
    if (action.kind === 'lab.stop' || (action.kind === 'lab.start' && !this.#isRunning))
      return noListener.onAction(action);
    const done = formatAction(action, (group) => this.#groups.labelOf(group));
    const attempt = formatAttempt(action);
    const started = `${attempt}, started${formatByActor(action.by)}.`;
    const isLasting = LASTING.test(action.kind);
    const { title, text } = isLasting ? { title: attempt, text: started } : done;
    const event = this.#recorder.add({
      lane: 'actions',
      kind: action.kind,
      title,
      text,
      actor: action.by,
      ...('node' in action ? { node: action.node } : {}),
      ...('stream' in action ? { group: streamGroupId(action.stream), facts: factsOf(action) } : {}),
      ...('group' in action ? { group: action.group, facts: { from: action.from, preferred: action.preferred } } : {}),
    });
    const entry = this.#journal?.begin({
      notice: formatInterrupted(attempt),
      event: { id: event.id, kind: action.kind, attempt, started, done },
    });
    let hasEnded = false;
    const end = (change: Partial<TimelineEvent> | null): void => {
      if (hasEnded) return;
      hasEnded = true;
      if (change !== null) this.#recorder.change(event.id, change);
      entry?.[Symbol.dispose]();
    };
    return {
      done: (facts) => end(facts ? { ...done, facts: { ...event.facts, ...facts } } : isLasting ? done : null),
      refused(error) {
        const reason = error instanceof Error ? error.message : String(error);
        end({
          title: `${attempt}: refused`,
          text: `${attempt}${formatByActor(action.by)} was refused: ${reason}`,
          severity: 'late',
        });
      },
    };
  }

  onJob(job: Job): (result: string, outcome?: JobOutcome) => void {
    const { kind, title, stream, by } = job;
    const endEntry = this.#journal && journalJobs(this.#journal).onJob(job);
    const text = `${title}, started${formatByActor(by)}.`;
    // Keep the event open during the job. If it is still open at the next start, Jetlab exited during the job.
    const { id } = this.#recorder.add({
      lane: 'actions',
      kind,
      title,
      text,
      open: true,
      actor: by,
      group: streamGroupId(stream),
      facts: { stream },
    });
    return (result, outcome) => {
      endEntry?.(result);
      this.#recorder.change(id, {
        open: false,
        endedAt: this.#now(),
        text: `${text} ${result}`,
        ...(outcome && { title: outcome.title, severity: outcome.hasFailed ? 'late' : 'info' }),
      });
    };
  }

  onLab(
    change: 'started' | 'ready' | 'unhealthy' | 'stopping' | 'stopped' | 'failed',
    by: Actor | null,
    words: string,
  ): void {
    this.#isRunning = change === 'ready' || change === 'unhealthy';
    this.#groups.setRecordsQuorum(this.#isRunning);
    switch (change) {
      case 'started':
        this.#groups.forget();
        this.#moves.forget();
        this.#recorder.add({
          lane: 'actions',
          kind: 'lab.start',
          title: 'Lab started',
          text: `The lab was started${formatByActor(by)}.`,
          actor: by,
        });
        break;
      case 'ready':
        this.#recorder.add({ lane: 'advisories', kind: 'lab.ready', title: 'Lab ready', text: words });
        break;
      case 'unhealthy':
        this.#recorder.add({
          lane: 'advisories',
          kind: 'lab.ready',
          title: 'Lab not ready',
          text: words,
          severity: 'late',
        });
        break;
      case 'stopping':
        this.#recorder.add({
          lane: 'actions',
          kind: 'lab.stop',
          title: 'Lab stopped',
          text: `The lab was stopped${formatByActor(by)}.`,
          actor: by,
        });
        break;
      case 'stopped':
        this.#bursts.flush();
        this.#recorder.endSpans(Date.now());
        break;
      case 'failed':
        this.#recorder.add({
          lane: 'advisories',
          kind: 'lab.failed',
          title: 'Lab failed',
          text: words,
          severity: 'down',
        });
        break;
    }
  }

  onNodeState(node: NodeName, state: NodeState, previous: NodeState, by: Actor | null): void {
    switch (state.at) {
      case 'starting':
        this.#startedAt.set(node, state.since);
        if (by === 'supervisor') this.#recordRestart(node, state);
        break;
      case 'ready':
        if (previous.at === 'joining' || previous.at === 'starting') this.#recordReady(node, state.since);
        break;
      case 'stopped':
        this.#groups.nodeDown(node, state.since);
        this.#completeStop(node, state);
        break;
      case 'crashed':
        this.#groups.nodeDown(node, state.since);
        this.#recordCrash(node, state);
        break;
      case 'paused':
        this.#groups.nodeDown(node, state.since);
        break;
      case 'joining':
      case 'lame-duck':
      case 'stopping':
        break;
    }
  }

  onElected(advisory: Advisory, before: RaftGroup | null): void {
    this.#groups.elected(advisory, before);
  }

  onElectionObserved(election: Election): void {
    this.#groups.explain(election);
  }

  onAdvisory(advisory: Advisory): void {
    this.#moves.advisory(advisory);
    this.#bursts.record(advisory);
  }

  onGroups(groups: readonly RaftGroup[]): void {
    this.#groups.groups(groups, this.#now());
    this.#moves.groups(groups, this.#now());
  }

  #recordRestart(node: NodeName, state: Extract<NodeState, { at: 'starting' }>): void {
    this.#recorder.add({
      lane: 'advisories',
      kind: 'node.starting',
      at: state.since,
      title: `${node} starts again`,
      text: `Jetlab starts ${node} again, attempt ${state.attempt}.`,
      severity: 'late',
      actor: 'supervisor',
      node,
      facts: { pid: state.pid, attempt: state.attempt },
    });
  }

  #recordReady(node: NodeName, at: number): void {
    const startedAt = this.#startedAt.get(node);
    const tookMs = startedAt === undefined ? null : at - startedAt;
    const after = tookMs === null ? '' : ` ${formatLength(tookMs)} after its start`;
    this.#startedAt.delete(node);
    this.#recorder.add({
      lane: 'advisories',
      kind: 'node.ready',
      at,
      title: `${node} ready`,
      text: `${node} is up to date and ready${after}.`,
      node,
      facts: { tookMs },
    });
  }

  #recordCrash(node: NodeName, state: Extract<NodeState, { at: 'crashed' }>): void {
    const { exitCode, signal, fatal, crashes, retryAt } = state;
    const how = signal === null ? (exitCode === null ? '' : ` (exit code ${exitCode})`) : ` (${signal})`;
    const why = fatal === null ? '' : ` ${fatal.endsWith('.') ? fatal : `${fatal}.`}`;
    const next =
      retryAt === null
        ? ' Jetlab does not start it again.'
        : ` Jetlab starts it again in ${formatLength(Math.max(0, retryAt - state.since))}.`;
    this.#recorder.add({
      lane: 'advisories',
      kind: 'node.crashed',
      at: state.since,
      title: `${node} crashed`,
      text: `${node} stopped unexpectedly${how}.${why}${next}`,
      severity: 'down',
      node,
      facts: { pid: state.lastPid, exitCode, signal, crashes },
    });
  }

  /**
   * Adds how a node's process ended to the event of the action that stopped it. An exit after lame duck mode gets its
   * own event.
   */
  #completeStop(node: NodeName, state: Extract<NodeState, { at: 'stopped' }>): void {
    const facts = { pid: state.lastPid, exitCode: state.exitCode, signal: state.signal };
    if (state.how === 'lame-duck') {
      this.#recorder.add({
        lane: 'advisories',
        kind: 'node.stopped',
        at: state.since,
        title: `${node} left`,
        text: `${node} stopped at the end of lame duck mode.`,
        node,
        facts,
      });
      return;
    }
    const kinds: EventKind[] = state.how === 'killed' ? ['node.kill'] : ['node.stop', 'node.restart'];
    const action = this.#recorder.findRecent(
      (event) => event.node === node && kinds.includes(event.kind) && state.since - event.at < ENDS_WITHIN_MS,
    );
    if (action === null || action.facts['signal'] !== undefined) return;
    this.#recorder.change(action.id, { facts: { ...action.facts, ...facts, tookMs: state.since - action.at } });
  }
}

function factsOf(action: Extract<TimelineAction, { stream: string }>): TimelineEvent['facts'] {
  const { stream } = action;
  if (action.kind === 'message.remove') return { stream, seq: action.seq, secure: action.secure };
  return 'consumer' in action ? { stream, consumer: action.consumer } : { stream };
}
