import { z } from 'zod';
import { PublishHistoryEntry, SavedTemplate } from '../model/publish.ts';

/** Messages that the user published, without the values of secret headers. */
export const PUBLISH_TEMPLATES_KEY = { name: 'publish-templates', schema: z.array(SavedTemplate), isSavedByUser: true };
export const PUBLISH_HISTORY_KEY = { name: 'publish-history', schema: z.array(PublishHistoryEntry) };
