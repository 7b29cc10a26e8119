import { isSubset } from '#basics/subject/subject.ts';
import { tokensOf } from '#basics/subject/tokens.ts';
import { formatCount } from '#basics/text/count.ts';
import { streamSubjects, type Placeholder, type PlannedStream, type PlannedSubject } from '../document.ts';
import type { Coverage } from '../match/coverage.ts';
import { checkPlannedSubject, toPattern } from '../tokens.ts';
import { declare, storeBranch } from './fixes.ts';
import { formStreams } from './keep-rules.ts';
import type { RuleResult } from './violation.ts';

/** With more unstored branches than this, lint reports one violation for all of them instead of one each. */
const MANY_BRANCHES = 5;

/**
 * Finds subjects that are declared loss-critical but that no stream stores. Reports one violation per branch of the
 * subject tree, because one stream should store the whole branch.
 */
export function checkStorage(
  subjects: readonly PlannedSubject[],
  streams: readonly PlannedStream[],
  coverage: Coverage,
  placeholders: ReadonlyMap<string, Placeholder>,
): RuleResult[] {
  const branches = new Map<string, string[]>();
  for (const planned of subjects) {
    const { subject, durability } = planned;
    if (durability !== 'loss-critical' || planned.kind === 'request' || coverage.capturesOf(subject).length > 0)
      continue;
    const branch = branchOf(planned);
    if (branch === null) continue;
    const unstored = branches.get(branch);
    if (unstored === undefined) branches.set(branch, [subject]);
    else unstored.push(subject);
  }
  if (branches.size > MANY_BRANCHES) return [manyBranches(branches)];
  const lasting = new Set(subjects.flatMap((subject) => (subject.keep === undefined ? [] : [subject.subject])));
  return [...branches].map(([branch, unstored]): RuleResult => {
    const [first = ''] = unstored;
    const pattern = toPattern(branch);
    const beside = streams.find((stream) => {
      const own = streamSubjects(stream);
      return own.length > 0 && own.every((subject) => isSubset(subject, `${pattern}.>`));
    });
    const what =
      unstored.length === 1
        ? `${first} is loss-critical, but no stream stores it. Subscribers that are not connected miss it.`
        : `${formatCount(unstored.length)} subjects of ${branch} are loss-critical, but no stream stores them. Subscribers that are not connected miss them.`;
    // The server refuses a stream subject that begins with a wildcard, because it would match `$JS` subjects too.
    const [top] = tokensOf(branch);
    const hasValues = top?.is === 'placeholder' && (placeholders.get(top.name)?.values?.length ?? 0) > 0;
    const isRefused = /^[*>]/.test(pattern) && !hasValues;
    return {
      rule: 'critical-not-stored',
      target: unstored.length === 1 ? { is: 'subject', subject: first } : { is: 'branch', path: branch },
      text: isRefused ? `${what} A stream needs subjects that begin with a literal token.` : what,
      fixes: [
        // If the subjects declare a retention or begin with a placeholder, offer the streams that `adviseDesign`
        // proposes as the fix, because `storeBranch` handles neither case.
        ...(hasValues || (!isRefused && unstored.some((item) => lasting.has(item)))
          ? [formStreams('new')]
          : [
              ...(beside === undefined ? [] : [storeBranch(branch, unstored, beside.name)]),
              ...(isRefused ? [] : [storeBranch(branch, unstored)]),
            ]),
        declare(unstored, 'loss-tolerant'),
      ],
    };
  });
}

/** Creates one violation for all unstored branches, because a stream for each branch would be too many. */
function manyBranches(branches: ReadonlyMap<string, readonly string[]>): RuleResult {
  const unstored = [...branches.values()].flat();
  const [first = '', ...others] = branches.keys();
  return {
    rule: 'critical-not-stored',
    target: { is: 'branch', path: first },
    also: others.map((path) => ({ is: 'branch', path })),
    text: `${formatCount(unstored.length)} subjects in ${formatCount(branches.size)} branches are loss-critical, but no stream stores them. Subscribers that are not connected miss them.`,
    fixes: [formStreams('new'), declare(unstored, 'loss-tolerant')],
  };
}

const known = new WeakMap<PlannedSubject, string | null>();

/**
 * Returns the branch that a subject belongs to: its tokens up to and including the first that is not a placeholder.
 * `null` if the server would refuse the subject.
 */
function branchOf(planned: PlannedSubject): string | null {
  let branch = known.get(planned);
  if (branch === undefined) {
    const { subject } = planned;
    const at = tokensOf(subject).findIndex((token) => token.is === 'literal');
    branch = checkPlannedSubject(subject).length > 0 ? null : at < 0 ? subject : subject.split('.', at + 1).join('.');
    known.set(planned, branch);
  }
  return branch;
}
