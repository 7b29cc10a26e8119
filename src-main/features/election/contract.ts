import { z } from 'zod';
import { topic } from '#platform/protocol/contract.ts';
import { Election, GroupObservation } from './model/observed.ts';

export const election = {
  /**
   * The Raft messages that Jetlab observes in a group. Jetlab listens only while this topic has a subscriber. The value
   * is `null` while Jetlab cannot observe the group.
   */
  'election.heard': topic({
    past: 'none',
    params: z.object({ group: z.string().max(600) }),
    value: GroupObservation.nullable(),
  }),
  /** The last election of the meta group and of the first 12 other groups, for recordings and the command line. */
  'election.last': topic({ past: 'recorded', params: z.null(), value: z.array(Election) }),
};
