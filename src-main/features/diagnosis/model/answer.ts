import type { Figure } from '#basics/check/check-result.ts';
import { formatCountOf } from '#basics/text/count.ts';
import { formatMoment, formatUptime } from '#basics/text/elapsed.ts';
import type { Finding, Remedy, Verdict } from './finding.ts';

/* Splits a verdict into the short answer and the rest, in the same way for the terminal, the window and assistants. */

const MAX_PROOF = 3;
/** The labels of a consumer's counters, which the balance has too. */
const COUNTERS = new Set([
  'num_pending',
  'num_ack_pending',
  'num_redelivered',
  'delivered',
  'delivered.last_active',
  'num_waiting',
  'push_bound',
]);

/** The labels of the facts that every stream or consumer has. */
const STANDING = new Set(['Consumer', 'Stream', 'Settings', 'Created', 'Newest messages']);

/** A finding whose remedies may be ready for printing. */
type Found<Way> = Omit<Finding, 'ways'> & { ways: Way[] };
type Judged<Way> = Pick<Verdict, 'at' | 'balance' | 'facts' | 'checks'> & { findings: readonly Found<Way>[] };

/** The short answer: the main cause, its effect, one action, and the proof. */
export interface Answer<Way> extends Pick<Finding, 'severity' | 'cause' | 'effect'> {
  /** The steps of the one action; mostly a single one, and none if there is nothing to do. */
  action: Way[];
  proof: Figure[];
  /** What the short answer leaves out, such as "1 more warning". */
  rest: string[];
}

/** The short answer of a verdict. */
export function answerOf<Way extends Pick<Remedy, 'isNextStep'>>({
  at,
  findings,
  balance,
  facts,
  checks,
}: Judged<Way>): Answer<Way> {
  const [main = NO_FINDING, ...others] = findings;
  const { severity, cause, effect, ways, evidence } = main;
  const own = [...evidence.filter(({ label }) => !COUNTERS.has(label)), ...sinceOf(main, at)];
  const counters = evidence.filter(({ label }) => label.startsWith('num_'));
  const joined = { label: 'Counters', value: counters.map(({ label, value }) => `${label} ${value}`).join(', ') };
  // Without a cause, the user may see one in what else has happened.
  const events = main.role === 'closing' ? facts.filter(({ label }) => !STANDING.has(label)) : [];
  const figures = [...events, ...own, ...(counters.length > 0 ? [joined] : [])];
  const action = ways.slice(0, ways[1]?.isNextStep ? 2 : 1);
  const warnings = others.filter((finding) => finding.severity !== 'info').length;
  const notes = others.filter((finding) => finding.severity === 'info' && finding.role !== 'closing').length;
  const unchecked = checks.filter(({ result }) => result === 'not-checked').length;
  return {
    severity,
    cause,
    effect,
    action,
    proof: (figures.length > events.length ? figures : balance.length > 0 ? [...events, ...balance] : facts).slice(
      0,
      MAX_PROOF,
    ),
    rest: [
      warnings > 0 && formatCountOf(warnings, 'more warning'),
      notes > 0 && formatCountOf(notes, 'note'),
      ways.length > action.length && formatCountOf(ways.length - action.length, 'other way out', 'other ways out'),
      unchecked > 0 && `${formatCountOf(unchecked, 'check')} that could not be made`,
      balance.length > 0 ? 'the balance' : 'all figures',
    ].filter((part) => part !== false),
  };
}

const NO_FINDING: Found<never> = {
  code: '',
  severity: 'info',
  cause: 'No cause found.',
  effect: '',
  evidence: [],
  ways: [],
};

/**
 * The findings for the long answer, without a remedy that an earlier finding has too.
 */
export function longFindings<Way>({ at, findings }: Judged<Way>): Found<Way>[] {
  const shown = new Set<string>();
  return findings.map((finding) => {
    const ways = finding.ways.filter((way) => !shown.has(JSON.stringify(way)));
    for (const way of ways) shown.add(JSON.stringify(way));
    return { ...finding, evidence: [...sinceOf(finding, at), ...finding.evidence], ways };
  });
}

function sinceOf({ since, severity }: Pick<Finding, 'since' | 'severity'>, at: number): Figure[] {
  if (!since || severity === 'info') return [];
  return [{ label: 'Since', value: `${formatUptime(at - since)} ago, at ${formatMoment(since, at)}` }];
}
