import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { z } from 'zod';
import { replaceFile } from '#basics/node/files/index.ts';
import { LabState } from '#features/lab-state/model/lab-state.ts';
import { CaseArrival } from '../../model/case.ts';

/** The folder, in the workspace of a case, that holds the case's data until the first start of its lab. */
export const ARRIVING = 'arriving';
const FILE = 'case.json';

const KeptArrival = CaseArrival.extend({ state: LabState.pick({ id: true, name: true }).nullable() });
export type KeptArrival = z.infer<typeof KeptArrival>;

/** Reads the progress of loading a case; `null` for a workspace that was not created from a case. */
export function readArrival(workspace: string): KeptArrival | null {
  try {
    return KeptArrival.parse(JSON.parse(readFileSync(join(workspace, FILE), 'utf8')));
  } catch {
    return null;
  }
}

export function writeArrival(workspace: string, arrival: KeptArrival): void {
  replaceFile(join(workspace, FILE), JSON.stringify(KeptArrival.parse(arrival)));
}
