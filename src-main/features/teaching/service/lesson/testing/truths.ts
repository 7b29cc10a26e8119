/** What a measured value must be: an exact value, or a range of numbers. */
export type Bound = number | string | boolean | { from: number; to: number };

/**
 * The expected gap in the acks after a crash. By the server's constants an election takes 4 to 9 s, and on a busy
 * machine a client needs some seconds more.
 */
const CRASH_GAP_MS = { from: 3_000, to: 15_000 };
/**
 * The expected gap in the acks when a leader steps down, which takes milliseconds. A client on that node reconnects
 * within its timeout.
 */
const HANDED_OVER_MS = { from: 0, to: 2_900 };

/** Expected values of each lesson on any machine, by lesson id. */
export const TRUTHS: Record<string, Record<string, Bound>> = {
  'nobody-listens': { alone: 5, late: 0, heard: 5, both: 10 },
  'queue-groups': { shared: 60, beside: 60, fewest: { from: 0, to: 20 }, most: { from: 20, to: 60 } },
  wildcards: { star: 1, full: 2, prefix: 1 },
  'stream-remembers': { stored: 10, waiting: 10, floor: 6, left: 10, last: 10, storage: 'file', retention: 'limits' },
  retention: { limits: 5, first: 4, interest: 0, jobs: 8, after: 2, wanted: 3 },
  dedup: { first: 1, duplicates: 1, same: 1, stored: 2 },
  'durable-ephemeral': { both: 2, 'guest-durable': false, left: 1, next: 5 },
  acks: { termed: 1, kept: 4, deliveries: { from: 7, to: 11 } },
  'dead-letters': { attempts: 3, 'gave-up': 1, pending: 0, 'in-flight': 0, kept: 1 },
  replay: { all: 15, eighth: 8, later: 5, fresh: 0, 'eighth-first': 8, 'later-first': 11 },
  quorum: { stuck: { from: 3_000, to: 60_000 }, 'whole-gap': { from: 3_000, to: 60_000 } },
  'no-quorum': { before: 20, left: 1, acks: 0, heard: 1, kept: 20, 'acked-after': 1 },
  'cut-in-two': { majority: true, missing: 0 },
  'one-two-three': { 'r2-acks': 0, 'r3-acks': 1, 'r1-acks': 0, 'r1-kept': 10 },
  'wipe-a-replica': { before: 300, meanwhile: 20, behind: 0, whole: 3, after: 320 },
  'gone-for-good': { 'meta-members': 4, 'on-spare': 0, waiting: 2, whole: 3, before: 50, after: 0, missing: 0 },
  maintenance: { 'on-spare': 0, left: 0, kept: 50, returned: 0, 'moved-back': true, missing: 0 },
  'rolling-restart': { restarted: 3, missing: 0, failed: 0 },
  upgrade: { halfway: 2, left: 0, missing: 0, failed: 0 },
  'crash-is-not-power-loss': { missing: 0 },
  'two-writers': { conflicts: 1, 'after-b': '7', last: '6', 'before-delete': 3, 'after-delete': 4 },
  'two-holders': {
    'next-holder': 'holder-b',
    during: '10',
    plain: '20',
    'plain-writes': 3,
    'fenced-writes': 2,
    refused: 1,
    'last-holder': 'holder-b',
  },
  'kill-versus-stop': { missing: 0 },
  'request-reply': { refused: 1, answered: 1, worked: 3, one: 1 },
  'subject-mapping': { old: 0, new: 10, canary: { from: 2, to: 50 } },
  'group-or-consumer': { group: 0, consumer: 10 },
  'slow-consumers': { acked: 105, held: 5, waiting: 100, accepted: 20, 'sent-back': 10 },
  'exactly-once': { stored: 1, delivered: 2, done: 1 },
  'program-at-least-once': { careless: 1, careful: 0, 'ack-first': 0, 'work-first': 1 },
  'program-exactly-once': { 'without-id': 1, 'with-id': 0, 'new-ids': 2, 'same-id': 1 },
  'draw-then-break': {
    'core-lost': { from: 10, to: 1_000 },
    waiting: { from: 10, to: 1_000 },
    'stopped-lost': 0,
    'kill-lost': 0,
  },
  'one-beside-three': { 'one-kept': 11, 'three-kept': 11 },
  'choosing-a-broker': { 'core-late': 0, 'stream-late': 5, kept: 5, attempt: 2, routed: 2 },
  'two-regions': { apart: false, again: true },
  'region-gone': { behind: { from: 1, to: 100_000 }, lacks: 0 },
  'why-is-it-stuck': { 'for-billing': 5, 'at-mail': 2, 'for-shipping': 2 },
};

/** Expected durations on a machine that is not busy, as in the texts of the lessons. */
export const TIMES: Record<string, Record<string, Bound>> = {
  // Redelivery begins after the ack wait of 3 s. The request that gets the message may come a little later.
  acks: { silent: { from: 2_000, to: 6_000 }, nak: { from: 0, to: 2_500 }, held: { from: 4_000, to: 15_000 } },
  quorum: { 'one-gap': HANDED_OVER_MS },
  'cut-in-two': { outside: CRASH_GAP_MS, inside: { from: 10_000, to: 30_000 } },
  'rolling-restart': { gap: { from: 0, to: 12_000 } },
  upgrade: { gap: { from: 0, to: 12_000 } },
  'crash-is-not-power-loss': { gap: { from: 1_000, to: 45_000 } },
  maintenance: { 'move-gap': HANDED_OVER_MS, 'restart-gap': HANDED_OVER_MS },
  'two-regions': { gap: HANDED_OVER_MS },
  'kill-versus-stop': { 'kill-gap': CRASH_GAP_MS, 'stop-gap': HANDED_OVER_MS },
};
