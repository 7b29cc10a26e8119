import { z } from 'zod';

/** When Jetlab last checked for a newer release. */
export const RELEASE_ASKED_AT_KEY = { name: 'release-asked-at', schema: z.number() };
