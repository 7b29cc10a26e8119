import { isJetlabError, JetlabError, type ErrorData } from '#basics/errors/errors.ts';
import { toErrorData } from '#basics/errors/to-error-data.ts';
import { membersOf, nodesOf } from '../lab/model/lab-shape.ts';
import type { NodeName } from '../lab/model/node.ts';
import { catchUp } from './catch-up.ts';
import { ChangeRun, type RunOptions } from './change-run.ts';
import { join } from './join.ts';
import { exclude, fence, handOver, includeAgain, retire, takeOut } from './leave.ts';
import type { MemberLab } from './member-lab.ts';
import { memberError } from './model/errors.ts';
import { formatChange, losesData, lossesOf } from './model/format.ts';
import { withLeaving } from './model/lab-members.ts';
import type { MemberChange, MemberOperation, MemberPlan, MemberStep } from './model/member-change.ts';
import { nodeOfChange } from './model/plan-input.ts';
import { planChange } from './model/plan.ts';
import { movesOf, resultOf } from './model/progress.ts';
import { readPlanInput, readSurvey } from './read-survey.ts';

const STEP_DOWN_MS = 5_000;
/** The server's error code for "server is not a member of the cluster". */
const NOT_A_MEMBER = 10044;
/** The server's error code for "server is not a member of the stream". */
const NO_REPLICA = 10040;
/** The server's error code for "a move is in progress". */
const MOVING = 10124;
/**
 * The most times that an evacuation is repeated. Each repetition moves the streams that the previous one
 * did not know of.
 */
const MAX_ROUNDS = 3;

export interface ChangeOptions extends RunOptions {
  /** Called with the plan before anything changes. Throw to refuse the change. */
  approve(plan: MemberPlan): void;
}

/**
 * Changes the members of a running cluster, one change at a time.
 *
 *     add        start
 *     evacuate                     evacuate ─ catch up
 *     replace    start ─ exclude ─ evacuate ─ catch up ─ step down ─ remove ─ stop               a connected node
 *     replace    start ───────────────────────────────────────────── remove ─ stop ─ catch up    a node that is gone
 *     remove             exclude ─────────────────────── step down ─ remove ─ stop ─ catch up
 *
 * A successful response is not enough: each change waits until the monitor ports show the effect of its requests.
 */
export class MemberChanges {
  readonly #lab: MemberLab;
  #running: MemberChange | null = null;

  constructor(lab: MemberLab) {
    this.#lab = lab;
  }

  /** Returns the plan for a change, based on the cluster's current state. Changes nothing. */
  async preview(change: MemberChange): Promise<MemberPlan> {
    return planChange(change, await readPlanInput(this.#lab, change));
  }

  /**
   * Carries out a change of the members, and resolves with what the servers report afterwards.
   *
   * @throws JetlabError `member-change-running`, or the error in `plan.refusal`. In both cases nothing has changed. Any
   *   other error leaves the change half done, and `onProgress` has received the partial result.
   */
  async make(change: MemberChange, options: ChangeOptions): Promise<MemberOperation> {
    if (this.#running) throw memberError('member-change-running', { running: `“${formatChange(this.#running)}”` });
    this.#running = change;
    try {
      const input = await readPlanInput(this.#lab, change);
      const plan = planChange(change, input);
      if (plan.refusal) throw JetlabError.fromData(plan.refusal as ErrorData);
      options.approve(plan);
      const run = new ChangeRun(this.#lab, plan, options);
      const failure = await this.#play(run).then(
        () => null,
        (error: unknown) => ({ error }),
      );
      await includeAgain(run, nodeOfChange(change) ?? '');
      const isRemoved = run.operation.steps.some(({ kind, state }) => kind === 'remove' && state === 'done');
      run.update({
        state: failure ? 'failed' : 'done',
        steps: run.operation.steps.map(ended),
        result: resultOf(run.plan.groups, input.survey, await readSurvey(this.#lab), isRemoved),
        error: failure && toErrorData(failure.error, formatChange(change)),
        endedAt: Date.now(),
      });
      if (failure) throw failure.error;
      return run.operation;
    } finally {
      this.#running = null;
    }
  }

  /**
   * Finishes removing a node, if an earlier run of Jetlab left the removal unfinished. Call this while the lab is
   * starting without that node. Resolves with the node's name, or with `null` if no removal is pending.
   */
  async finishRemoval(options: RunOptions): Promise<NodeName | null> {
    const members = membersOf(this.#lab.shape());
    const node = members?.leaving;
    if (!members || node === undefined) return null;
    const plan = {
      change: { kind: 'remove', node } as const,
      newNode: null,
      isGone: true,
      confirm: null,
      refusal: null,
    };
    const nothing = { nodesAfter: nodesOf(members), groups: [], steps: [], notes: [] };
    await takeOut(new ChangeRun(this.#lab, { ...plan, ...nothing }, options), node);
    this.#lab.keep(withLeaving(members, null));
    return node;
  }

  async #play(run: ChangeRun): Promise<void> {
    for (const step of run.operation.steps) {
      run.updateStep(step.id, { state: 'running', startedAt: Date.now() });
      const evidence = await this.#perform(run, step);
      run.updateStep(step.id, {
        state: evidence === null ? 'skipped' : 'done',
        evidence: evidence ?? '',
        endedAt: Date.now(),
      });
    }
  }

  /**
   * Performs one step of the change. Resolves with a sentence on the step's outcome, or with `null` if the step was not
   * needed.
   */
  async #perform(run: ChangeRun, step: MemberStep): Promise<string | null> {
    const { change, newNode, isGone } = run.plan;
    const node = nodeOfChange(change) ?? '';
    switch (step.kind) {
      case 'start':
        return join(run, newNode ?? '');
      case 'exclude':
        return exclude(run, node);
      case 'evacuate':
      case 'move':
        return requestMove(run, step, node);
      case 'catch-up': {
        const evidence = await catchUp(run);
        return change.kind === 'replace' && !isGone ? ((await this.#moveLatecomers(run)) ?? evidence) : evidence;
      }
      case 'step-down':
        return change.kind === 'balance' ? lead(run, step) : handOver(run, node);
      case 'remove':
        await this.#requireNoNewLoss(run, node);
        return takeOut(run, node);
      case 'stop':
        return step.id === 'fence' ? fence(run, node) : retire(run, node);
    }
  }

  /**
   * Moves the streams that clients created on the node after the plan was made and before the node was excluded from
   * placement.
   */
  async #moveLatecomers(run: ChangeRun): Promise<string | null> {
    let evidence: string | null = null;
    for (let round = 0; round < MAX_ROUNDS; round += 1) {
      const { groups, steps, isGone } = await this.preview(run.plan.change);
      if (isGone || groups.length === 0) break;
      const isOther = ({ id }: { id: string }): boolean => !groups.some((group) => group.id === id);
      run.update({
        plan: { ...run.plan, groups: [...run.plan.groups.filter(isOther), ...groups] },
        moves: [...run.operation.moves.filter(isOther), ...movesOf(groups)],
      });
      for (const step of steps) {
        if (step.kind === 'evacuate' || step.kind === 'move')
          await requestMove(run, step, nodeOfChange(run.plan.change) ?? '');
      }
      evidence = await catchUp(run);
    }
    return evidence;
  }

  /** Throws if removing the node now would lose data that the approved plan did not name. */
  async #requireNoNewLoss(run: ChangeRun, node: NodeName): Promise<void> {
    await run.led();
    const { groups, refusal } = await this.preview({ kind: 'remove', node });
    const wayOut = `${node} was not removed. Do it again to see what is possible now.`;
    if (refusal) throw run.failure(String(refusal.details['reason'] ?? refusal.message), wayOut);
    const approved = new Set(lossesOf(run.plan));
    const endangered = groups.find((group) => losesData(group) && !approved.has(group.id));
    if (endangered) throw run.failure(`${endangered.label} would lose data now`, wayOut);
  }
}

/** Asks the meta leader to move replicas off `node`. */
async function requestMove(run: ChangeRun, { request }: Pick<MemberStep, 'request'>, node: NodeName): Promise<string> {
  try {
    if (request) await run.askMetaLeader(request);
    return 'The meta leader has accepted it.';
  } catch (error) {
    if (!isJetlabError(error)) throw error;
    const code: unknown = Reflect.get(error.details, 'serverCode');
    // Not an error: an earlier, interrupted change has already begun this move. The next step waits for the move, and
    // fails if the move makes no progress.
    if (code === MOVING && run.plan.change.kind !== 'move') return 'The servers are moving it already.';
    if (code === MOVING)
      throw run.failure('the servers are still moving the stream (10124)', 'Wait until that move has ended.');
    if (code === NO_REPLICA)
      throw run.failure(
        `${node} reports the stream, but the meta leader has it on other nodes (10040)`,
        `Try again. If an interrupted move has left a stale copy, \`jetlab restart ${node}\` drops it.`,
      );
    if (!run.plan.isGone || code !== NOT_A_MEMBER) throw error;
    throw run.failure(
      `the meta leader has not met ${node} since its own start, and so does not know it by name`,
      `Nothing was changed. Start ${node}, or use \`jetlab node replace ${node}\`, which names it by its id.`,
    );
  }
}

/** Transfers the leadership of one group, and reports who leads afterwards. */
async function lead(run: ChangeRun, { id, request }: MemberStep): Promise<string | null> {
  const to = run.plan.groups.find((group) => group.id === id)?.candidates[0];
  const from = (await run.watch(() => true, 0)).groups.get(id)?.leader ?? null;
  if (request === null || from === null || from === to) return null;
  await run.send(request, from);
  const hasNewLeader = (leader: NodeName | null = null): boolean => leader !== null && leader !== from;
  const { groups } = await run.watch((survey) => hasNewLeader(survey.groups.get(id)?.leader), STEP_DOWN_MS);
  return `${groups.get(id)?.leader ?? 'No node'} leads.`;
}

function ended(step: MemberStep): MemberStep {
  if (step.state === 'running') return { ...step, state: 'failed', endedAt: Date.now() };
  return step.state === 'waiting' ? { ...step, state: 'skipped' } : step;
}
