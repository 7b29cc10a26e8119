import { formatCount, formatCountOf } from '#basics/text/count.ts';
import type { FaultKind } from '#broker/cluster/fault/model/fault.ts';
import { ACKED, INDETERMINATE } from '../history/outcome.ts';
import type { Evidence } from './evidence.ts';
import { ackedStored } from './invariants/acked-stored.ts';
import { oneIn } from './rule-of-three.ts';

/**
 * Returns sentences that say what an experiment's run does not prove. They are shown with the verdict, so that the
 * verdict does not claim too much.
 */
export function cannotSay(evidence: Evidence): string[] {
  return [...ofLoss(evidence), ...ofIndeterminate(evidence), ...ofFaults(evidence), ...ofTimes(evidence)];
}

function ofLoss(evidence: Evidence): string[] {
  const acked = countOf(evidence, ACKED);
  const bound = oneIn(acked);
  if (ackedStored.check(evidence).state !== 'holds') return [];
  if (bound === null)
    return [`${formatCountOf(acked, 'acked message')} are too few to estimate how many messages can get lost.`];
  return [
    `None of ${formatCount(acked)} acked messages was lost. With 95 % confidence, fewer than 1 in ${formatCount(bound)} get lost.`,
  ];
}

function ofIndeterminate(evidence: Evidence): string[] {
  const { operations } = evidence.history;
  const total = countOf(evidence, INDETERMINATE);
  if (total === 0) return [];
  const reported = `${formatCountOf(total, 'publish', 'publishes')} had no answer`;
  if (evidence.served?.read.state !== 'complete') return [`${reported}. They may be stored or not.`];
  const indexes = evidence.indexesIn(evidence.served);
  let stored = 0;
  for (let row = 0; row < operations.length; row += 1) {
    if (operations.outcome[row] === INDETERMINATE && indexes[row]! >= 0) stored += 1;
  }
  return [
    `${reported}: ${formatCount(stored)} are stored and ${formatCount(total - stored)} are not. This does not count as a loss.`,
  ];
}

const KILLS: ReadonlySet<FaultKind> = new Set(['node.kill', 'cluster.kill-all']);

function* ofFaults({ history: { faults } }: Evidence): Generator<string> {
  const kinds = faults.flatMap((fault) => fault.recipe?.kind ?? []);
  if (kinds.some((kind) => KILLS.has(kind))) {
    yield 'This run says nothing about power loss: after SIGKILL, the system still writes the cached data to disk.';
  }
  if (kinds.includes('storage.roll-back')) {
    yield (
      'Jetlab simulated the power loss with an earlier copy of the disk. A real power loss usually destroys less ' +
      'data.'
    );
  }
  if (kinds.includes('storage.limit')) {
    yield 'This run says nothing about a full disk: the server reached its own storage limit. A full disk turns JetStream off on the node.';
  }
  if (kinds.some((kind) => kind.startsWith('link.') || kind.startsWith('split'))) {
    yield 'This run says nothing about packet loss: Jetlab cut or held whole connections.';
  }
}

function ofTimes({ history: { lengthMs } }: Evidence): string[] {
  const seconds = Math.round(lengthMs / 1_000);
  return [
    `The times come from one run of ${seconds} s on one machine. Other runs differ: the servers start an election 4 to 9 s ` +
      'after the last heartbeat.',
  ];
}

function countOf({ history: { operations } }: Evidence, outcome: number): number {
  return operations.outcome.reduce((count, item) => count + (item === outcome ? 1 : 0), 0);
}
