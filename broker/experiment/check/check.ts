import type { History } from '../history/history.ts';
import type { InvariantResult, Verdict, VerdictWord } from '../model/experiment-verdict.ts';
import { cannotSay } from './cannot-say.ts';
import { Evidence } from './evidence.ts';
import { figuresOf } from './figures.ts';
import { INVARIANTS } from './registry.ts';

/**
 * Judges an experiment from its history, the record of everything that it published and read. Checks each invariant,
 * and combines the results into `pass`, `fail`, `invalid` or `inconclusive`. The same history always gives the same
 * verdict, also when it is read from an old report.
 */
export function check(history: History): Verdict {
  const evidence = new Evidence(history);
  const results = INVARIANTS.map(({ id, title, kind, check: judge }): InvariantResult => {
    const result = judge(evidence);
    return { id, title, kind, named: [], count: 0, ...result };
  });
  return {
    ...wordOf(results),
    findings: results,
    figures: figuresOf(evidence, results),
    cannotSay: cannotSay(evidence),
  };
}

/**
 * Chooses the verdict from the results of the invariants, in this order of priority. Lost or changed data always fails
 * the experiment. Next, a problem of the run itself, such as a sleeping machine, makes the run invalid. Exceeded time
 * limits come last, because the times measured in an invalid run are meaningless.
 */
function wordOf(results: readonly InvariantResult[]): { word: VerdictWord; because: string } {
  const violated = (kind: InvariantResult['kind']) =>
    results.filter((result) => result.state === 'violated' && result.kind === kind);
  const decided: [VerdictWord, InvariantResult[]][] = [
    ['fail', violated('safety')],
    ['invalid', violated('validity')],
    ['fail', violated('limit')],
    ['inconclusive', results.filter((result) => result.state === 'unknown')],
  ];
  for (const [word, [first, ...more]] of decided) {
    if (!first) continue;
    const others =
      more.length === 0
        ? ''
        : ` There ${more.length === 1 ? 'is 1 more problem' : `are ${more.length} more problems`}.`;
    return { word, because: `${CONTRARY[word]}: “${first.title}”. ${first.text}${others}` };
  }
  const asked = results.filter((result) => result.state === 'holds').length;
  return {
    word: 'pass',
    because: `All ${asked} invariants hold, Jetlab proved every fault, and the lab recovered from every fault.`,
  };
}

const CONTRARY: Record<VerdictWord, string> = {
  pass: 'Holds',
  fail: 'Does not hold',
  invalid: 'The run is not valid',
  inconclusive: 'Jetlab cannot tell',
};
