/** One solution for a problem: the values to set, and the text of its button. An empty patch changes nothing. */
export interface Remedy<Config> {
  label: string;
  patch: Partial<Config>;
}

/**
 * A problem with a configuration. Severity `error`: the server would refuse it. Severity `advice`: the server would
 * accept it, and the text explains the effect.
 */
export interface ConfigProblem<Field extends string, Config> {
  field: Field;
  severity: 'error' | 'advice';
  /** The server's error code for the refusal. */
  code?: number;
  /** Identifies the advice, so that the user can hide it. Errors have none. */
  rule?: string;
  text: string;
  /**
   * The solutions to offer. A problem of severity `advice` has at least two: one changes the configuration, and another
   * keeps the value or does something else.
   */
  ways?: readonly Remedy<Config>[];
}
