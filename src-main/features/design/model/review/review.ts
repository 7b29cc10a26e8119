import { formatCountOf } from '#basics/text/count.ts';
import type { Design } from '../document.ts';
import { lintDesign } from '../lint/lint-session.ts';
import type { Violation } from '../lint/violation.ts';
import { systemOf } from '../system/system.ts';
import { accountChanges } from './account-changes.ts';
import { assetChanges } from './asset-changes.ts';
import { RISKS, type ReviewedChange, type Risk } from './change.ts';
import { subjectChanges } from './subject-changes.ts';

/** The result of comparing two versions of a design. */
export interface Review {
  /** The changes, riskiest first. */
  changes: ReviewedChange[];
  counts: Record<Risk, number>;
  /** The affected services, each with the highest risk among the changes that affect it. */
  affected: { service: string; owner: string | null; risk: Risk; changes: number }[];
}

export const RISK_TITLES: Record<Risk, string> = {
  breaks: 'What breaks',
  look: 'What needs a look',
  safe: 'What is safe',
};

export function reviewDesigns(before: Design, after: Design): Review {
  const [base, head] = [
    { design: before, system: systemOf(before) },
    { design: after, system: systemOf(after) },
  ];
  const worst = (a: { risk: Risk }, b: { risk: Risk }): number => RISKS.indexOf(a.risk) - RISKS.indexOf(b.risk);
  const changes = [
    ...subjectChanges(base, head),
    ...assetChanges(base, head),
    ...accountChanges(before, after),
    ...newErrors(before, after),
  ].toSorted(worst);
  const owners = new Map(
    [...base.system.services, ...head.system.services].map((service) => [service.name, service.owner]),
  );
  const byService = Map.groupBy(
    changes.flatMap(({ risk, affects }) => affects.map((service) => ({ service, risk }))),
    (item) => item.service,
  );
  const count = (risk: Risk): number => changes.filter((change) => change.risk === risk).length;
  return {
    changes,
    counts: { breaks: count('breaks'), look: count('look'), safe: count('safe') },
    affected: [...byService]
      .map(([service, own]) => ({
        service,
        owner: owners.get(service) ?? null,
        risk: own[0]?.risk ?? 'safe',
        changes: own.length,
      }))
      .toSorted(worst),
  };
}

/** Summarizes a review in one sentence, with the number of changes at each risk level. */
export function verdictOf({ changes, counts: { breaks, look, safe } }: Review): string {
  if (changes.length === 0) return 'Nothing changes for clients or clusters.';
  return `${formatCountOf(changes.length, 'change')}: ${breaks === 0 ? 'none' : breaks} breaking, ${look} to look at, ${safe} safe.`;
}

/** The lint errors that the new version adds. They block an apply. */
function newErrors(before: Design, after: Design): ReviewedChange[] {
  const errorsOf = (design: Design): Violation[] =>
    lintDesign(design).filter((violation) => violation.severity === 'error');
  const known = new Set(errorsOf(before).map((violation) => violation.text));
  return errorsOf(after).flatMap(({ rule, text }): ReviewedChange[] =>
    known.has(text)
      ? []
      : [
          {
            kind: 'design',
            name: after.name,
            what: 'changed',
            risk: 'breaks',
            text: `New error of lint (${rule}): ${text}`,
            affects: [],
          },
        ],
  );
}
