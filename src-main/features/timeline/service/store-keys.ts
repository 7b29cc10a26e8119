import { z } from 'zod';

/**
 * When a host was last running in this workspace, to within seconds. After a crash, timeline events that were still
 * in progress get this as their end.
 */
export const ALIVE_AT_KEY = { name: 'alive-at', schema: z.number() };
