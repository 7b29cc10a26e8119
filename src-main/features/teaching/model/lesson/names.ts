import { z } from 'zod';
import { isNodeName } from '#broker/cluster/lab/model/node-name.ts';

/**
 * The name of a lesson's stream. The names of a lesson's streams and buckets begin with `LAB_`, and its subjects with
 * `lab.`. So an untrusted lesson cannot refer to the user's own data, or change it.
 */
export const LabStream = z
  .string()
  .regex(/^LAB_[A-Z0-9_]{1,24}$/, 'a stream of the lesson: LAB_ and capital letters, digits and _');
export const LabBucket = z
  .string()
  .regex(/^LAB_[A-Za-z0-9_]{1,24}$/, 'a bucket of the lesson: LAB_ and letters, digits and _');
export const LabSubject = z
  .string()
  .max(120)
  .regex(/^lab(\.[A-Za-z0-9_*-]+)*(\.>)?$/, 'a subject that begins with lab. and has no empty token')
  .refine((subject) => subject !== 'lab', 'a subject that begins with lab.');
/** A subject to publish to. A star inside a token is an ordinary character. */
export const LabLiteral = z
  .string()
  .max(120)
  .regex(/^lab(\.(?!\*(\.|$))[A-Za-z0-9_*-]+)+$/, 'a subject without wildcards that begins with lab.');
/** The target of a subject mapping. `{{wildcard(1)}}` is the first `*` of the mapped subject. */
export const LabTarget = z
  .string()
  .max(160)
  .regex(/^lab(\.([A-Za-z0-9_-]+|\{\{[a-z]+\([0-9, ]+\)\}\}))+$/, 'a subject that begins with lab., without * and >');
export const LabConsumer = z
  .string()
  .regex(/^[a-z][a-z0-9-]{0,31}$/, 'a consumer: small letters, digits and -, beginning with a letter');
export const LabKey = z
  .string()
  .regex(/^[A-Za-z0-9_-]+(\.[A-Za-z0-9_-]+)*$/, 'a key of letters, digits, _ and -, in tokens');

/**
 * The id of the only design that a lesson can draw and play. The design is played in an account of its own, so it can
 * use any stream and subject names.
 */
export const LESSON_DESIGN = 'lab-drawing';
/** The name of a service, subject or stream in the lesson's design. */
export const BoxName = z.string().regex(/^[A-Za-z0-9_.-]{1,60}$/, 'a name of letters, digits, _, - and .');
/** A box of the lesson's design by kind and name: `service checkout`. */
export const BoxRef = z
  .string()
  .regex(
    /^(service|subject|stream|consumer) [A-Za-z0-9_./-]{1,120}$/,
    'service, subject, stream or consumer, and a name',
  );

/** The name of a measured value: `gap`, `old-leader`. */
export const ValueName = z
  .string()
  .regex(/^[a-z][a-z0-9-]{0,31}$/, 'a name of small letters, digits and -, beginning with a letter');

/** `meta`, a stream of the lesson, or one of its consumers: `LAB_ORDERS/worker`. */
export const GroupRef = z
  .string()
  .regex(/^(meta|LAB_[A-Z0-9_]{1,24}(\/[a-z][a-z0-9-]{0,31})?)$/, 'meta, a stream LAB_…, or LAB_…/consumer');

const NODE =
  /^(n[1-9]\d{0,3}|meta leader|newest node|(?:leader|follower|other follower) of LAB_[A-Z0-9_]{1,24}(?:\/[a-z][a-z0-9-]{0,31})?|value [a-z][a-z0-9-]{0,31})$/;

/**
 * A node, by its name or its present role: `n2`, `meta leader`, `newest node`, `leader of LAB_ORDERS`, `follower of
 * LAB_ORDERS` (the first by name), `other follower of LAB_ORDERS` (the last by name), `value victim` (the measured node
 * with this name).
 */
export const NodeRef = z
  .string()
  .regex(
    NODE,
    'n1, n2, …, meta leader, newest node, leader of LAB_…, follower of LAB_…, other follower of LAB_…, or value NAME',
  );
export type NodeRef = z.infer<typeof NodeRef>;

export type MeantNode =
  | { by: 'name'; node: string }
  | { by: 'meta-leader' }
  | { by: 'newest' }
  | { by: 'leader' | 'follower' | 'other-follower'; group: string }
  | { by: 'value'; value: string };

/** Splits a valid node reference into its parts. */
export function meantNode(ref: NodeRef): MeantNode {
  if (isNodeName(ref)) return { by: 'name', node: ref };
  if (ref === 'meta leader') return { by: 'meta-leader' };
  if (ref === 'newest node') return { by: 'newest' };
  if (ref.startsWith('value ')) return { by: 'value', value: ref.slice('value '.length) };
  const [role, group = ''] = ref.split(' of ');
  const by = role === 'leader' ? 'leader' : role === 'follower' ? 'follower' : 'other-follower';
  return { by, group: groupId(group) };
}

/** The host's id of a Raft group: `LAB_X/worker` -> `consumer/LAB_X/worker`. */
export function groupId(ref: string): string {
  if (ref === 'meta') return 'meta';
  return ref.includes('/') ? `consumer/${ref}` : `stream/${ref}`;
}
