import type { StreamSource } from '#domain/stream/config/schema.ts';

/** Whether a mirror or source stores messages under other subjects. A transform without a destination only filters. */
export function renamesSubjects(origin: StreamSource | null | undefined): boolean {
  return (origin?.subject_transforms ?? []).some(({ dest }) => dest);
}
