import { toErrorData } from '#basics/errors/to-error-data.ts';
import { labError } from '#broker/cluster/lab/model/errors.ts';
import type { Actor } from '#broker/cluster/lab/model/node.ts';
import { MemberChanges } from '#broker/cluster/member/index.ts';
import { memberError } from '#broker/cluster/member/model/errors.ts';
import { formatChange, interruptedNoticeId, losesData } from '#broker/cluster/member/model/format.ts';
import type { MemberChange, MemberOperation, MemberPlan } from '#broker/cluster/member/model/member-change.ts';
import type { LabService } from '#features/cluster/service/lab-service.ts';
import type { LoadService } from '#features/load/service/load-service.ts';
import type { SeenStream } from '#features/stream/service/seen-streams.ts';
import { Cell } from '#platform/rpc/cell.ts';
import { requireConfirmed } from '#platform/rpc/require-confirmed.ts';
import { serve, type Served } from '#platform/rpc/serve.ts';
import { member } from '../contract.ts';
import { watchLoad } from './load-verdict.ts';
import { dropLeaving, memberLab } from './member-lab.ts';

const REMOVAL_NOTICE = 'removal-finished';

export interface MemberServiceOptions {
  lab: LabService;
  load: LoadService;
  seenStreams(): readonly SeenStream[];
  /** Returns the name of the running experiment; `null` if none is running. */
  experiment(): string | null;
  /** Puts a change on the timeline. Call the returned function when it has ended. */
  record(operation: MemberOperation, by: Actor): (ended: MemberOperation) => void;
}

/** Changes the members of the lab, and keeps the state of the last change for the windows. */
export class MemberService {
  readonly served: Served<typeof member>;
  readonly #options: MemberServiceOptions;
  readonly #operation = new Cell<MemberOperation | null>(null);
  readonly #skipsLoadCheck: (() => boolean)[] = [];
  #changes: MemberChanges | null = null;
  #stopping = new AbortController();
  #running: { change: MemberChange; ended: Promise<unknown> } | null = null;
  #finishing: Promise<void> = Promise.resolve();

  constructor(options: MemberServiceOptions) {
    this.#options = options;
    const { lab } = options;
    lab.beforeServers(() => dropLeaving(lab));
    lab.onRun(() => this.#begin());
    lab.beforeReady(() => this.#finishing);
    lab.beforeStop(async () => {
      this.#stopping.abort();
      await this.#running?.ended;
    });
    lab.watch.alsoWatchedBy(() => this.#running !== null);
    this.served = serve(member, {
      'member.preview': ({ change }) => this.#changesNow().preview(change),
      'member.change': ({ change, confirm, mayLose }, { actor }) => {
        const experiment = options.experiment();
        if (experiment !== null)
          throw memberError('member-change-running', { running: `the experiment “${experiment}”` });
        return this.make(change, actor, (plan) => {
          if (mayLose) requireShown(plan, mayLose);
          if (plan.confirm) requireConfirmed(confirm, plan.confirm);
        });
      },
      'member.operation': () => this.#operation,
    });
  }

  /**
   * A change that begins while `isSkipped` returns true ends without a verdict on the load. The verdict reads the acked
   * messages back, which can take much longer than the change.
   */
  skipLoadCheckWhile(isSkipped: () => boolean): void {
    this.#skipsLoadCheck.push(isSkipped);
  }

  /**
   * Makes a change, and resolves when it has ended.
   *
   * @param approve gets the plan before anything changes, and throws to refuse it
   * @throws JetlabError `lab-not-running`, and the errors of `MemberChanges.make`
   */
  async make(change: MemberChange, by: Actor, approve: (plan: MemberPlan) => void): Promise<MemberOperation> {
    if (this.#running)
      throw memberError('member-change-running', { running: `“${formatChange(this.#running.change)}”` });
    const made = this.#make(change, by, approve);
    this.#running = { change, ended: made.catch(() => undefined) };
    return made.finally(() => (this.#running = null));
  }

  async #make(change: MemberChange, by: Actor, approve: (plan: MemberPlan) => void): Promise<MemberOperation> {
    const { lab, load, record } = this.#options;
    const [changes, { signal }] = [this.#changesNow(), this.#stopping];
    const judgeLoad = this.#skipsLoadCheck.some((isSkipped) => isSkipped()) ? null : watchLoad(load, lab.run.account);
    const seen: { last?: MemberOperation; end?: (ended: MemberOperation) => void } = {};
    const onProgress = (operation: MemberOperation): void => {
      seen.end ??= record(operation, by);
      const isNewStep = operation.steps !== seen.last?.steps;
      seen.last = operation;
      // Publish only a running operation here. The ended operation is published below, together with the verdict on the
      // load.
      if (operation.state === 'running') this.#operation.set(operation, isNewStep ? 'now' : 'measure');
    };
    const publishEnd = async (operation: MemberOperation): Promise<MemberOperation> => {
      const run = signal.aborted ? null : lab.runOrNull;
      if (run) await lab.watch.refresh();
      const ended = { ...operation, load: run && judgeLoad && (await judgeLoad(operation)) };
      if (ended.state === 'done') this.#dismissInterrupted(change);
      seen.end?.(ended);
      this.#operation.set(ended);
      return ended;
    };
    return changes.make(change, { by, signal, approve, onProgress }).then(publishEnd, async (error: unknown) => {
      if (seen.last) await publishEnd({ ...seen.last, state: 'failed', error: toErrorData(error, 'member.change') });
      throw error;
    });
  }

  #begin(): void {
    const { lab, seenStreams } = this.#options;
    const stopping = new AbortController();
    lab.run.over.signal.addEventListener('abort', () => stopping.abort());
    this.#stopping = stopping;
    this.#changes = new MemberChanges(memberLab(lab, seenStreams));
    this.#operation.set(null);
    // Dismiss the removal notice from the lab's previous start: it names a node, and after a resize that name can
    // belong to a different node.
    lab.status.notices.dismiss(REMOVAL_NOTICE);
    // Finish an interrupted node removal while the lab is still starting. Until the removal is finished, a Raft group
    // that still counts the removed node may have no majority.
    this.#finishing = this.#changes.finishRemoval({ by: 'supervisor', signal: stopping.signal }).then(
      (node) => {
        if (node === null) return;
        this.#dismissInterrupted({ kind: 'remove', node });
        this.#notify(`The removal of ${node} was not finished. This start has finished it.`);
      },
      (error: unknown) => this.#notify(stopping.signal.aborted ? null : toErrorData(error, 'lab.start').message),
    );
  }

  /**
   * Dismisses the notice that asks the user to repeat an interrupted change. The notice is outdated once that change is
   * done, or once the node that it concerns has left the lab.
   */
  #dismissInterrupted(done: MemberChange): void {
    const { status } = this.#options.lab;
    const outdated =
      done.kind === 'remove' || done.kind === 'replace'
        ? (['evacuate', 'remove', 'replace'] as const).map((kind) => ({ kind, node: done.node }))
        : [done];
    for (const change of outdated) status.notices.dismiss(interruptedNoticeId(change));
    status.publish();
  }

  #notify(text: string | null): void {
    if (text === null) return;
    const { status } = this.#options.lab;
    status.notices.post(REMOVAL_NOTICE, text);
    status.publish();
  }

  #changesNow(): MemberChanges {
    const { lab } = this.#options;
    lab.requireRunning();
    const { intent } = lab.status;
    if (this.#changes !== null && (intent === 'running' || intent === 'failed') && !lab.clientBlock.isOn) {
      return this.#changes;
    }
    const state = lab.clientBlock.isOn ? 'moving its streams' : intent;
    throw labError('node-wrong-state', { node: 'The lab', action: 'change its members', state });
  }
}

/**
 * Refuses a change that would lose more data than its preview showed. That happens if a client creates a stream with
 * one replica on the node while the user reads the preview.
 */
function requireShown({ change, groups }: MemberPlan, shown: readonly string[]): void {
  const unseen = groups.find((group) => losesData(group) && !shown.includes(group.id));
  if (unseen)
    throw memberError('member-preview-outdated', { change: `“${formatChange(change)}”`, label: unseen.label });
}
