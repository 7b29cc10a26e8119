import { z } from 'zod';
import { command, topic } from '#platform/protocol/contract.ts';
import { ClassAddress, Classroom } from '../model/lecture/classroom.ts';

const nothing = z.null();

/**
 * The contract for sharing the class page: a web page on which learners follow a lecture on their own devices, and
 * guess the answers to its questions. The requests of that page are in `class-page.ts`.
 */
export const classroom = {
  /** The shared class page; `null` while nothing is shared. */
  'class.room': topic({ past: 'live', remoteValue: null, params: nothing, value: Classroom.nullable() }),
  'class.addresses': command({ effect: 'local', input: nothing, output: z.array(ClassAddress) }),
  /** Shares the page on this address until the lecture ends. Refused without an open lecture. */
  'class.open': command({ effect: 'local', input: ClassAddress.pick({ address: true }), output: nothing }),
  'class.showCode': command({ effect: 'local', input: z.object({ isShown: z.boolean() }), output: nothing }),
  'class.close': command({ effect: 'local', input: nothing, output: nothing }),
};
