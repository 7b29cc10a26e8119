import { isSubset, subjectsCollide } from '#basics/subject/subject.ts';
import { streamSubjects, type PlannedStream } from '#features/design/model/document.ts';
import type { ApplyStep } from '../apply/apply-plan.ts';
import { ownStreams, type RenameContext } from './context.ts';
import { destinationOf, type Renaming } from './renaming.ts';

/**
 * The `max_msgs` of a relay, the stream that republishes renamed messages under their old subject. It is low because a
 * relay only forwards messages.
 */
const KEPT_MESSAGES = 1_000;
const PREFIX = 'JETLAB_RELAY_';

export function relayName({ from }: Renaming): string {
  return `${PREFIX}${from
    .replaceAll('*', 'any')
    .replaceAll('>', 'all')
    .replace(/[^\w-]+/g, '_')}`;
}

export function isRelay(stream: string): boolean {
  return stream.startsWith(PREFIX);
}

/**
 * Plans the relay: a stream that republishes each renamed message under its old subject, for clients that still
 * subscribe to that subject.
 *
 *     publisher ─ orders.a ─► mapping ─ shop.order.a ─► ORDERS ─► relay ─ orders.a ─► subscriber of orders.>
 *
 * The relay starts after the messages that were stored before the mapping, so no subscriber misses a message or gets
 * one twice. Returns `null` if a stream would store the republished messages again under the old name.
 */
export function relayOf({ live, renaming, positions }: RenameContext): PlannedStream | null {
  const { from, to } = renaming;
  const streams = ownStreams(live);
  const keepsOld = streams.some((stream) =>
    streamSubjects(stream).some((item) => subjectsCollide(item, from) && !isSubset(item, from)),
  );
  if (keepsOld) return null;
  const relay = {
    name: relayName(renaming),
    description: `Sends messages on ${to} to subscribers of the old name ${from}. The rename deletes it at its end.`,
    // Use file storage. With memory storage, the relay would send every message again after a restart of the servers.
    storage: 'file',
    max_msgs: KEPT_MESSAGES,
    republish: { src: to, dest: destinationOf(from) },
  };
  const sources = streams.filter((stream) => streamSubjects(stream).some((item) => subjectsCollide(item, to)));
  // Set `no_ack` if the relay captures the subject itself, because a client that sent a request would mistake the
  // stream's ack for the reply.
  if (sources.length === 0) return { ...relay, subjects: [to], no_ack: true };
  return {
    ...relay,
    num_replicas: Math.max(...sources.map((stream) => Number(stream['num_replicas'] ?? 1))),
    sources: sources.map(({ name }) => ({
      name,
      opt_start_seq: (positions[name] ?? 0) + 1,
      filter_subject: to,
    })),
  };
}

/**
 * Adapts an apply step for a relay stream (see `relayOf`): gives it a clearer title, and removes its warnings about
 * data loss. A relay holds only copies, so deleting it loses nothing.
 */
export function relayStep(step: ApplyStep): ApplyStep {
  const verb = { create: 'Create', update: 'Update', delete: 'Delete', reload: 'Reload' }[step.does];
  return { ...step, title: `${verb} the relay for subscribers of the old name`, loses: [], irreversible: null };
}

/**
 * Returns the relay stream's configuration with its sources starting at the origins' current sequences. Otherwise a
 * recreated relay would republish every stored message.
 */
export function relayFromNow(relay: PlannedStream, positions: RenameContext['positions']): PlannedStream {
  const sources = relay['sources'] as { name: string }[] | undefined;
  if (sources === undefined) return relay;
  return {
    ...relay,
    sources: sources.map((source) => ({ ...source, opt_start_seq: (positions[source.name] ?? 0) + 1 })),
  };
}
