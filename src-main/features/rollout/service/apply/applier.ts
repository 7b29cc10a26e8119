import { randomUUID } from 'node:crypto';
import type { AccountExtras } from '#broker/cluster/access/model/lab-access.ts';
import type { LossLog } from '#features/consumer/service/loss-log.ts';
import type { LiveAssets } from '#features/design/model/compare/live.ts';
import { targetError } from '#features/target/model/errors.ts';
import type { AccountEditor } from '#features/target/service/account-editor.ts';
import type { Target } from '#features/target/service/target.ts';
import { awaitRoutes } from '#platform/nats/await-routes.ts';
import type { Journal } from '#platform/workspace/journal.ts';
import type { Applied, AppliedRecord } from '../../model/applied.ts';
import { planApply, type ApplyStep } from '../../model/apply/apply-plan.ts';
import { touchedBy } from '../../model/apply/take-back.ts';
import type { PhaseGoal } from '../../model/rename/phases.ts';
import { isRelay, relayStep } from '../../model/rename/relay.ts';
import type { ApplyReport } from '../../model/reports.ts';
import type { AppliedLog } from './applied-log.ts';
import { applySteps, type ApplyParts } from './apply-design.ts';
import { withConsumerLosses } from './consumer-losses.ts';
import { withIrreversible, type Kept, type StreamSnapshots } from './kept-assets.ts';
import { readLiveAssets } from './live-assets.ts';

const REPEAT_OR_UNDO: { id?: string; advice: string } = {
  advice: 'Run it again, or take it back with `jetlab design undo`.',
};

export interface ApplierOptions {
  target: Target;
  /** Edits the account's mappings and users; `null` where Jetlab cannot change the servers' configuration. */
  extras: AccountEditor | null;
  /** Saves streams before an apply deletes them. */
  keeper: StreamSnapshots;
  losses: LossLog | null;
  /** Records each apply, so that it can be undone later; `null` if that is not needed. */
  log: AppliedLog | null;
  /**
   * Records running applies, so that Jetlab can report an interrupted one at its next start; `null` if the caller
   * reports interruptions itself.
   */
  journal: Journal | null;
}

type About = Pick<Applied, 'by' | 'title'> &
  Partial<Pick<AppliedRecord, 'rename' | 'takesBack' | 'declared'>> & { text?: string };

/** Applies plans to a cluster, all or nothing, and records each apply with its result. */
export class Applier {
  readonly log: AppliedLog | null;
  readonly #options: ApplierOptions;
  #last: Promise<unknown> = Promise.resolve();

  constructor(options: ApplierOptions) {
    this.#options = options;
    this.log = options.log;
  }

  /**
   * Runs applies one at a time, so that no other apply changes the cluster between planning the steps and running them.
   */
  inTurn<T>(apply: () => Promise<T>): Promise<T> {
    const result = this.#last.then(apply);
    this.#last = result.catch(() => undefined);
    return result;
  }

  live(): Promise<LiveAssets> {
    return readLiveAssets(this.#options.target.run.account, this.extras);
  }

  /** Mappings and users of the account; none where Jetlab cannot read them. */
  get extras(): AccountExtras {
    return this.#options.extras?.present ?? { mappings: [], roles: [] };
  }

  /**
   * Plans the steps that change the cluster from its current state, `live`, to each of the goals. Returns them as one
   * list, in the order of the goals.
   */
  async stepsTo(targets: readonly PhaseGoal[], live: LiveAssets): Promise<ApplyStep[]> {
    const steps: ApplyStep[] = [];
    for (const { design, remove } of targets) {
      const planned = await withConsumerLosses(planApply(design, live, remove), live, this.#options.target.run.account);
      steps.push(...(await withIrreversible(planned, live, this.#options.keeper)));
    }
    return steps.map((step) => (isRelay(step.name) ? relayStep(step) : step));
  }

  /** @param notice the id and advice of the notice that Jetlab shows at its next start if this apply is interrupted */
  async apply(
    steps: readonly ApplyStep[],
    live: LiveAssets,
    about: About,
    notice = REPEAT_OR_UNDO,
  ): Promise<ApplyReport> {
    const { target, extras, keeper, losses } = this.#options;
    const { account } = target.run;
    const id = `${Date.now()}-${randomUUID().slice(0, 8)}`;
    using _entry = this.#options.journal?.begin({
      noticeId: notice.id,
      notice: `Jetlab stopped during “${about.title}”, so only some of its steps may be done. \`jetlab design history\` lists them. ${notice.advice}`,
    });
    const parts: ApplyParts = {
      account,
      keeper,
      losses,
      // Leave the design's text out of progress records, because it can be megabytes long.
      onProgress: (report, kept) =>
        this.log?.saveProgress({ ...recordOf(id, steps, live, about, report, kept), text: null }),
      reload: async (next: AccountExtras) => {
        if (extras === null) throw targetError('lab-only', { what: 'mappings and users of a design' });
        await extras.write(next);
        // After a new mapping, a stream may drop the old subject only when no message is in transit on it.
        await awaitRoutes(account);
      },
    };
    const { report, kept } = await applySteps(parts, steps);
    target.runOrNull?.pollNow();
    if (report.outcome !== 'nothing-to-do' && report.outcome !== 'refused')
      this.log?.add(recordOf(id, steps, live, about, report, kept));
    return report;
  }
}

function recordOf(
  id: string,
  steps: readonly ApplyStep[],
  live: LiveAssets,
  about: About,
  report: ApplyReport,
  kept: readonly (Kept | undefined)[],
): AppliedRecord {
  const hasEffect = (_: unknown, i: number): boolean => {
    const { state, error } = report.steps[i] ?? {};
    // Treat an interrupted step as having had an effect, because it may have reached the servers. If it did not reach
    // them, undoing it changes nothing.
    return state === 'done' || state === 'undo-failed' || error?.code === 'apply-interrupted';
  };
  const all = steps.map((step, i) => ({ name: step.name, kept: kept[i] ?? null })).filter(hasEffect);
  const streams = all.flatMap((item) => (item.kept?.of === 'stream' ? [item.kept] : []));
  return {
    rename: null,
    takesBack: null,
    text: null,
    ...about,
    id,
    at: Date.now(),
    report,
    takenBackAt: null,
    touched: touchedBy(steps.filter(hasEffect), live),
    snapshots: Object.fromEntries(
      streams.flatMap(({ stream, id: snapshot }) => (snapshot === null ? [] : [[stream, snapshot]])),
    ),
    messages: Object.fromEntries(streams.map(({ stream, messages }) => [stream, messages])),
    positions: Object.fromEntries(
      all.flatMap(({ name, kept: one }) =>
        one?.of === 'consumer' ? [[name, { ackFloor: one.ackFloor, retention: one.retention }]] : [],
      ),
    ),
  };
}
