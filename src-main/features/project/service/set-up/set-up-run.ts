import { toErrorData } from '#basics/errors/to-error-data.ts';
import { projectError } from '../../model/errors.ts';
import { recreateSteps } from '../../model/recreate-steps.ts';
import { describeChange, sourceOf, titleOf, type ProjectChange, type SetUp } from '../../model/set-up.ts';

/** `preview` changes nothing, `missing` only creates, and `all` also updates and deletes. */
export type SetUpMode = 'preview' | 'missing' | 'all';

type Source = Pick<ProjectChange, 'file' | 'line'>;

/**
 * The error code with which a single server refuses more than one replica. This refusal gets its own hint, because
 * `nodes` is set in jetlab.yaml while the stream may be declared in another file.
 */
const NOT_CLUSTERED = '(10074)';
const MORE_NODES =
  'The lab has one node. Ask for one replica, or write `nodes: 3` under `lab` in jetlab.yaml. Then run `jetlab up --apply`.';

/**
 * One run of a project's set-up. Decides which changes are made, and collects the result. A change that fails does not
 * stop the other changes.
 */
export class SetUpRun {
  readonly mode: SetUpMode;
  readonly #confirmed: readonly string[];
  readonly #result: Omit<SetUp, 'differs'> = { made: [], applied: [], changes: [], remarks: [], failures: [] };
  #deletionQuestion: string | null = null;

  constructor(mode: SetUpMode, confirmed: readonly string[] = []) {
    this.mode = mode;
    this.#confirmed = confirmed;
  }

  get result(): SetUp {
    const { changes, remarks } = this.#result;
    return { ...this.#result, differs: [...changes.map(describeChange), ...remarks] };
  }

  /** Requires confirmation for every deletion. `question` is asked for deletions that have no question of their own. */
  askBeforeDeleting(question: string): void {
    this.#deletionQuestion = question;
  }

  /** Whether the change is confirmed, or needs no confirmation. */
  isConfirmed(change: ProjectChange): boolean {
    return this.#questionOf(change) === null || this.#confirmed.includes(change.name);
  }

  /** Whether the change is to be made now. If not, it is listed in the set-up's result as outstanding. */
  admits(offered: ProjectChange): boolean {
    const change = { ...offered, question: this.#questionOf(offered) };
    const { does, refused, question, name } = change;
    const isWanted = this.mode === 'all' || (this.mode === 'missing' && does === 'create');
    if (isWanted && refused.length === 0 && this.isConfirmed(change)) return true;
    this.#result.changes.push(change);
    if (isWanted && refused.length > 0) this.refuse(change, refused.join('; '));
    else if (isWanted)
      this.fail(
        change,
        projectError('set-up-unconfirmed', { what: titleOf(change), does, name, question: question ?? '' }),
      );
    return false;
  }

  /**
   * Makes a change if `admits` allows it.
   *
   * @param make makes the change. It can return a description of what it created, to report instead of the change's
   * title; `''` means that it created nothing
   * @returns whether the change was made
   */
  async offer(change: ProjectChange, make: () => Promise<string | void>): Promise<boolean> {
    if (!this.admits(change)) return false;
    return this.attempt(change, async () => this.done(change, (await make()) ?? undefined));
  }

  /**
   * Runs a part of the set-up, and returns whether it succeeded. An error is recorded as a failure at the file and line
   * of `source`.
   */
  async attempt(source: Source, part: () => Promise<void>): Promise<boolean> {
    try {
      await part();
      return true;
    } catch (error) {
      this.fail(source, error);
      return false;
    }
  }

  /**
   * Runs one step of the set-up. If one of the step's changes lacks the user's confirmation, returns a function that
   * removes the step's changes and failures from the result, so that the step can be run again. Otherwise returns
   * `null`.
   */
  async revocable(part: () => Promise<void>): Promise<(() => void) | null> {
    const result = this.#result;
    const before = { changes: result.changes.length, failures: result.failures.length };
    await part();
    const [changes, failures] = [result.changes.slice(before.changes), result.failures.slice(before.failures)];
    if (changes.every((change) => this.isConfirmed(change))) return null;
    return () => {
      result.changes = result.changes.filter((change) => !changes.includes(change));
      result.failures = result.failures.filter((failure) => !failures.includes(failure));
    };
  }

  done(change: ProjectChange, title = titleOf(change)): void {
    if (change.does !== 'create') this.#result.applied.push(change);
    else if (title !== '') this.#result.made.push(title);
  }

  /** Records that the server refuses a change. */
  refuse(change: ProjectChange, reason: string): void {
    const mayBeBlocked = this.mode === 'missing' && this.#result.changes.some(({ does }) => does !== 'create');
    this.fail(
      change,
      projectError('set-up-refused', {
        what: titleOf(change),
        does: change.does,
        reason,
        mayBeBlocked,
        mayNeedConfirm: this.mode === 'all' && this.#result.changes.some((other) => !this.isConfirmed(other)),
        steps: reason.includes(NOT_CLUSTERED) ? MORE_NODES : recreateSteps(change),
      }),
    );
  }

  fail(source: Source, error: unknown): void {
    const data = toErrorData(error, 'project.setUp');
    const message = data.message.includes(source.file) ? data.message : `${sourceOf(source)}: ${data.message}`;
    this.#result.failures.push({ ...data, message });
  }

  remark(...sentences: string[]): void {
    this.#result.remarks.push(...sentences);
  }

  #questionOf({ question, does }: ProjectChange): string | null {
    return question ?? (does === 'delete' ? this.#deletionQuestion : null);
  }
}

/** Builds a change that has no losses and needs no confirmation, unless `rest` says otherwise. */
export function plainChange(
  known: Pick<ProjectChange, 'kind' | 'name' | 'does'> & Source,
  rest: Partial<ProjectChange> = {},
): ProjectChange {
  return { ...known, fields: [], refused: [], loses: [], question: null, ...rest };
}
