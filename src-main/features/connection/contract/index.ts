import { connection as connectionPart } from './connection.ts';
import { copy } from './copy.ts';

/** The contract for connections to servers outside the lab, and for copying streams from those servers. */
export const connection = {
  ...connectionPart,
  ...copy,
};
