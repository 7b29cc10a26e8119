import type { BalanceRow } from '../balance.ts';
import { explainLoss } from '../explain-loss.ts';
import type { Ledger } from './ledger.ts';
import type { LineLedger } from './line-ledger.ts';

export interface BalanceContext {
  maxReplicas: number;
  isOwnProgram(service: string): boolean;
  /** The pending and unacked messages of a consumer, as the server counts them; `null` while it does not answer. */
  backlogOf(stream: string, consumer: string): number | null;
}

const UNMEASURED = { sent: null, stored: null, handled: null, waiting: null, lost: null, twice: null, losses: [] };

/**
 * Returns the rows of the balance. Two kinds of line get a row only if they have counts to show: a line on which the
 * design expects no messages, and a line that an edit has removed.
 */
export function readBalance(ledger: Ledger, context: BalanceContext): BalanceRow[] {
  const isShown = (tracked: LineLedger): boolean => {
    const { consumer, through, isPlanned, parts } = tracked.line;
    if (isPlanned && !tracked.isRemoved) return true;
    return consumer === null && through.kind !== 'core' && parts.length === 0
      ? tracked.lostCount > 0
      : tracked.sent > 0;
  };
  return [...ledger.lines.values()].filter(isShown).map((tracked) => {
    const { key, parts, through, readers } = tracked.line;
    const planned = [...new Set([...tracked.line.subjects, ...parts.map(({ subject }) => subject)])];
    const subjects = planned.flatMap((name) => parts.find(({ subject }) => subject === name)?.labels ?? name);
    const isCritical = tracked.line.isCritical || parts.some((part) => part.isCritical);
    const { isRemoved } = tracked;
    return { key, subjects, planned, through, readers, isCritical, isRemoved, ...figuresOf(ledger, tracked, context) };
  });
}

function figuresOf(
  ledger: Ledger,
  tracked: LineLedger,
  context: BalanceContext,
): Pick<BalanceRow, keyof typeof UNMEASURED> {
  const { line } = tracked;
  const { through, consumer } = line;
  const isCore = through.kind === 'core';
  const endsInStream = !isCore && consumer === null;
  const hasOwnPublisher = !tracked.isRemoved && line.publishers.some((name) => context.isOwnProgram(name));
  const stream = isCore ? undefined : ledger.streams.get(through.stream)?.stream;
  const losses = [...tracked.lost]
    .filter(([, { ids }]) => ids.size > 0)
    .map(([cause, { ids, critical }]) => {
      const { text, cure } = explainLoss(cause, line, stream, {
        ...ledger.evidenceOf(tracked),
        maxReplicas: context.maxReplicas,
      });
      return { cause, count: ids.size, critical, text, cure: tracked.isRemoved ? null : cure };
    })
    .toSorted((a, b) => b.count - a.count);
  // The counts to show if the user's program has replaced a stand-in on this line. Losses and repeats that were
  // measured before the replacement are kept. A count of zero becomes `null` (unmeasured), because 0 would wrongly
  // suggest that none have occurred since.
  const partly = {
    ...UNMEASURED,
    lost: tracked.lostCount || null,
    twice: (!endsInStream && tracked.repeated.size) || null,
    losses,
  };
  // Only consumer acks show what the user's program has handled. Its core subscriptions and bucket watches send none,
  // so leave those counts unmeasured.
  if (tracked.hasOwnReader && through.kind !== 'stream') {
    if (hasOwnPublisher) return partly;
    return { ...partly, sent: tracked.sent + tracked.unobserved.size, stored: isCore ? null : tracked.stored.size };
  }
  if (hasOwnPublisher) {
    const waiting = consumer && context.backlogOf(consumer.stream, consumer.name);
    return { ...partly, handled: endsInStream ? null : tracked.handled.size + tracked.foreign, waiting };
  }
  return {
    sent: tracked.sent,
    stored: isCore ? null : endsInStream ? tracked.handled.size : tracked.stored.size,
    handled: endsInStream ? null : tracked.handled.size,
    waiting: tracked.waiting.size,
    lost: tracked.lostCount,
    twice: endsInStream ? null : tracked.hasOwnReader ? partly.twice : tracked.repeated.size,
    losses,
  };
}
