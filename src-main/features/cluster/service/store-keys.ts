import { z } from 'zod';
import { CurrentState } from '../model/current-state.ts';

/** The first port of the port range that the lab used last. */
export const PORT_BASE_KEY = { name: 'port-base', schema: z.number().int() };

/**
 * The streams that a crash of the persistent or the ephemeral lab would empty or delete. `null` after an orderly
 * stop, so a list at the start shows a crash.
 */
export const VOLATILE_PERSISTENT_KEY = { name: 'volatile-persistent', schema: z.array(z.string()).nullable() };
export const VOLATILE_EPHEMERAL_KEY = { name: 'volatile-ephemeral', schema: z.array(z.string()).nullable() };

/** The lab state that was saved or restored last; `null` after a reset. */
export const CURRENT_STATE_KEY = { name: 'current-state', schema: CurrentState.nullable() };
