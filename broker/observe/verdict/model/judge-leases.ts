import { isKeyWrite, type Sent } from '../../program/model/ledger.ts';
import { isInPeriod, type Evidence } from './evidence.ts';
import type { Tally } from './tally.ts';
import type { Lease } from './verdict.ts';
import type { WorkRecords } from './work-records.ts';

const MAX_LEASES = 20;

/**
 * Returns the programs' leases. A lease is a KV key that a program acquires with a conditional write and then keeps
 * rewriting, independently of any input. If one of two instances was stalled, this also adds a mistake to `tally` when
 * an instance overwrites the lease that the other one holds.
 */
export function judgeLeases({ results }: WorkRecords, evidence: Evidence, tally: Tally): Lease[] {
  const { ledger, programs, stalledAt } = evidence;
  const writes = ledger.sent.filter(
    (sent) => isKeyWrite(sent) && programs.includes(sent.program) && !results.has(sent),
  );
  const leases = [...Map.groupBy(writes, ({ subject }) => subject).values()].flatMap((all): Lease[] => {
    const stored = all.filter(({ answer }) => answer === 'stored');
    const taken = all.find(({ isConditional }) => isConditional);
    if (taken === undefined) return [];
    const judged = stored.filter(({ at }) => isInPeriod(at, evidence));
    if (stalledAt !== undefined)
      judgeHolders(
        judged.filter(({ at }) => at > stalledAt),
        tally,
      );
    return judged.length === 0 ? [] : [{ program: taken.program, subject: taken.subject, writes: judged.length }];
  });
  return leases.toSorted((a, b) => b.writes - a.writes).slice(0, MAX_LEASES);
}

function judgeHolders(stored: readonly Sent[], tally: Tally): void {
  const taken = stored.find(({ isConditional }) => isConditional);
  if (taken === undefined) return;
  let holder = taken.connection;
  for (const write of stored.filter(({ at }) => at > taken.at)) {
    if (write.isConditional) holder = write.connection;
    if (write.connection === holder) continue;
    const did = `One instance was stalled, and the other took the key as revision ${taken.sequence}. Then the first wrote the key without checking its revision.`;
    return tally.add('lease-overwritten', write, did);
  }
}
