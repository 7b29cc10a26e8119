import type { StreamConfig } from '#basics/nats/stream-config/schema.ts';
import { checkAccount } from './checks/account.ts';
import { fitToBucket } from './checks/bucket.ts';
import type { StreamCheckContext, StreamProblem } from './checks/context.ts';
import { checkCopies } from './checks/copies.ts';
import { checkFeatures } from './checks/features.ts';
import { checkIdentity } from './checks/identity.ts';
import { checkKnown } from './checks/known.ts';
import { checkNumbers } from './checks/numbers.ts';
import { checkRetention, checkCapacity } from './checks/retention.ts';
import { checkStorage } from './checks/storage.ts';
import { checkNoSubjects, checkSubjects } from './checks/subjects.ts';
import { checkTransforms } from './checks/transforms.ts';
import { withStreamDefaults } from './defaults.ts';

/**
 * Returns the errors in a stream configuration, and advice about the effects of its values, in the order of the form's
 * fields. There is an error for exactly those configurations that nats-server 2.15.1 refuses; a server test verifies
 * that. Changes that an update cannot make are reported by `diffStreamConfig` instead.
 *
 * The rules come from nats-server's `server/stream.go` (checkStreamCfg), `server/jetstream_api.go` (names) and
 * `server/jetstream_cluster.go` (selectPeerGroup).
 */
export function checkStreamConfig(config: StreamConfig, context: StreamCheckContext): StreamProblem[] {
  const complete = withStreamDefaults(config);
  const numbers = checkNumbers(config, complete, context);
  const isReadable = !numbers.some((problem) => problem.code === 10025);
  return fitToBucket(config, [
    ...checkIdentity(complete, context),
    ...checkNoSubjects(config),
    ...checkSubjects(config, complete, context),
    ...checkCopies(config, complete, context),
    ...checkTransforms(complete),
    ...numbers,
    ...(isReadable
      ? [checkAccount, checkRetention, checkCapacity, checkStorage].flatMap((check) => check(complete, context))
      : []),
    ...checkFeatures(config, complete, context),
    ...checkKnown(config, context),
  ]);
}
