import { tokenOf } from '#basics/subject/tokens.ts';
import type { Design } from '../document.ts';
import { toPattern } from '../tokens.ts';
import { accountOf } from './accounts.ts';
import { receives, sends } from './reach.ts';

/** A role that can read or write the subjects of more than one tenant. */
export interface TenantReach {
  role: string;
  /** The planned subjects that the role can read for every tenant. */
  reads: string[];
  writes: string[];
}

const NAMES = /^(?:tenant|org|organi[sz]ation|workspace|company)(?:[-_]?(?:id|name))?$/i;

/** The name of the placeholder that identifies the tenant. `null` if there is none. */
export function tenantPlaceholder(design: Pick<Design, 'placeholders' | 'subjects'>): string | null {
  return design.placeholders.find((placeholder) => NAMES.test(placeholder.name))?.name ?? null;
}

/**
 * Finds the roles whose permissions have a wildcard in place of the tenant token. A client with such a role can use the
 * subjects of all tenants.
 *
 * @param tenant the name of the placeholder that identifies the tenant
 */
export function acrossTenants(design: Design, tenant: string): TenantReach[] {
  const subjects = design.subjects.filter(({ subject }) => subject.includes(`{${tenant}}`));
  return design.roles.flatMap((role) => {
    if (accountOf(design, role) !== accountOf(design, {})) return [];
    const reach = { role: role.name, reads: [] as string[], writes: [] as string[] };
    for (const { subject } of subjects) {
      const at = subject.split('.').findIndex((text) => tokenOf(text).text === `{${tenant}}`);
      const pattern = toPattern(subject);
      const isOpen = (path: { subject: string } | null): boolean => {
        const token = path?.subject.split('.')[at] ?? '>';
        return path !== null && (token === '*' || token === '>');
      };
      if (isOpen(receives(role, pattern))) reach.reads.push(subject);
      if (isOpen(sends(role, pattern))) reach.writes.push(subject);
    }
    return reach.reads.length + reach.writes.length === 0 ? [] : [reach];
  });
}
