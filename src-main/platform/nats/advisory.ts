import { z } from 'zod';
import type { Advisory, AdvisoryKind, FactValue } from '#broker/cluster/raft/model/advisory.ts';
import { consumerGroupId, META_GROUP, streamGroupId } from '#broker/cluster/raft/model/raft-view.ts';

const ADVISORY = '$JS.EVENT.ADVISORY.';

/**
 * Maps the subject prefixes of advisories to their kinds (`server/jetstream_api.go`, JSAdvisory…). If one prefix begins
 * with another, the longer one comes first.
 */
const KINDS: [prefix: string, kind: AdvisoryKind][] = [
  ['DOMAIN.LEADER_ELECTED', 'meta-leader-elected'],
  ['STREAM.LEADER_ELECTED.', 'stream-leader-elected'],
  ['CONSUMER.LEADER_ELECTED.', 'consumer-leader-elected'],
  ['STREAM.QUORUM_LOST.', 'stream-quorum-lost'],
  ['CONSUMER.QUORUM_LOST.', 'consumer-quorum-lost'],
  ['STREAM.CREATED.', 'stream-created'],
  ['STREAM.UPDATED.', 'stream-updated'],
  ['STREAM.DELETED.', 'stream-deleted'],
  ['CONSUMER.CREATED.', 'consumer-created'],
  ['CONSUMER.DELETED.', 'consumer-deleted'],
  ['CONSUMER.PAUSE.', 'consumer-paused'],
  ['CONSUMER.PINNED.', 'consumer-pinned'],
  ['CONSUMER.UNPINNED.', 'consumer-unpinned'],
  ['CONSUMER.MAX_DELIVERIES.', 'max-deliveries'],
  ['CONSUMER.MSG_TERMINATED.', 'message-terminated'],
  ['SERVER.OUT_OF_STORAGE', 'server-out-of-storage'],
  ['SERVER.REMOVED', 'server-removed'],
];

/** Advisories for the system account: elections and lost quorum of every group, and events of servers. */
export const SYSTEM_SUBJECTS = [
  `${ADVISORY}STREAM.LEADER_ELECTED.>`,
  `${ADVISORY}STREAM.QUORUM_LOST.>`,
  `${ADVISORY}CONSUMER.LEADER_ELECTED.>`,
  `${ADVISORY}CONSUMER.QUORUM_LOST.>`,
  `${ADVISORY}DOMAIN.LEADER_ELECTED`,
  `${ADVISORY}SERVER.>`,
  '$SYS.SERVER.*.SHUTDOWN',
  '$SYS.SERVER.*.LAMEDUCK',
];

/**
 * The advisories that only the applications' account gets, and not the system account. Two are left out because they
 * are too frequent: the API audit, which is sent for each request including Jetlab's own, and MSG_NAKED, which is sent
 * for each nak.
 */
export const ACCOUNT_SUBJECTS = [
  `${ADVISORY}STREAM.CREATED.>`,
  `${ADVISORY}STREAM.UPDATED.>`,
  `${ADVISORY}STREAM.DELETED.>`,
  `${ADVISORY}CONSUMER.CREATED.>`,
  `${ADVISORY}CONSUMER.DELETED.>`,
  `${ADVISORY}CONSUMER.PAUSE.>`,
  `${ADVISORY}CONSUMER.PINNED.>`,
  `${ADVISORY}CONSUMER.UNPINNED.>`,
  `${ADVISORY}CONSUMER.MAX_DELIVERIES.>`,
  `${ADVISORY}CONSUMER.MSG_TERMINATED.>`,
];

const optional = z.string().optional().catch(undefined);
const Sent = z.looseObject({
  id: optional,
  timestamp: optional,
  time: optional,
  seq: z.number().optional().catch(undefined),
  name: optional,
  stream: optional,
  consumer: optional,
  leader: optional,
  replicas: z.array(z.looseObject({ name: optional, peer: optional })).catch([]),
});

/**
 * Parses an advisory message; `null` if the message is not a JSON object. `receivedAt` is used if the advisory has no
 * time.
 */
export function parseAdvisory(subject: string, payload: string, receivedAt: number): Advisory | null {
  const sent = Sent.safeParse(jsonOf(payload)).data;
  if (sent === undefined) return null;
  const kind = kindOf(subject);
  const stream = sent.stream ?? null;
  const consumer = sent.consumer ?? null;
  const at = Date.parse(sent.timestamp ?? sent.time ?? '');
  const aboutServer = kind === 'server-shutdown' || kind === 'server-lame-duck';
  const id = aboutServer ? `${kind}:${sent.id}:${sent.seq ?? at}` : (sent.id ?? `${subject}:${at}`);
  return {
    id,
    at: Number.isNaN(at) ? receivedAt : at,
    kind,
    group: groupOf(kind, stream, consumer),
    stream,
    consumer,
    leader: leaderName(sent),
    node: aboutServer ? (sent.name ?? null) : null,
    facts: factsOf(subject, sent),
  };
}

function kindOf(subject: string): AdvisoryKind {
  if (subject.startsWith('$SYS.SERVER.')) {
    return subject.endsWith('.SHUTDOWN')
      ? 'server-shutdown'
      : subject.endsWith('.LAMEDUCK')
        ? 'server-lame-duck'
        : 'other';
  }
  const rest = subject.startsWith(ADVISORY) ? subject.slice(ADVISORY.length) : '';
  return KINDS.find(([prefix]) => rest.startsWith(prefix))?.[1] ?? 'other';
}

function groupOf(kind: AdvisoryKind, stream: string | null, consumer: string | null): string | null {
  if (kind === 'meta-leader-elected') return META_GROUP;
  if (stream === null) return null;
  return consumer === null ? streamGroupId(stream) : consumerGroupId(stream, consumer);
}

/**
 * Returns the name of the elected leader. For the meta leader the server sends a peer id, which is looked up in the
 * list of replicas. For other groups it sends the name.
 */
function leaderName(sent: z.infer<typeof Sent>): string | null {
  if (sent.leader === undefined) return null;
  return sent.replicas.find((replica) => replica.peer === sent.leader)?.name ?? sent.leader;
}

function factsOf(subject: string, sent: z.infer<typeof Sent>): Record<string, FactValue> {
  const facts: Record<string, FactValue> = { subject };
  for (const [name, value] of Object.entries(sent)) {
    if (value === null || typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean') {
      facts[name] = value;
    }
  }
  const replicas = sent.replicas.flatMap((replica) => replica.name ?? []);
  if (replicas.length > 0) facts['replicas'] = replicas.join(' ');
  return facts;
}

function jsonOf(payload: string): unknown {
  try {
    return JSON.parse(payload);
  } catch {
    return undefined;
  }
}
