import type { Finding, Remedy } from './finding.ts';
import { advice, command } from './format.ts';

/** What is wrong with one asset. */
export interface Trouble {
  /** Overrides the severity of the check. */
  severity?: Finding['severity'];
  cause: string;
  /** The figures from the servers that prove the problem, by label. */
  evidence: Readonly<Record<string, string | number>>;
  effect: string;
  /** The remedies. Each is a text with advice, a `Remedy`, or a text followed by the arguments of a Jetlab command. */
  ways: readonly (string | Remedy | readonly [text: string, ...command: string[]])[];
}

/**
 * Converts a check's result to a finding.
 *
 * @param severity the default, used if the result has no severity of its own
 */
export function causeOf({ evidence, ways, ...trouble }: Trouble, severity: Finding['severity']): Omit<Finding, 'code'> {
  return {
    severity,
    ...trouble,
    evidence: Object.entries(evidence).map(([label, value]) => ({ label, value: String(value) })),
    ways: ways.map((remedy) =>
      typeof remedy === 'string' ? advice(remedy) : 'text' in remedy ? remedy : command(...remedy),
    ),
  };
}
