import type { PlannedMapping, PlannedRole } from '#broker/cluster/access/model/roles.ts';
import type { Design, PlannedAccount } from '../document.ts';

/**
 * Returns the name of the account that a role or a mapping belongs to. A design without accounts has a single, unnamed
 * account.
 */
export function accountOf(
  design: Pick<Design, 'accounts'>,
  item: Pick<PlannedRole | PlannedMapping, 'account'>,
): string {
  return item.account ?? design.accounts?.[0]?.name ?? '';
}

/** Derives an account name from the design's name, for a design that declares no accounts. */
export function accountName(design: Pick<Design, 'name'>): string {
  return design.name.replace(/[^A-Za-z0-9]+/g, '_').toUpperCase() || 'DESIGN';
}

/** Returns the accounts of a design, including those that are not declared but that a role or a mapping refers to. */
export function accountsOf(design: Pick<Design, 'accounts' | 'roles' | 'mappings'>): PlannedAccount[] {
  const known = new Map((design.accounts ?? []).map((account) => [account.name, account]));
  for (const item of [...design.roles, ...design.mappings]) {
    const name = accountOf(design, item);
    if (!known.has(name)) known.set(name, { name });
  }
  return known.size === 0 ? [{ name: '' }] : [...known.values()];
}

/**
 * Returns the design with only the roles and mappings of its first account, for a cluster that has a single account.
 */
export function firstAccountOnly(design: Design): Design {
  const first = accountOf(design, {});
  const isFirst = (item: Pick<PlannedRole, 'account'>): boolean => accountOf(design, item) === first;
  if (design.roles.every(isFirst) && design.mappings.every(isFirst)) return design;
  return { ...design, roles: design.roles.filter(isFirst), mappings: design.mappings.filter(isFirst) };
}
