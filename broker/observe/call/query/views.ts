import { subjectMatches } from '#basics/subject/subject.ts';
import { framesOf } from '../call-buffer.ts';
import type { CallLog } from '../call-log.ts';
import type { CallFilter } from '../model/call-log.ts';
import { isProblem } from '../model/call.ts';
import { kindOf } from '../operations.ts';
import { ownSubjectOf } from '../read/subjects.ts';
import type { CallRecord } from '../record.ts';
import { describeCall, levelOf } from './describe-call.ts';
import { visitInTurns } from './in-turns.ts';

const MAX_VIEWS = 8;

interface View {
  /** Its bit in `CallRecord.views`. */
  bit: number;
  /** The version of the log up to which the bits are right. */
  version: number;
}

/**
 * The calls that match a filter. A list asks several times a second, so only calls that have changed are tested again.
 * Each call remembers its results, because a kept list of matches would soon be garbage of the old generation.
 */
export class Views {
  readonly #log: CallLog;
  /** By filter. The one that was used last is the last. */
  readonly #views = new Map<string, View>();

  constructor(log: CallLog) {
    this.#log = log;
  }

  /** The calls that match, oldest first. */
  async matching(filter: CallFilter): Promise<CallRecord[]> {
    const key = JSON.stringify(filter);
    const view = this.#viewOf(key);
    const { version, calls } = this.#log;
    const { bit, version: tested } = view;
    const isMatch = matcherOf(filter);
    const matches: CallRecord[] = [];
    await visitInTurns(calls, (call) => {
      // Between two turns, another filter can have taken the bit.
      const hasBit = view.bit === bit;
      if (hasBit && call.changed > tested) call.views = isMatch(call) ? call.views | bit : call.views & ~bit;
      if (hasBit ? (call.views & bit) !== 0 : isMatch(call)) matches.push(call);
    });
    view.version = version;
    return matches;
  }

  /** Forgets all results, because a program has a new name. */
  clear(): void {
    for (const view of this.#views.values()) view.bit = 0;
    this.#views.clear();
  }

  #viewOf(key: string): View {
    const view = this.#views.get(key) ?? { bit: this.#freeBit(), version: 0 };
    this.#views.delete(key);
    this.#views.set(key, view);
    return view;
  }

  #freeBit(): number {
    const [oldest] = this.#views;
    if (oldest === undefined || this.#views.size < MAX_VIEWS) return 1 << this.#views.size;
    const [key, view] = oldest;
    const { bit } = view;
    view.bit = 0;
    this.#views.delete(key);
    return bit;
  }
}

function matcherOf({ program, subject, search, kind, outcome, errors, since, all, ids, untilId }: CallFilter) {
  const text = search?.toLowerCase();
  return (call: CallRecord): boolean =>
    (ids === undefined ? all === true || !call.isFolded : ids.includes(call.id)) &&
    call.id <= (untilId ?? Infinity) &&
    call.at >= (since ?? 0) &&
    (program === undefined || call.client.label === program || call.client.program === program) &&
    (kind === undefined || kindOf(call.operation) === kind) &&
    (outcome === undefined || call.outcome === outcome) &&
    (errors !== true || isProblem(levelOf(call))) &&
    (subject === undefined || subjectMatches(subjectOf(call), subject)) &&
    (text === undefined || hasText(call, text));
}

/** A reply counts for the subject of its request. */
function subjectOf({ operation, subject, rare }: CallRecord): string {
  return operation === 'reply' ? (rare?.name ?? subject) : (ownSubjectOf(subject) ?? subject);
}

function hasText(call: CallRecord, text: string): boolean {
  const { program, operation, subject, target, targetNote, result, resultNote } = describeCall(call);
  const has = (part: string | Buffer | null) => part?.toString().toLowerCase().includes(text) === true;
  return (
    has(`${program} ${operation} ${target} ${targetNote} ${result} ${resultNote}\n${subject}`) ||
    framesOf(call).some(({ headers, payload }) => has(headers) || has(payload))
  );
}
