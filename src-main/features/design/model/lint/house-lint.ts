import { formatCount } from '#basics/text/count.ts';
import type { Design, PlannedSubject } from '../document.ts';
import type { Change } from '../edit/change.ts';
import { HouseCheck, correctedName, type Breach } from '../house/check-names.ts';
import type { HouseRules } from '../house/house-rules.ts';
import { renameSubjects, type RenamedToken } from '../move/follow-subjects.ts';
import type { Fix, RuleResult } from './violation.ts';

const NONE: readonly Breach[] = [];
/** Maximum number of subjects that a violation names. */
const MAX_NAMED = 100;

/** Checks subjects against the house rules. Subjects that break a rule in the same way share one violation. */
export class HouseLint {
  #rules: HouseRules | null = null;
  #check: HouseCheck | null = null;
  #known = new WeakMap<PlannedSubject, readonly Breach[]>();

  check(subjects: readonly PlannedSubject[], rules: HouseRules | null): RuleResult[] {
    if (rules !== this.#rules) {
      this.#rules = rules;
      this.#check = rules === null ? null : new HouseCheck(rules);
      this.#known = new WeakMap();
    }
    const check = this.#check;
    if (check === null || rules === null) return [];
    const groups = new Map<string, { breach: Breach; subjects: string[] }>();
    for (const planned of subjects) {
      let breaches = this.#known.get(planned);
      if (breaches === undefined) {
        const found = check.breachesOf(planned.subject);
        breaches = found.length === 0 ? NONE : found;
        this.#known.set(planned, breaches);
      }
      for (const breach of breaches) {
        const key = keyOf(breach);
        const group = groups.get(key);
        if (group === undefined) groups.set(key, { breach, subjects: [planned.subject] });
        else group.subjects.push(planned.subject);
      }
    }
    return [...groups.values()].map((group) => toRuleResult(group, check, rules));
  }
}

/** Renames every subject to follow the rules, as far as a correction can be derived. */
export function applyHouseRules(design: Design, rules: HouseRules): Change {
  return mendAll(design, new HouseCheck(rules));
}

function mendAll(design: Design, check: HouseCheck): Change {
  const renames = new Map(
    design.subjects.flatMap(({ subject }) => {
      const corrected = correctedName(check, subject);
      return corrected === null ? [] : [[subject, corrected] as const];
    }),
  );
  return renameSubjects(design, renames, 'Apply the house rules');
}

function toRuleResult(
  { breach, subjects }: { breach: Breach; subjects: readonly string[] },
  check: HouseCheck,
  rules: HouseRules,
): RuleResult {
  const [first = '', ...others] = subjects;
  const who = others.length === 0 ? `${first} has` : `${formatCount(subjects.length)} subjects, such as ${first}, have`;
  const fixes: Fix[] = [];
  if (breach.corrected !== null) {
    const title = titleOf(first.split('.'), breach.corrected);
    const change = (design: Design): Change => {
      const renames = new Map(
        design.subjects.flatMap(({ subject }) => {
          const same = check.breachesOf(subject).find((candidate) => keyOf(candidate) === keyOf(breach));
          return same?.corrected == null ? [] : [[subject, same.corrected] as const];
        }),
      );
      return renameSubjects(design, renames, title);
    };
    fixes.push({ title, safe: false, change });
    fixes.push({ title: 'Apply all house rules', safe: false, change: (design) => mendAll(design, check) });
  }
  return {
    rule: breach.rule,
    severity: rules.severity,
    target: { is: 'subject', subject: first },
    also: others.slice(0, MAX_NAMED).map((subject) => ({ is: 'subject', subject })),
    text: `${who} ${breach.says}.`,
    fixes,
  };
}

function keyOf({ rule, says }: Breach): string {
  return `${rule} ${says}`;
}

function titleOf(before: readonly string[], after: readonly RenamedToken[]): string {
  const added = after.find(({ from }) => from === null);
  if (added !== undefined) return `Insert ${added.text}`;
  const renamed = after.find(({ text, from }) => text !== before[from ?? -1]);
  if (renamed !== undefined) return `Rename ${before[renamed.from ?? -1] ?? ''} to ${renamed.text} everywhere`;
  const moved = after.find(({ from }, at) => from !== at);
  return `Move ${moved?.text ?? ''}`;
}
