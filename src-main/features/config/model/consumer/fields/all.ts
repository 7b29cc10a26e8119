import { ackFields } from './acks.ts';
import { advancedFields } from './advanced.ts';
import { deliveryFields } from './delivery.ts';
import type { ConsumerField } from './field.ts';
import { limitFields } from './limits.ts';

/** Every public field of a consumer's configuration, in the order of the form. */
export const consumerFields: readonly ConsumerField[] = [
  ...deliveryFields,
  ...ackFields,
  ...limitFields,
  ...advancedFields,
];
