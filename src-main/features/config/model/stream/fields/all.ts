import { advancedFields } from './advanced.ts';
import type { StreamField } from './field.ts';
import { limitFields } from './limits.ts';
import { storageFields } from './storage.ts';
import { subjectFields } from './subjects.ts';

/**
 * Every field of a stream's configuration, in the order of the form. `since` is the first nats-server release with the
 * field. The rules for changing a field come from configUpdateCheck in nats-server's `server/stream.go`.
 */
export const streamFields: readonly StreamField[] = [
  ...subjectFields,
  ...limitFields,
  ...storageFields,
  ...advancedFields,
];
