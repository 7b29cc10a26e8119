import { placeOfMessage } from '../call/call-buffer.ts';
import { isProblem } from '../call/model/call.ts';
import { levelOf } from '../call/query/describe-call.ts';
import { visitInTurns } from '../call/query/in-turns.ts';
import type { CallRecord } from '../call/record.ts';
import { shapeOf } from '../program/model/ledger.ts';
import { grow, type Grown } from './grow.ts';
import { incidentsOf } from './model/incidents.ts';
import { summaryOf } from './model/summary.ts';
import type { Incident, ListedTrace, Tie, TraceList, TraceQuery, TraceStart } from './model/trace.ts';
import { treeOf } from './read-trace.ts';
import { isPublish, type Snapshot } from './snapshot.ts';
import { Stored } from './stored.ts';
import { Outside, type Step, type Ties } from './ties.ts';

/** A list has so many of the newest traces, and so many of those with a failed call and with the longest calls. */
const [NEWEST, FAILED, SLOWEST] = [100, 50, 20];
/** The most spans of one listed trace, and of all together. */
const [SPANS, ALL_SPANS] = [300, 10_000];
/** A trace is slow from the first time on, or from the second if that is so many times the usual. */
const [SLOW_MS, NOTABLE_MS, MUCH_SLOWER] = [1_000, 100, 5];

/** Lists traces: those with a text in a message, or else the recent ones. Failed and slow ones come first. */
export async function listTraces(
  { search }: TraceQuery,
  incidents: readonly Incident[],
  ties: Ties,
): Promise<TraceList> {
  const { snapshot } = ties;
  const calls = [...snapshot.sends.all.filter(isPublish), ...snapshot.receives.all, ...snapshot.deliveries.all]
    .filter(({ client }) => !client.isOwn)
    .sort((a, b) => a.id - b.id);
  const sources: [CallRecord[], number][] =
    search === undefined
      ? [
          [calls.filter((call) => isProblem(levelOf(call))), FAILED],
          [slowestOf(snapshot), SLOWEST],
          [calls, NEWEST],
        ]
      : [[await withText(calls, search), NEWEST]];
  const seen = new Set<Step>();
  const traces: Omit<ListedTrace, 'isSlow'>[] = [];
  let hasMore = false;
  for (const [all, max] of sources) {
    const [enough, spansBefore] = [traces.length + max, seen.size];
    for (const call of all.toReversed()) {
      if (seen.has(call)) continue;
      hasMore = traces.length >= enough || seen.size - spansBefore > ALL_SPANS;
      if (hasMore) break;
      // A search stays with its match, even if only a guess ties that to a first cause.
      const root = rootOf(call, ties, seen, search !== undefined);
      if (root === null) continue;
      const grown = await grow(root, ties, SPANS);
      remember(grown, seen, search !== undefined);
      traces.push(listed(grown, incidents, ties));
    }
  }
  return { traces: ranked(traces), hasMore };
}

/** The first cause of a call; `null` if a listed trace has it. */
function rootOf(call: CallRecord, ties: Ties, seen: Set<Step>, stopsAtGuess: boolean): Step | null {
  let step: Step = call;
  for (let depth = 0; depth < SPANS / 4; depth++) {
    seen.add(step);
    const cause = ties.causeOf(step);
    if (cause === null || (stopsAtGuess && isGuessedCause(cause.tie))) break;
    if (seen.has(cause.step)) return null;
    step = cause.step;
  }
  return step;
}

/** Which of several equal publishes a program has got matters little, so only the cause of a send counts here. */
function isGuessedCause(tie: Tie | null): boolean {
  return tie?.certainty === 'guess' && tie.by !== 'same message';
}

function remember({ roots, path }: Grown, seen: Set<Step>, stopsAtGuess: boolean): void {
  const all = stopsAtGuess && path.length > 1 ? path.slice(-1) : [...roots];
  for (const { step, effects } of all) {
    seen.add(step);
    for (const effect of effects) if (!stopsAtGuess || !isGuessedCause(effect.tie)) all.push(effect);
  }
}

function listed(grown: Grown, incidents: readonly Incident[], ties: Ties): Omit<ListedTrace, 'isSlow'> {
  const tree = treeOf(grown, ties);
  const { spans, focus, isCut } = tree;
  const first = spans[focus];
  // The attempt that was stored names a message best.
  const stored = spans.find(
    ({ parent, sequence, subject }) => parent === null && sequence !== null && subject === first?.subject,
  );
  const isNamed = stored !== undefined && first?.parent === null && !first.subject.startsWith('$');
  return {
    ...summaryOf(tree, incidentsOf(tree, incidents)),
    start: startOf(grown.path.at(-1)?.step as Step),
    title: isNamed ? `${stored.stream} #${stored.sequence}` : tree.title,
    program: first?.program ?? null,
    subject: first?.subject ?? '',
    spans: spans.length,
    isCut,
  };
}

function startOf(step: Step): TraceStart {
  if (step instanceof Outside) return { call: step.receives[0]?.id ?? 0 };
  if (!(step instanceof Stored)) return { call: step.id };
  const { stream, sequence, account } = step;
  return { stream, sequence, ...(account !== null && { account }) };
}

function ranked(traces: readonly Omit<ListedTrace, 'isSlow'>[]): ListedTrace[] {
  const judged = [...Map.groupBy(traces, ({ subject }) => shapeOf(subject)).values()].flatMap((alike) => {
    const usualMs = alike.map(({ totalMs }) => totalMs).sort((a, b) => a - b)[alike.length >> 1] ?? 0;
    const slowMs = Math.min(SLOW_MS, Math.max(NOTABLE_MS, MUCH_SLOWER * usualMs));
    return alike.map((trace) => ({ ...trace, isSlow: trace.totalMs >= slowMs }));
  });
  const rankOf = ({ level, isSlow }: ListedTrace) => (level === 'error' ? 0 : isSlow ? 1 : level === 'warning' ? 2 : 3);
  return judged.sort((a, b) => rankOf(a) - rankOf(b) || (rankOf(a) === 1 ? b.totalMs - a.totalMs : b.at - a.at));
}

/** The calls that took longest or came latest after their publish, the slowest last. */
function slowestOf(snapshot: Snapshot): CallRecord[] {
  const slow: { call: CallRecord; ms: number }[] = [];
  const note = (call: CallRecord | undefined, from: number) => {
    const ms = (call?.endedAt ?? call?.at ?? 0) - from;
    if (call !== undefined && ms >= NOTABLE_MS && !call.consumer?.config?.isOrdered) slow.push({ call, ms });
  };
  for (const send of snapshot.sends.all) if (isPublish(send)) note(send, send.at);
  for (const stream of snapshot.streamNames)
    for (const calls of snapshot.bySequence(stream).values()) note(calls.at(-1), calls[0]?.at ?? 0);
  return slow.sort((a, b) => a.ms - b.ms).map(({ call }) => call);
}

/** The calls with a text in subject, headers or payload. If some have it as a whole word, only these: `order-1` is not `order-17`. */
async function withText(calls: readonly CallRecord[], search: string): Promise<CallRecord[]> {
  const literal = search.trim().replaceAll(/[$()*+.?[\\\]^{|}]/g, String.raw`\$&`);
  const [part, word] = [new RegExp(literal, 'iu'), new RegExp(String.raw`(?<![\p{L}\d])${literal}(?![\p{L}\d])`, 'iu')];
  const [parts, words]: [CallRecord[], CallRecord[]] = [[], []];
  await visitInTurns(calls, (call) => {
    const place = placeOfMessage(call);
    const text = `${call.subject}\n${place?.page.bytes.toString('utf8', place.headersAt, place.payloadEnd) ?? ''}`;
    if (part.test(text)) (word.test(text) ? words : parts).push(call);
  });
  return words.length > 0 ? words : parts;
}
