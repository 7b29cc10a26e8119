import { isKeyWrite, isSettled, type Sent } from '../../program/model/ledger.ts';
import { isInPeriod, type Evidence } from './evidence.ts';
import { contentOf } from './judge-work.ts';
import type { Message } from './messages.ts';
import type { WorkRecords } from './work-records.ts';

const MAX_KEYS = 20;

/**
 * Returns the KV keys that may have been changed twice for one piece of work: an update of the key was stored, the
 * program got no ack for it, and the program's next update has another value. That next update can be new work, or a
 * retry that read the already changed value. Updates that are results of a consumer's inputs are left out, because for
 * those `judgeWork` can tell new work from a retry.
 */
export function keysChangedAgain(messages: readonly Message[], { results }: WorkRecords, evidence: Evidence): string[] {
  const updates = messages
    .flatMap(({ copies }) => [...copies.keys()])
    .filter((sent) => isKeyWrite(sent) && sent.isConditional && !results.has(sent))
    .toSorted((a, b) => a.at - b.at);
  const isChangedAgain = (update: Sent, next: Sent | undefined) =>
    isInPeriod(update.at, evidence) &&
    !isSettled(update) &&
    next !== undefined &&
    contentOf(next) !== contentOf(update);
  return [...Map.groupBy(updates, ({ subject }) => subject)]
    .flatMap(([key, own]) => (own.some((update, i) => isChangedAgain(update, own[i + 1])) ? key : []))
    .slice(0, MAX_KEYS);
}
