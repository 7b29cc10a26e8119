import { changedNames, type AnyField, type Config } from './config-draft.ts';
import type { DraftState } from './draft-store.ts';
import type { FieldRowDraft } from './fields/FieldRow.tsx';
import { problemId, type FormProblem } from './problem.ts';

/** Converts the parse errors of typed input, keyed by path, to form problems of the fields that they belong to. */
export function unreadableProblems(unreadable: Readonly<Record<string, string>>): FormProblem[] {
  return Object.entries(unreadable).map(([path, text]) => ({
    field: path.split('.')[0] ?? path,
    severity: 'error' as const,
    text,
  }));
}

/**
 * Returns all problems to show: first the texts that cannot be parsed, then the findings of the validation rules,
 * without advice that the user has dismissed.
 */
export function openProblems(
  draft: Pick<DraftState<string>, 'unreadable' | 'kept'>,
  checked: readonly FormProblem[],
): FormProblem[] {
  const unreadable = unreadableProblems(draft.unreadable);
  const named = new Set(unreadable.map((problem) => problem.field));
  // Drop the rules' findings for a field whose text cannot be parsed, because the rules saw its old value.
  return [
    ...unreadable,
    ...checked.filter((problem) => !named.has(problem.field) && !draft.kept.has(problemId(problem))),
  ];
}

/**
 * Builds the `draft` prop of `FieldRow` from the form's state and its problems. Fields that differ from `options.base`
 * are marked as changed.
 */
export function rowDraft<Step extends string>(
  draft: DraftState<Step>,
  options: { fields: readonly AnyField[]; problems: readonly FormProblem[]; mode: 'create' | 'update'; base: Config },
): FieldRowDraft {
  return {
    config: draft.config,
    mode: options.mode,
    changed: changedNames(options.fields, options.base, draft.config),
    touched: draft.touched,
    problems: options.problems,
    set: draft.set,
    setUnreadable: draft.setUnreadable,
    touch: draft.touch,
    onWay: draft.takeWay,
  };
}
