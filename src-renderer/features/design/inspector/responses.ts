import type { PlannedRole } from '#broker/cluster/access/model/roles.ts';

type Responses = PlannedRole['allow_responses'];

/**
 * When the user switches off a role's permission to answer requests, the permission's limits are kept here, so that
 * switching it on restores them. Keyed by design and role.
 */
const limits = new Map<string, Responses>();

/**
 * Returns a role's new response permission when the user toggles "May answer requests". Switching it off and on again
 * restores the permission's limits.
 */
export function switchedResponses(design: string, role: PlannedRole, isOn: boolean): Responses {
  const key = JSON.stringify([design, role.name]);
  if (isOn) return limits.get(key) ?? true;
  if (typeof role.allow_responses === 'object') limits.set(key, role.allow_responses);
  else limits.delete(key);
  return undefined;
}
