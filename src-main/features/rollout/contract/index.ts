import { applied } from './applied.ts';
import { apply } from './apply.ts';
import { environment } from './environment.ts';
import { programs } from './programs.ts';
import { rehearsal, rename } from './rename.ts';
import { sampling } from './sampling.ts';
import { sync } from './sync.ts';
import { traffic } from './traffic.ts';

/** The contract for the work of a design on running servers. */
export const rollout = {
  ...apply,
  ...applied,
  ...sync,
  ...environment,
  ...rename,
  ...rehearsal,
  ...traffic,
  ...sampling,
  ...programs,
};
