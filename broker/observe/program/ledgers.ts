import type { Frame } from '#broker/cluster/link/index.ts';
import { missingUntil, type CallLog } from '../call/call-log.ts';
import { visitInTurns } from '../call/query/in-turns.ts';
import type { CallRecord } from '../call/record.ts';
import { describeFrame, describeKept, type Described } from './describe.ts';
import { deliveryOf, isPublish, sentOf } from './ledger-entries.ts';
import { LEDGER_LENGTH, type Ledger } from './model/ledger.ts';
import { Ring } from './ring.ts';

/** Limits how many passing payloads are searched for marks (words that can be ids), so that a busy program stays fast. */
const MARKED = { burst: 2_000, perSecond: 500 };
/** So many of the latest payloads are searched when a ledger is read from the log. */
const MARKED_IN_LOG = 10_000;

type Entries = Omit<Ledger, 'open'>;

/** Reads the ledger of the time after `from` from the call log. It is whole as far as the log is. */
export async function ledgerInLog(log: CallLog, from: number): Promise<Entries> {
  const { calls, lastId } = log;
  const entries: Entries = { sent: [], taken: [], wholeSince: log.since };
  await visitInTurns(calls, (call) => {
    if (call.at <= from || !(call.isDelivery || isPublish(call))) return;
    const described = describeKept(call, lastId - call.id < MARKED_IN_LOG);
    if (described === null) return;
    if (call.isDelivery) entries.taken.push(deliveryOf(call, described));
    else entries.sent.push(sentOf(call, described));
  });
  for (const memory of log.programs) entries.wholeSince = Math.max(entries.wholeSince, missingUntil(memory));
  return entries;
}

/**
 * Holds the publishes and deliveries of a trial or a test, whose verdict needs more than the log promises: each message
 * at any rate, the hashes of long payloads, and all this while the log is off.
 */
export class HeldLedger {
  readonly #since = Date.now();
  readonly #sent = new Ring<{ at: number; call: CallRecord; described: Described }>(LEDGER_LENGTH);
  readonly #taken = new Ring<{ at: number; call: CallRecord; described: Described }>(LEDGER_LENGTH);
  #marksLeft = MARKED.burst;
  #markedAt = this.#since;

  /** Takes a publish or a delivery that has just begun. */
  add(call: CallRecord, frame: Frame): void {
    const { at } = call;
    this.#marksLeft = Math.min(MARKED.burst, this.#marksLeft + ((at - this.#markedAt) * MARKED.perSecond) / 1_000);
    this.#markedAt = at;
    const withMarks = this.#marksLeft >= 1;
    if (withMarks) this.#marksLeft--;
    const described = describeFrame(frame, withMarks);
    (call.isDelivery ? this.#taken : this.#sent).add({ at, call, described });
  }

  read(from: number): Entries {
    return {
      sent: this.#sent.after(from).map(({ call, described }) => sentOf(call, described)),
      taken: this.#taken.after(from).map(({ call, described }) => deliveryOf(call, described)),
      wholeSince: Math.max(this.#since, this.#sent.droppedUntil, this.#taken.droppedUntil),
    };
  }
}
