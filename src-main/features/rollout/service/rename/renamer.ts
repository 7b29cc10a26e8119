import type { Actor } from '#broker/cluster/lab/model/node.ts';
import type { Target } from '#features/target/service/target.ts';
import { rolloutError } from '../../model/errors.ts';
import { begunRenames } from '../../model/rename/begun.ts';
import type { RenameContext } from '../../model/rename/context.ts';
import { PHASE_LABELS } from '../../model/rename/format.ts';
import { renameLimits, renameObstacles } from '../../model/rename/obstacles.ts';
import { afterTargets, nextPhase, RENAME_PHASES, targetsOf, type RenamePhase } from '../../model/rename/phases.ts';
import type { NameUsers, RenamePlan } from '../../model/rename/rename.ts';
import { checkRenaming, needsOldName, type Renaming } from '../../model/rename/renaming.ts';
import type { ApplyReport } from '../../model/reports.ts';
import type { Applier } from '../apply/applier.ts';
import { withoutRequests } from '../apply/apply-design.ts';
import { streamPositions } from '../apply/stream-positions.ts';
import { publishersOf, subscribersOf, withoutIds } from './name-users.ts';
import { unreadOldNames } from './unread-old-names.ts';

interface RenamerOptions {
  target: Target;
  applier: Applier;
  by: RenameContext['by'];
}

/** How long the last phase listens for publishers of the old name. */
const LISTEN_MS = 1_000;

/** Renames subjects of a cluster in phases, while clients use them. */
export class Renamer {
  readonly #options: RenamerOptions;

  constructor(options: RenamerOptions) {
    this.#options = options;
  }

  /** @throws JetlabError `rename-refused` if the names cannot be used */
  async plan(renaming: Renaming): Promise<RenamePlan> {
    const context = await this.#context(renaming);
    const next = nextPhase(context, this.#hasEnded(renaming));
    const at = next === null ? RENAME_PHASES.length : RENAME_PHASES.indexOf(next);
    const phases: RenamePlan['phases'] = [];
    let { live } = context;
    for (const [i, phase] of RENAME_PHASES.entries()) {
      if (i < at) {
        phases.push({ phase, state: 'done', steps: [] });
        continue;
      }
      // Each phase is planned against the state that the earlier phases will leave.
      const targets = targetsOf(phase, { ...context, live });
      const steps = await this.#options.applier.stepsTo(targets, live);
      phases.push({ phase, state: i === at ? 'next' : 'later', steps: steps.map(withoutRequests) });
      live = afterTargets(live, targets);
    }
    return {
      next,
      by: context.by,
      phases,
      limits: renameLimits(context),
      obstacles: next === 'accept' || next === 'map' ? renameObstacles(context) : [],
      waits: await this.#waits(next, context),
    };
  }

  /** Returns the clients that still need the old name. A subscription that matches both names does not count. */
  async users(renaming: Renaming, forMs: number): Promise<NameUsers> {
    requireNames(renaming);
    const matters = (subject: string): boolean => needsOldName(subject, renaming);
    const { target } = this.#options;
    const [subscribers, publishers] = await Promise.all([
      subscribersOf(target, matters),
      forMs === 0 ? null : publishersOf(target, forMs, matters),
    ]);
    return {
      users: [...withoutIds(publishers ?? []), ...(subscribers ?? [])],
      knowsPublishers: publishers !== null,
      knowsSubscribers: subscribers !== null,
    };
  }

  /** @throws JetlabError `rename-refused` if it is not the next phase, or if a client would lose messages */
  apply(renaming: Renaming, phase: RenamePhase, options: { by: Actor; anyway: boolean }): Promise<ApplyReport> {
    return this.#options.applier.inTurn(() => this.#apply(renaming, phase, options));
  }

  async #apply(renaming: Renaming, phase: RenamePhase, options: { by: Actor; anyway: boolean }): Promise<ApplyReport> {
    const context = await this.#context(renaming);
    const next = nextPhase(context, this.#hasEnded(renaming));
    const refuse = (reasons: string[]): never => {
      throw rolloutError('rename-refused', { ...renaming, reasons });
    };
    if (next !== phase) refuse([next === null ? 'It has ended.' : `The next phase is "${PHASE_LABELS[next].title}".`]);
    const reasons = [
      ...(phase === 'accept' || phase === 'map' ? renameObstacles(context) : []),
      ...(options.anyway ? [] : await this.#waits(phase, context)),
    ];
    if (reasons.length > 0) refuse(reasons);
    const { applier } = this.#options;
    const steps = await applier.stepsTo(targetsOf(phase, context), context.live);
    const title = `Rename ${renaming.from} to ${renaming.to}: ${PHASE_LABELS[phase].title}`;
    return applier.apply(steps, context.live, { by: options.by, title, rename: { ...renaming, phase } });
  }

  async #context(renaming: Renaming): Promise<RenameContext> {
    requireNames(renaming);
    const { applier, target, by } = this.#options;
    const live = await applier.live();
    return { live, renaming, by, positions: await streamPositions(target.run.account, live) };
  }

  async #waits(phase: RenamePhase | null, { renaming, live, by }: RenameContext): Promise<string[]> {
    if (phase === 'move') return unreadOldNames(this.#options.target.run.account, live, renaming);
    const isLast = phase === 'end';
    // Only the last phase must wait until no client uses the old name, because it removes the mapping and the relay
    // stream that keep those clients working.
    if (!isLast || by === 'streams') return [];
    const { users } = await this.users(renaming, LISTEN_MS);
    return users.map(({ client, cid, node, does, subject }) => {
      const name = client ?? `client ${cid} of ${node}`;
      return `${name} still ${does} ${does === 'publishes' ? `on ${subject}` : `to ${subject}`}.`;
    });
  }

  /**
   * Whether the last applied phase of this rename is `end`, according to the history of applies. The history is needed
   * because a finished rename that affects no stream leaves no trace on the servers.
   */
  #hasEnded({ from, to }: Renaming): boolean {
    const begun = begunRenames(this.#options.applier.log?.now() ?? []);
    return begun.some((rename) => rename.from === from && rename.to === to && rename.last === 'end');
  }
}

function requireNames(renaming: Renaming): void {
  const problem = checkRenaming(renaming);
  if (problem !== null) throw rolloutError('rename-refused', { ...renaming, reasons: [problem] });
}
