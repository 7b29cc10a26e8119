import { z } from 'zod';
import { LabAccess } from '#broker/cluster/access/model/lab-access.ts';
import { PARTS } from './case-file.ts';

/** The file of a case's saved state that has the logins of the lab. */
export const STATE_FILE = `${PARTS.state}state.json`;

export const StateLogins = z.looseObject({ access: LabAccess.nullable().default(null) });

/** Returns the text of that file with changed access settings. */
export function withAccess(state: z.infer<typeof StateLogins>, change: (access: LabAccess) => LabAccess): string {
  return JSON.stringify({ ...state, access: state.access && change(state.access) });
}
