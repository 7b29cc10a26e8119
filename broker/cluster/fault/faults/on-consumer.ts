import type { Wrong } from '../../fault-client/index.ts';
import type { ConsumerReading } from '../consumer-reading.ts';
import { clientIsGone } from '../evidence/clients-gone.ts';
import { proveOnConsumer } from '../evidence/delivered-again.ts';
import type { AnyJob, AppliedFault, FaultTarget, Proof } from '../fault.ts';
import { faultError } from '../model/fault-errors.ts';
import type { ConsumerFault } from '../model/fault.ts';
import type { Roles } from '../roles.ts';

const TIMEOUT_MS = 15_000;

/**
 * Returns the `FaultTarget` of a fault that adds a client to an existing consumer. Throws `fault-impossible` if the
 * fault would have no effect on this consumer.
 *
 * @param options.title what the client does, such as "never acks"
 */
export async function onConsumer(
  { stream, consumer }: ConsumerFault,
  roles: Roles,
  options: { title: string | ((reading: ConsumerReading) => string); fault: string; redelivers: boolean },
): Promise<FaultTarget> {
  const reading = await roles.consumer(stream, consumer);
  const reason = whyNot(reading, options.redelivers);
  if (reason !== null) throw faultError('fault-impossible', { fault: options.fault, reason });
  const name = `${stream}/${consumer}`;
  const does = typeof options.title === 'string' ? options.title : options.title(reading);
  return { title: `${name}: ${does}`, resolved: [name], nodes: [], links: [] };
}

function whyNot({ name, needsAcks, isPaused, maxDeliver, push, hasClients }: ConsumerReading, redelivers: boolean) {
  if (!needsAcks) return `${name} works without acks`;
  if (isPaused) return `${name} is paused`;
  if (redelivers && maxDeliver === 1) return `${name} never redelivers, because max_deliver is 1`;
  if (push !== null && push.group === null && hasClients) {
    return `${name} already pushes to a client, and has no queue group for a second one`;
  }
  return null;
}

/**
 * Starts the misbehaving client. Returns the parts that all consumer faults share: the details to store, and the
 * functions that prove the fault, end it and check the recovery.
 */
export async function startClient(
  { id, context }: AnyJob,
  { stream, consumer }: ConsumerFault,
  { fault, wrong }: { fault: string; wrong: Wrong },
) {
  const before = await context.consumer(stream, consumer);
  const { push, priorityGroup } = before;
  const plan = { id, name: `jetlab-fault-${id}`, stream, consumer, push, priorityGroup, wrong };
  const client = await context.openClient(plan).catch((error: unknown) => {
    const reason = error instanceof Error ? error.message : String(error);
    throw faultError('fault-impossible', { fault, reason }, { cause: error });
  });
  const common = {
    facts: { stream, consumer, pid: client.pid, connection: client.name },
    heal: () => client.leave(),
    healed: () => clientIsGone(context, client, before),
  } satisfies Partial<AppliedFault>;
  /** Creates a `prove` function, which polls the consumer info until `check` succeeds. */
  const proveBy =
    (check: (now: ConsumerReading) => Proof, timeoutMs = TIMEOUT_MS): AppliedFault['prove'] =>
    (signal) =>
      proveOnConsumer({ context, client, before, signal, timeoutMs, check });
  return { client, before, common, proveBy };
}
