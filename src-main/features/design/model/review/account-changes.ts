import type { Design } from '../document.ts';
import { firstAccountOnly } from '../isolation/accounts.ts';
import type { ReviewedChange } from './change.ts';

/**
 * Reports the changes that an apply does not make, but the exported server configuration has: those of the accounts,
 * and of the roles and mappings outside the first one.
 */
export function accountChanges(base: Design, head: Design): ReviewedChange[] {
  const [before, after] = [itemsOf(base), itemsOf(head)];
  return [...new Set([...before.keys(), ...after.keys()])].flatMap((title): ReviewedChange[] => {
    if (before.get(title) === after.get(title)) return [];
    const what = !before.has(title) ? 'added' : after.has(title) ? 'changed' : 'removed';
    const text = `The ${title} is ${what}. That takes effect with the server configuration, and not with an apply.`;
    return [{ kind: 'design', name: head.name, what, risk: 'look', text, affects: [] }];
  });
}

/** Maps the title of each such item to its settings as JSON. */
function itemsOf(design: Design): Map<string, string> {
  const first = firstAccountOnly(design);
  const applied = new Set<object>([...first.roles, ...first.mappings]);
  const items: (readonly [string, object])[] = [
    ...(design.accounts ?? []).map((account) => [`account ${account.name}`, account] as const),
    ...design.roles.map((role) => [`role ${role.name} of ${role.account}`, role] as const),
    ...design.mappings.map((mapping) => [`mapping ${mapping.subject} of ${mapping.account}`, mapping] as const),
  ];
  return new Map(items.filter(([, item]) => !applied.has(item)).map(([title, item]) => [title, JSON.stringify(item)]));
}
