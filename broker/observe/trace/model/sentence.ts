import { formatCount } from '#basics/text/count.ts';
import { formatLength } from '#basics/text/elapsed.ts';
import { overlapOf, touches } from './incidents.ts';
import type { Incident, Span } from './trace.ts';
import { isFailedSend, type Way } from './way.ts';

/** A shorter delay is no reason worth giving, nor is one that is a smaller part of the whole. */
const [NOTABLE_MS, NOTABLE_SHARE] = [100, 0.25];
const [MAX_REASONS, MAX_DELAYS] = [3, 2];
/** The shares of a delay that an incident must cover to be its reason, and to be named at all. */
const [MOST, A_PART] = [0.7, 0.05];

/** Says where a message got to, how long that took, and why. It uses only the counted spans. */
export function sentenceOf(way: Way, incidents: readonly Incident[]): string {
  const [failure] = way.failures;
  const [open] = way.open;
  const end = failure ?? open;
  const goal = way.goal;
  const onItsWay = end === undefined ? [] : way.before(end);
  const after = (at: number) => `after ${formatLength(at - way.start)}`;
  const stop = failure ? failed(failure, after(way.endOf(failure))) : open && goesOn(open, way, incidents);
  // What the message reached on its way to a failure goes without saying.
  const isAside = goal !== undefined && !onItsWay.includes(goal) && goal.endedAt !== null;
  const reached = stop === undefined || isAside ? arrived(way, after) : undefined;
  const head = [reached, stop].filter(Boolean).join(', but ');
  const target = reached !== undefined ? (goal ?? way.last) : end;
  const reasons = target === undefined ? [] : reasonsOf(target, way, incidents);
  // Naks are the reason for a delay and for giving up, and only came before any other failure.
  const joint = target === failure && failure?.outcome !== 'given-up' ? '; before that, ' : ': ';
  const text = `${head}${reasons.length === 0 ? '' : joint}${reasons.join(', then ')}${end === undefined ? endingOf(way, after) : ''}`;
  // The name of a program keeps its letter case.
  return `${text.replace(/^(?:it|no|the|came|reached|answered|stored|dropped|sent) /, (word) => word.charAt(0).toUpperCase() + word.slice(1))}.`;
}

/** Names the span that ends last, if that is much later than the goal. */
function endingOf(way: Way, after: (at: number) => string): string {
  const { goal, last, start, roots } = way;
  if (
    goal === undefined ||
    last === undefined ||
    last.program === null ||
    (roots.includes(last) && last.name === 'request')
  )
    return '';
  const laterMs = way.endOf(last) - way.endOf(goal);
  const isNotable = laterMs >= Math.max(NOTABLE_MS, NOTABLE_SHARE * (way.endOf(last) - start));
  return isNotable ? `; ${last.program} was done ${after(way.endOf(last))}` : '';
}

function arrived(way: Way, after: (at: number) => string): string {
  const { goal, roots } = way;
  const root = roots.findLast(({ kind }) => kind !== 'wait');
  if (root === undefined) return 'the log has nothing of it';
  if (root.name === 'request' && root.outcome === 'answered') {
    const by = way.childrenOf(root).find(({ outcome }) => outcome === 'replied')?.program;
    const answered = `answered${by ? ` by ${by}` : ''} ${after(way.endOf(root))}`;
    const isOnlyAsked = goal === undefined || way.parentOf(goal)?.name === 'request';
    return isOnlyAsked ? answered : `${answered}, and reached ${goal.program} ${after(goal.at)}`;
  }
  if (goal === root) return `reached ${root.program}, and which publish that was is a guess`;
  if (goal === undefined) return notDelivered(root, way, after);
  const answer = { acked: 'acked', replied: 'answered' }[goal.outcome as string];
  const isBack =
    goal.program === root.program && way.spans.some(({ program }) => program !== null && program !== root.program);
  if (answer === undefined) return `${isBack ? 'came back to' : 'reached'} ${goal.program} ${after(goal.at)}`;
  return `reached ${goal.program} and was ${answer} ${after(way.endOf(goal))}`;
}

function notDelivered(root: Span, way: Way, after: (at: number) => string): string {
  const message = `${root.stream} #${root.sequence}`;
  const stored = way.roots.find(({ outcome, kind }) => outcome === 'stored' || kind === 'stored');
  if (stored === undefined && root.outcome === 'duplicate') return `dropped as a duplicate of ${message}`;
  if (stored === undefined && root.sequence === null) return `sent on ${root.subject}, and the log shows no more of it`;
  const outcomes = new Set(way.spans.map(({ outcome }) => outcome));
  const rest = outcomes.has('unseen')
    ? ', and the log has no delivery of it'
    : outcomes.has('filtered')
      ? ', where every consumer filters it out'
      : outcomes.has('no-consumer')
        ? ', which has no consumer'
        : '';
  const { stream, sequence, kind, endedAt, at } = stored ?? root;
  const place = stream?.startsWith('KV_') ? `revision ${sequence} in ${stream.slice(3)}` : `#${sequence} in ${stream}`;
  return `stored${kind === 'send' ? ` ${after(endedAt ?? at)}` : ''} as ${place}${rest}`;
}

function failed(span: Span, after: string): string {
  const { program, name, target, stream, consumer, outcome, result } = span;
  switch (outcome) {
    case 'terminated':
      return `${program} terminated it ${after}${result.includes(':') ? ` (${result.replace(/^.*?: /, '')})` : ''}`;
    case 'given-up':
      return `${stream}/${consumer} gave up on it ${after}`;
    case 'removed':
      return `${stream} removed it before ${consumer} delivered it`;
    case 'not-received':
      return `no program received the publish of ${program} on ${target}`;
    case 'unanswered':
      return `the ${name} of ${program} on ${target} got no answer`;
    default:
      return `the ${name} of ${program} on ${target} failed ${after} (${result})`;
  }
}

function goesOn(span: Span, way: Way, incidents: readonly Incident[]): string {
  const { kind, program, name, target, stream, consumer, outcome } = span;
  const soFar = formatLength(way.now - span.at);
  if (kind === 'input') return `it has been in ${program} for ${soFar}`;
  if (kind === 'send') return `the ${name} of ${program} on ${target} has had no answer for ${soFar}`;
  const waits = `it has waited ${soFar}`;
  const why = incidentWords(span, way, incidents);
  if (why !== null) return `${waits} ${why}`;
  if (outcome === 'unread' || outcome === 'paused') return `${waits} in ${stream}, because ${span.result}`;
  return span.delivery === null ? `${waits} in ${stream} for ${consumer}` : `${waits} to be delivered again`;
}

/** What held the message up on its way to a span, in the order in which it happened. */
function reasonsOf(target: Span, way: Way, incidents: readonly Incident[]): string[] {
  const before = way.before(target).filter(({ endedAt }) => endedAt !== null);
  const totalMs = way.endOf(target) - way.start;
  const reasons: { at: number; text: string }[] = [];
  const returned = before.filter(({ kind, outcome }) => kind === 'input' && RETURNS[outcome] !== undefined);
  for (const all of Map.groupBy(returned, ({ program, outcome }) => `${program} ${RETURNS[outcome]}`).values()) {
    const [{ at, program, outcome }] = all as [Span];
    reasons.push({ at, text: `${program} ${RETURNS[outcome]}${all.length === 1 ? '' : ` ${timesOf(all.length)}`}` });
  }
  const delays = delaysOf(before, way, target).filter((span) => span.kind !== 'input' || !RETURNS[span.outcome]);
  const lengthOf = (span: Span) => way.endOf(span) - span.at;
  const isNotable = (span: Span) =>
    lengthOf(span) >= NOTABLE_MS &&
    (lengthOf(span) >= NOTABLE_SHARE * totalMs || incidentWords(span, way, incidents) !== null);
  // Of the attempts of a publish, the first stands for all.
  const notable = delays
    .filter(isNotable)
    .filter((span, at, all) => span.kind !== 'send' || all[at - 1]?.endedAt !== span.endedAt);
  for (const span of notable.toSorted((a, b) => lengthOf(b) - lengthOf(a)).slice(0, MAX_DELAYS)) {
    const text = delayWords(span, way, incidents);
    if (text !== null) reasons.push({ at: span.at, text });
  }
  const texts = reasons
    .toSorted((a, b) => a.at - b.at)
    .slice(-MAX_REASONS)
    .map(({ text }) => text);
  // A fault is named once.
  return texts.map((text, at) =>
    incidents.reduce((own, { clause }) => {
      const after = ` after ${clause}`;
      return clause !== '' && texts.slice(0, at).some((earlier) => earlier.includes(after))
        ? own.replace(after, '')
        : own;
    }, text),
  );
}

const RETURNS: Partial<Record<Span['outcome'], string>> = {
  naked: "nak'ed it",
  redelivered: 'left it without an ack',
  unanswered: 'left it without an ack',
};

/**
 * The times on a way that can explain its length. A program's time ends when it passes the message on, and all attempts
 * of one publish are one time.
 */
function delaysOf(before: readonly Span[], way: Way, target: Span): Span[] {
  return before.flatMap((span, at): Span[] => {
    const later = before.slice(at + 1);
    if (span.kind === 'wait') return span.consumer === null ? [] : [span];
    if (span.kind === 'send') {
      const attempts = later.filter(
        (other) => other.parent === span.parent && other.kind === 'send' && isFailedSend(span),
      );
      const last = attempts.at(-1) ?? span;
      const isAsking = span.name === 'request' && way.childrenOf(span).length > 0;
      return isAsking ? [] : [{ ...span, stream: last.stream ?? span.stream, endedAt: last.endedAt }];
    }
    if (span.kind !== 'input') return [];
    const passedOnAt = span === target ? undefined : later.find(({ parent }) => parent === span.id)?.at;
    return [{ ...span, endedAt: Math.min(passedOnAt ?? Infinity, way.endOf(span)) }];
  });
}

function delayWords(span: Span, way: Way, incidents: readonly Incident[]): string | null {
  const { kind, program, name, stream, consumer, delivery } = span;
  const length = formatLength(way.endOf(span) - span.at);
  const why = incidentWords(span, way, incidents);
  if (kind === 'input') return `it was in ${program} for ${length}${why === null ? '' : `, ${why}`}`;
  if (why !== null) return `it waited ${length} ${why}`;
  if (kind === 'send')
    return `${program} ${isFailedSend(span) ? `retried the ${name}` : 'waited for the answer'} for ${length}`;
  // The naks, or the missing ack, are a reason already.
  return delivery === null ? `it waited ${length} in ${stream} for ${consumer}` : null;
}

/** The incident that explains a span: "for a leader of ORDERS after you killed n2". */
function incidentWords(span: Span, { now }: Way, incidents: readonly Incident[]): string | null {
  const lengthMs = (span.endedAt ?? now) - span.at;
  const shareOf = (incident: Incident) => overlapOf(incident, span, now) / lengthMs;
  // What a program does with a message takes its time, whatever happens to the nodes.
  const explains = ({ about }: Incident) => span.kind !== 'input' || about.includes(span.program ?? '');
  const [incident] = incidents
    .filter(
      (each) => touches(each, span, now) && explains(each) && shareOf(each) >= (each.kind === 'fault' ? MOST : A_PART),
    )
    .toSorted((a, b) => Number(a.kind === 'fault') - Number(b.kind === 'fault') || shareOf(b) - shareOf(a));
  if (incident === undefined) return null;
  const after = incident.clause === '' ? '' : `after ${incident.clause}`;
  if (incident.kind === 'fault') return after || null;
  const leader = `for a leader of ${incident.about[0]} ${after}`.trim();
  if (shareOf(incident) >= MOST) return leader;
  return span.endedAt === null ? null : `(${formatLength(overlapOf(incident, span, now))} of it ${leader})`;
}

function timesOf(count: number): string {
  return count === 2 ? 'twice' : `${formatCount(count)} times`;
}
