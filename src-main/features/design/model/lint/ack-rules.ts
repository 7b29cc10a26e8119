import { subjectsCollide } from '#basics/subject/subject.ts';
import type { PlannedRole } from '#broker/cluster/access/model/roles.ts';
import { updateItem } from '../edit/items.ts';
import type { Fix, RuleResult } from './violation.ts';

/** Reports roles that may ack, or answer flow control, only on the older form of those subjects. */
export function checkAckForms(roles: readonly PlannedRole[]): RuleResult[] {
  return roles.flatMap(({ name, publish }): RuleResult[] => {
    const missing = missingForms(publish?.allow ?? []);
    if (missing.length === 0) return [];
    const text = `${name} may not publish on ${missing.join(', ')}.`;
    return [{ rule: 'permission-one-ack-form', target: { is: 'role', role: name }, text, fixes: [allowBoth(name)] }];
  });
}

function missingForms(allow: readonly string[]): string[] {
  const others = allow.filter((entry) => secondFormOf(entry) === null);
  return allow
    .flatMap((entry) => secondFormOf(entry) ?? [])
    .filter((wanted) => !others.some((entry) => subjectsCollide(entry, wanted)));
}

function allowBoth(name: string): Fix {
  return {
    title: 'Allow both forms',
    safe: false,
    change: (design) => {
      const at = design.roles.findIndex((role) => role.name === name);
      const { allow = [], ...rest } = design.roles[at]?.publish ?? {};
      return updateItem(design, 'roles', at, { publish: { allow: [...allow, ...missingForms(allow)], ...rest } });
    },
  };
}

/** For a pattern of the first form that names its stream, the same in the second form; otherwise `null`. */
function secondFormOf(pattern: string): string | null {
  const [, prefix, rest] = /^(\$JS\.(?:ACK|FC))\.([^.*>]+(?:\.[^.>]+)?\.>)$/.exec(pattern) ?? [];
  return prefix === undefined ? null : `${prefix}.*.*.${rest}`;
}
