import { commonFacts, type ConfigField, type FieldFacts, type FieldUnit } from '#basics/nats/config-field.ts';
import type { ConsumerFieldName } from '../schema.ts';

/** The steps of the consumer form. Each field belongs to one. */
export type ConsumerFieldGroup = 'delivery' | 'acks' | 'limits' | 'advanced';

export interface ConsumerField extends ConfigField<ConsumerFieldName, ConsumerFieldGroup> {
  /** The kind of consumer that has the field: pull (no deliver_subject), push, or both. */
  of: 'pull' | 'push' | 'both';
}

/**
 * Returns a function that defines the fields of one step of the consumer form. Most fields apply to both pull and push
 * consumers.
 */
export function consumerStep(group: ConsumerFieldGroup) {
  return (
    name: ConsumerFieldName,
    label: string,
    unit: FieldUnit,
    facts: FieldFacts<ConsumerField, 'of'>,
  ): ConsumerField => ({ name, label, group, unit, of: 'both', ...commonFacts(unit), ...facts });
}
