import { z } from 'zod';
import { command } from '#platform/protocol/contract.ts';
import { EnvironmentRow, EnvironmentSide, EnvironmentTable } from '../model/apply/environments.ts';

export const environment = {
  /**
   * Compares the streams, buckets, consumers, mappings and roles of several clusters, or of the environments of
   * designs.
   */
  'environment.compare': command({
    effect: 'read',
    input: z.object({ sites: z.array(EnvironmentSide).min(2).max(10) }),
    output: EnvironmentTable,
  }),
  /**
   * Returns the text of a design that contains only one asset of the comparison, configured as in the environment that
   * `site` names. Applying that design to another environment removes the difference.
   */
  'environment.part': command({
    effect: 'read',
    input: EnvironmentRow.pick({ kind: true, name: true }).extend({ site: EnvironmentSide }),
    output: z.object({ text: z.string() }),
  }),
};
