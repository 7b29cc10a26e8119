import { formatCount } from '#basics/text/count.ts';
import { targetOf } from '../call/query/describe-call.ts';
import { CallRecord } from '../call/record.ts';
import { countBefore } from '../correlation/model/block-index.ts';
import { isOfEarlierStream } from './consumer-rows.ts';
import { grow, type Branch, type Grown } from './grow.ts';
import { layOut } from './lay-out.ts';
import { headerOf, messageOfCopy, traceIdOf } from './message.ts';
import type { StoredCopy } from './model/facts.ts';
import { MAX_SPANS, type SpanTree, type TraceStart } from './model/trace.ts';
import { notesOf } from './notes.ts';
import { isInput, isSend } from './snapshot.ts';
import { Stored } from './stored.ts';
import { Outside, type Step, type Ties } from './ties.ts';

/** A message that Jetlab sends reaches a program within this time, or not at all. */
const ARRIVES_WITHIN_MS = 5_000;

/**
 * The spans of a message; `null` if the log has nothing of it.
 *
 * @param copy the message as its stream has it, for one that no call names
 */
export async function readTrace(start: TraceStart, copy: StoredCopy | null, ties: Ties): Promise<SpanTree | null> {
  const step = stepOf(start, copy, ties);
  return step === undefined ? null : treeOf(await grow(step, ties, MAX_SPANS), ties);
}

export function treeOf(grown: Grown, ties: Ties): SpanTree {
  const { snapshot } = ties;
  const { spans, focus } = layOut(grown, ties);
  const first = messageOfStep(grown.path[0]?.step, ties);
  const isCut = grown.hasEarlier || hasCut(grown.roots);
  const cuts = [
    grown.hasEarlier && 'The first span has earlier causes. Ask for its trace to see them.',
    hasCut(grown.roots) &&
      `The trace is cut after ${formatCount(spans.length)} spans. Ask for the trace of a last span to see what follows it.`,
  ];
  return {
    title: titleOf(grown.path.at(-1)?.step as Step),
    id: traceIdOf(first) ?? headerOf(first, 'Nats-Msg-Id'),
    spans,
    focus,
    notes: [...cuts.filter((note) => note !== false), ...notesOf(spans, snapshot)],
    isCut,
    readAt: snapshot.log.clock.now(),
  };
}

function stepOf(start: TraceStart, copy: StoredCopy | null, ties: Ties): Step | undefined {
  const { snapshot, stored } = ties;
  if ('call' in start) {
    const call = snapshot.log.find(start.call);
    if (call === undefined) return undefined;
    if (call.isFolded || (!isSend(call) && !isInput(call)))
      return call.sequence === null
        ? undefined
        : stored.latest(call.stream ?? '', call.sequence, call.client.account, call.at);
    return call;
  }
  if ('stream' in start) {
    const { stream, sequence, account = null } = start;
    if (copy !== null) return stored.ensure(stream, sequence, account, copy.storedAt, messageOfCopy(copy));
    const [latest, facts] = [stored.latest(stream, sequence, account), snapshot.streamNamed(stream, account)];
    return latest && facts && isOfEarlierStream(latest, facts) ? undefined : latest;
  }
  return 'subject' in start ? sentByJetlab(start, ties) : undefined;
}

/** The first message on a subject after a time that no program has published. */
function sentByJetlab({ subject, since }: { subject: string; since: number }, ties: Ties): Step | undefined {
  const { receives, deliveries, log } = ties.snapshot;
  const followed = log.followed.calls.find((call) => call.at >= since && call.subject === subject && isSend(call));
  if (followed !== undefined) return followed;
  const subjects = [subject, ...ties.snapshot.mapped(subject, null).map((mapped) => mapped.subject)];
  const near = [receives, deliveries].flatMap(({ all }) =>
    all.slice(countBefore(all, since), countBefore(all, since + ARRIVES_WITHIN_MS)),
  );
  for (const call of near.filter((each) => subjects.includes(each.subject)).sort((a, b) => a.at - b.at)) {
    const cause = ties.causeOf(call)?.step;
    if (cause === undefined || cause instanceof CallRecord || cause.at < since) continue;
    if (ties.causeOf(cause) === null) return cause;
  }
  return undefined;
}

function titleOf(step: Step): string {
  if (step instanceof Outside) return step.receives[0]?.subject ?? '';
  const { stream, sequence } = step;
  if (step instanceof CallRecord && (sequence === null || step.subject.startsWith('$'))) return targetOf(step)[0];
  return stream?.startsWith('KV_') ? `${stream.slice(3)} revision ${sequence}` : `${stream} #${sequence}`;
}

function messageOfStep(step: Step | undefined, { snapshot }: Ties) {
  if (step instanceof Stored) return step.message;
  const call = step instanceof Outside ? step.receives[0] : step;
  return call === undefined ? null : snapshot.messageOf(call);
}

function hasCut(roots: readonly Branch[]): boolean {
  const all = [...roots];
  for (const { cut, effects } of all) {
    if (cut !== 0) return true;
    for (const effect of effects) all.push(effect);
  }
  return false;
}
