/** An error in a field, or advice about its value. */
export interface FormProblem {
  field: string;
  /** An error prevents submitting the form. Advice does not. */
  severity: 'error' | 'advice';
  /** The JetStream error code with which the server would refuse this value. */
  code?: number | undefined;
  /** The id of the advice rule. Errors have none. */
  rule?: string | undefined;
  title?: string | undefined;
  text: string;
  /**
   * The remedies, each of which the user can apply with one click. `patch` has the field values to set. An empty patch
   * means that the user keeps the current value.
   */
  ways?: readonly { label: string; patch: Readonly<Record<string, unknown>> }[] | undefined;
}

/** Identifies a problem, so that Jetlab does not repeat advice that the user has declined. */
export function problemId({ field, rule, text }: FormProblem): string {
  return `${field} ${rule ?? text}`;
}

export function errorsOf(problems: readonly FormProblem[]): FormProblem[] {
  return problems.filter((problem) => problem.severity === 'error');
}
