import { commonFacts, type ConfigField, type FieldFacts, type FieldUnit } from '#basics/nats/config-field.ts';
import type { StreamFieldName } from '#basics/nats/stream-config/schema.ts';

/** The steps of the stream form. Each field belongs to one. */
export type StreamFieldGroup = 'subjects' | 'limits' | 'storage' | 'advanced';
export type StreamField = ConfigField<StreamFieldName, StreamFieldGroup>;

/** An option that you can turn on later, but never off. */
export const ONLY_ON = { only: 'You can turn it on later, but never off again.' };

/** Returns a function that defines the fields of one step of the stream form. */
export function streamStep(group: StreamFieldGroup) {
  return (name: StreamFieldName, label: string, unit: FieldUnit, facts: FieldFacts<StreamField>): StreamField => ({
    name,
    label,
    group,
    unit,
    ...commonFacts(unit),
    ...facts,
  });
}
