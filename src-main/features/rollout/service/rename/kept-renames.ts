import type { AccountExtras } from '#broker/cluster/access/model/lab-access.ts';
import type { LiveAssets } from '#features/design/model/compare/live.ts';
import type { Design } from '#features/design/model/document.ts';
import type { SubjectNames } from '#features/target/service/subject-names.ts';
import { rolloutError } from '../../model/errors.ts';
import { begunRenames, mappedRenames, renameStates } from '../../model/rename/begun.ts';
import type { RenameContext } from '../../model/rename/context.ts';
import { followRenames } from '../../model/rename/follow-renames.ts';
import { relayName } from '../../model/rename/relay.ts';
import type { FollowedRename } from '../../model/rename/rename.ts';
import {
  needsOldName,
  renamedPart,
  withNewNames,
  withoutOldNames,
  type Renaming,
} from '../../model/rename/renaming.ts';
import type { AppliedLog } from '../apply/applied-log.ts';

/**
 * A design and the cluster's assets, both adapted to the subject renames that have begun, so that an apply can compare
 * them.
 */
export interface FollowedPlan {
  design: Design;
  /** The cluster's assets, without what a rename in progress has added to them. */
  live: LiveAssets;
  renames: FollowedRename[];
}

/**
 * Knows which subject renames have begun on a cluster. All code that changes streams or mappings asks this class first,
 * so that no change undoes a rename.
 */
export class KeptRenames implements SubjectNames {
  readonly #log: AppliedLog;
  readonly #extras: { readonly present: AccountExtras } | null;

  /** @param extras `null` if Jetlab cannot create account mappings. The streams then rename the messages instead */
  constructor(log: AppliedLog, extras: { readonly present: AccountExtras } | null) {
    this.#log = log;
    this.#extras = extras;
  }

  get by(): RenameContext['by'] {
    return this.#extras === null ? 'streams' : 'mapping';
  }

  /**
   * Returns the design with the subject names that the cluster needs in the current phase of each rename.
   *
   * @param except a rename to ignore, because the caller is changing its phase
   */
  follow(design: Design, live: LiveAssets, except?: Renaming | null): FollowedPlan {
    const begun = begunRenames(this.#log.now()).filter(({ from, to }) => from !== except?.from || to !== except.to);
    const states = renameStates(begun, { live, by: this.by });
    const relays = new Set(states.flatMap((state) => (state.next === null ? [] : [relayName(state)])));
    return {
      ...followRenames(design, live, states, this.by),
      live: {
        ...live,
        streams: live.streams.filter(({ name }) => !relays.has(name)),
        consumers: live.consumers.filter(({ stream }) => !relays.has(stream)),
      },
    };
  }

  newNames(subjects: readonly string[]): string[] {
    return this.#mapped.reduce<readonly string[]>(withoutOldNames, this.bothNames(subjects)).slice();
  }

  bothNames(filters: readonly string[]): string[] {
    return this.#mapped.reduce<readonly string[]>(withNewNames, filters).slice();
  }

  requireNewNames(stream: string, subjects: readonly string[]): void {
    for (const renaming of this.#mapped) {
      const old = subjects.find((subject) => withoutOldNames([subject], renaming).length === 0);
      if (old === undefined || !needsOldName(old, renaming)) continue;
      throw rolloutError('subject-renamed', {
        stream,
        subject: old,
        now: renamedPart(old, renaming) ?? renaming.to,
        from: renaming.from,
        to: renaming.to,
      });
    }
  }

  requireMappings(next: AccountExtras): void {
    const mapped = this.#mapped;
    const kept = mappedRenames(mapped, next.mappings);
    const lost = mapped.find((renaming) => !kept.includes(renaming));
    if (lost !== undefined) throw rolloutError('rename-under-way', { from: lost.from, to: lost.to });
  }

  get #mapped(): Renaming[] {
    return this.#extras === null ? [] : mappedRenames(begunRenames(this.#log.now()), this.#extras.present.mappings);
  }
}
