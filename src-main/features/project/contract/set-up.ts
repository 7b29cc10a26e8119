import { z } from 'zod';
import { command } from '#platform/protocol/contract.ts';
import { SetUp, SetUpOptions, SetUpPlan } from '../model/set-up.ts';

/** The contract for setting up the lab of a project according to the project's files. */
export const setUp = {
  /** Compares the lab with the project's files. It reads nothing outside the project's folder. */
  'project.plan': command({ effect: 'read', input: z.null(), output: SetUpPlan }),
  /**
   * Creates whatever the project declares and the lab lacks. With `apply`, also makes the updates and deletions. Only a
   * call from the command line is permitted to configure the servers, and to read environment variables, secrets and
   * files outside the project's folder.
   */
  'project.setUp': command({ effect: 'write', input: SetUpOptions.nullable(), output: SetUp }),
  /** The names of the environment variables that the project's initial messages use. */
  'project.variables': command({ effect: 'local', input: z.null(), output: z.array(z.string()) }),
  /**
   * The names of the environment variables, secrets and files from outside the project's folder that the last set-up
   * has read, even if it failed.
   */
  'project.outsideReads': command({ effect: 'local', input: z.null(), output: z.array(z.string()) }),
};
