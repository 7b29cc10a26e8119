import { formatLength } from '#basics/text/elapsed.ts';
import type { Actor, NodeName } from '#broker/cluster/lab/model/node.ts';
import { GAP_MS } from '#broker/cluster/load/index.ts';
import type { AckGap } from '#broker/cluster/load/model/load.ts';
import { streamGroupId } from '#broker/cluster/raft/model/raft-view.ts';
import { formatByActor } from '#features/event/model/format-actor.ts';
import { withWhy } from '#features/timeline/service/format-election.ts';
import type { Recorder } from '#features/timeline/service/recorder.ts';
import { withStandstill } from '#features/timeline/service/with-standstill.ts';
import type { LoadListener } from './load-service.ts';
import type { RunStatus } from './run-record.ts';

/** How often to update the timeline with the length of an ongoing period without acks. */
const GROW_EVERY_MS = 500;

/** Adds load runs and their gaps (periods without acks) to the timeline, and updates them while they last. */
export class LoadRecorder implements LoadListener {
  readonly #recorder: Recorder;
  readonly #leaderOf: (group: string) => NodeName | null;
  readonly #runs = new Map<string, number>();
  #gap: { startedAt: number; id: number; timer: NodeJS.Timeout } | null = null;

  /**
   * @param leaderOf returns the current leader of a Raft group. The stream's leader is recorded with each gap, because
   * its failure may be the cause
   */
  constructor(recorder: Recorder, leaderOf: (group: string) => NodeName | null) {
    this.#recorder = recorder;
    this.#leaderOf = leaderOf;
  }

  onRunStarted(run: RunStatus, by: Actor): void {
    const { plan } = run;
    const event = this.#recorder.add({
      lane: 'publish',
      kind: 'load.run',
      at: run.startedAt,
      open: true,
      title: `Load on ${plan.stream}`,
      text: `${figure(plan.rate)} messages of ${figure(plan.size)} B per second to ${plan.subjects.join(', ')}, started${formatByActor(by)}.`,
      actor: by,
      group: streamGroupId(plan.stream),
      facts: { runId: run.runId, stream: plan.stream, rate: plan.rate, size: plan.size },
    });
    this.#runs.set(run.runId, event.id);
  }

  onGap(run: RunStatus, change: 'opened' | 'closed', gap: AckGap): void {
    const open = this.#gap?.startedAt === gap.startedAt ? this.#gap : null;
    if (open === null) this.#endOpenGap();
    const id = open?.id ?? this.#addGap(run, gap);
    if (change === 'opened') {
      const timer = setInterval(() => this.#grow(id, gap.startedAt), GROW_EVERY_MS);
      timer.unref();
      this.#gap = { startedAt: gap.startedAt, id, timer };
      return;
    }
    this.#endOpenGap();
    const facts = this.#recorder.get(id)?.facts ?? {};
    this.#recorder.change(id, {
      open: false,
      endedAt: gap.endedAt ?? gap.startedAt + gap.lengthMs,
      ...withStandstill(this.#recorder, gap.startedAt, {
        title: formatLength(gap.lengthMs),
        text: withWhy(
          `${loadOn(facts['node'])} got no ack from ${run.plan.stream} for ${formatLength(gap.lengthMs)}.`,
          facts,
        ),
      }),
      facts: { ...facts, lengthMs: gap.lengthMs },
    });
  }

  onRunEnded(run: RunStatus): void {
    this.#endOpenGap();
    const id = this.#runs.get(run.runId);
    this.#runs.delete(run.runId);
    if (id === undefined) return;
    const { acked, failed, indeterminate } = run.figures;
    const failure = run.failure === null ? '' : ` ${run.failure}`;
    const gap = run.longestGapMs === 0 ? `No gap over ${GAP_MS} ms` : `Longest gap ${formatLength(run.longestGapMs)}`;
    this.#recorder.change(id, {
      open: false,
      endedAt: run.endedAt ?? Date.now(),
      severity: run.failure === null ? 'info' : 'down',
      text: `${figure(acked)} acked, ${figure(failed)} failed, ${figure(indeterminate)} without an answer. ${gap}.${failure}`,
      facts: {
        ...this.#recorder.get(id)?.facts,
        acked,
        failed,
        indeterminate,
        gaps: run.gaps.length,
        longestGapMs: run.longestGapMs,
      },
    });
  }

  #addGap(run: RunStatus, gap: AckGap): number {
    const group = streamGroupId(run.plan.stream);
    return this.#recorder.add({
      lane: 'publish',
      kind: 'publish.gap',
      at: gap.startedAt,
      open: true,
      title: formatLength(gap.lengthMs),
      text: `${loadOn(run.figures.node)} has got no ack from ${run.plan.stream} since then.`,
      severity: 'down',
      group,
      facts: {
        runId: run.runId,
        stream: run.plan.stream,
        lengthMs: gap.lengthMs,
        // Record the client's node and the stream's leader as they are known now, so that the cause of the missing acks
        // can be found later.
        node: run.figures.node,
        leader: this.#leaderOf(group),
      },
    }).id;
  }

  #grow(id: number, startedAt: number): void {
    this.#recorder.change(id, { title: formatLength(Date.now() - startedAt) });
  }

  #endOpenGap(): void {
    if (this.#gap !== null) clearInterval(this.#gap.timer);
    this.#gap = null;
  }
}

/** Other clients can get acks meanwhile, so a gap is said of the load and its node, not of the stream. */
function loadOn(node: unknown): string {
  return typeof node === 'string' ? `The load, connected to ${node},` : 'The load';
}

function figure(n: number): string {
  return n.toLocaleString('en-US');
}
