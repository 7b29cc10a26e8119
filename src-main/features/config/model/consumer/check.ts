import { checkAccount } from './checks/account.ts';
import { checkAcks } from './checks/acks.ts';
import type { ConsumerCheckContext, ConsumerProblem } from './checks/context.ts';
import { checkDelivery } from './checks/delivery.ts';
import { checkIdentity } from './checks/identity.ts';
import { checkKind } from './checks/kind.ts';
import { checkKnown } from './checks/known.ts';
import { checkReadable } from './checks/numbers.ts';
import { withConsumerDefaults } from './defaults.ts';
import type { ConsumerConfig } from './schema.ts';

/**
 * Returns the problems of a consumer configuration, and advice about the effects of its values, in the order of the
 * form. Rules: `server/consumer.go` (setConsumerConfigDefaults, checkConsumerCfg, addConsumerWithAssignment). This
 * returns an error for exactly those configurations that nats-server 2.15.1 refuses; a server test checks that.
 * `diffConsumerConfig` reports changes that an update cannot make.
 */
export function checkConsumerConfig(config: ConsumerConfig, context: ConsumerCheckContext): ConsumerProblem[] {
  const unreadable = checkReadable(config);
  const identity = checkIdentity(config, context);
  if (unreadable.length > 0) return [...identity, ...unreadable, ...checkKnown(config, context)];
  const complete = withConsumerDefaults(config, context.stream.consumer_limits ?? {});
  return [
    ...identity,
    ...checkDelivery(config, complete, context),
    ...checkAcks(config, complete, context),
    ...checkAccount(config, context),
    ...checkKind(config, complete, context),
    ...checkKnown(config, context),
  ];
}
