import { OPEN_ACCESS, type LabAccess } from '#broker/cluster/access/model/lab-access.ts';
import { renewed } from '#broker/cluster/config/index.ts';
import type { LabSetupStore } from '#platform/workspace/lab-setup.ts';

/** Reads the lab's login settings. Renews certificates that expire soon, and stores the new ones. */
export function readAccess(store: LabSetupStore, now: number): LabAccess {
  const access = store.read('access') ?? OPEN_ACCESS;
  if (access.certificates === null) return access;
  const certificates = renewed(access.certificates, now);
  if (certificates === access.certificates) return access;
  const next = { ...access, certificates };
  store.write('access', next);
  return next;
}
