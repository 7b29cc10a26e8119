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
/** A view holds calls that the log has dropped since, so it does not stay long. */
const KEPT_MS = 5_000;

interface View {
  matches: CallRecord[];
  version: number;
  expiry: NodeJS.Timeout;
}

/** The calls that match a filter. A list asks several times a second, so only calls that have changed are tested again. */
export class Views {
  readonly #log: CallLog;
  readonly #views = new Map<string, View>();
  /** Counts the changes of names. A result that was begun before one is not kept. */
  #names = 0;

  constructor(log: CallLog) {
    this.#log = log;
  }

  /** The calls that match, oldest first. */
  async matching(filter: CallFilter): Promise<CallRecord[]> {
    const key = JSON.stringify(filter);
    const { matches: before = [], version: tested = 0 } = this.#views.get(key) ?? {};
    const { version, calls } = this.#log;
    const names = this.#names;
    const matches = tested === version ? before : [];
    const isMatch = matcherOf(filter);
    let at = 0;
    if (tested !== version) {
      await visitInTurns(calls, (call) => {
        while ((before[at]?.id ?? Infinity) < call.id) at++;
        if (call.changed > tested ? isMatch(call) : before[at] === call) matches.push(call);
      });
    }
    if (names !== this.#names) return matches;
    this.#drop(key);
    if (this.#views.size >= MAX_VIEWS) this.#drop(this.#views.keys().next().value ?? '');
    this.#views.set(key, { matches, version, expiry: setTimeout(() => this.#drop(key), KEPT_MS).unref() });
    return matches;
  }

  /** Forgets all results, because a program has a new name. */
  clear(): void {
    this.#names++;
    for (const key of this.#views.keys()) this.#drop(key);
  }

  #drop(key: string): void {
    clearTimeout(this.#views.get(key)?.expiry);
    this.#views.delete(key);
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
