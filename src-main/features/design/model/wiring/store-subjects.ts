import type { Design, PlannedStream } from '../document.ts';
import { joined, streamNameFor } from '../lint/fixes.ts';
import { checkStreamSubjects } from '../lint/stream-rules.ts';
import { originsOf } from '../system/routes.ts';
import type { Subject } from '../system/system.ts';
import { checkStream, chosenSubjects, isPushConsumerOf } from './assets.ts';
import { boxesOf } from './boxes.ts';
import { refuse, serverRefuses, withSubjects, type Refused } from './make-offer.ts';
import { newStream } from './new-items.ts';
import type { Canvas } from './offer.ts';
import { streamPatternsOf, wildcardsOver } from './patterns.ts';

/** One way to extend a stream's subjects so that it stores some planned subjects. */
export interface Storing {
  stream: PlannedStream;
  /** The patterns that the stream gains. */
  patterns: readonly string[];
  /** The planned subjects that the stream newly stores with these patterns. */
  subjects: readonly Subject[];
}

/** Creates a stream that is named after the domain of the subjects. It has no subjects yet. */
export function streamFor({ design }: Canvas, subjects: readonly Subject[]): PlannedStream {
  return newStream(design, streamNameFor(subjects[0]?.domain ?? '').replace(/^(KV|OBJ)_/, '$1'));
}

/**
 * Returns the ways to make a stream store the `wanted` subjects: each level of wildcard within their domain, widest
 * first, then those beyond the domain, and last the exact subjects. No wildcard captures a subject that belongs
 * elsewhere. Subjects that some stream already stores are skipped.
 */
export function storings(
  canvas: Canvas,
  wanted: readonly Subject[],
  stream: PlannedStream,
): [Storing, ...Storing[]] | Refused {
  const { design } = canvas;
  const boxes = boxesOf(canvas);
  const reasons = wanted.map((subject) => checkSubject(canvas, subject, stream));
  const possible = wanted.filter((_, at) => reasons[at] === null);
  if (possible.length === 0)
    return reasons.find((reason) => reason?.refusal.isOfServer) ?? reasons[0] ?? refuse('There is no subject.');
  // Leave out the loss-tolerant subjects, unless all of the subjects are loss-tolerant.
  const lasting = possible.filter((subject) => !isTolerant(subject));
  const subjects = lasting.length > 0 ? lasting : possible;
  const isOwn = (subject: Subject): boolean => boxes.storeOf(subject)?.name === stream.name;
  const fits = (subject: Subject): boolean =>
    subjects.includes(subject) ||
    isOwn(subject) ||
    (!isTolerant(subject) && checkSubject(canvas, subject, stream) === null);
  const under = (patterns: readonly string[]): Subject[] => [
    ...new Set(patterns.flatMap((pattern) => [...boxes.subjects.colliding(pattern)])),
  ];
  const storing = (patterns: readonly string[], taken: readonly Subject[]): Storing => ({
    stream: { ...stream, subjects: joined(chosenSubjects(design, stream), patterns) },
    patterns,
    subjects: taken,
  });
  const levels = (isBeyondDomain: boolean): Storing[] =>
    wildcardsOver(subjects, isBeyondDomain)
      .map((wildcard) => streamPatternsOf(design, wildcard))
      .filter((patterns) =>
        under(patterns).every(
          (subject) => fits(subject) && (isBeyondDomain || isOwn(subject) || subject.domain === subjects[0]?.domain),
        ),
      )
      .map((patterns) =>
        storing(
          patterns,
          under(patterns).filter((subject) => !isOwn(subject)),
        ),
      )
      .filter((way) => checkStoring(canvas, way) === null);
  const exact = storing(
    joined(
      [],
      subjects.flatMap(({ name }) => streamPatternsOf(design, name)),
    ),
    subjects,
  );
  const refused = checkStoring(canvas, exact);
  const [first, ...narrower] = levels(false);
  const last =
    refused || [first, ...narrower].some((way) => way?.patterns.join(' ') === exact.patterns.join(' ')) ? [] : [exact];
  if (!first) return refused ?? [exact];
  return [first, ...narrower, ...levels(true), ...last];
}

/**
 * Returns why the server would refuse the stream with its new subjects, or `null`. A drag checks every stream, so the
 * slow `checkStream` runs only if the subjects are invalid or overlap, or if a republish, mirror, source or push
 * consumer could form a cycle.
 */
function checkStoring(canvas: Canvas, { stream, patterns }: Storing): Refused | null {
  const { stores } = boxesOf(canvas);
  const own = { name: stream.name, subjects: stream.subjects ?? [] };
  const isSuspect =
    stream['republish'] != null ||
    originsOf(stream).length > 0 ||
    canvas.design.consumers.some((consumer) => isPushConsumerOf(consumer, stream)) ||
    patterns.some((pattern) => [...stores.colliding(pattern)].some(({ name }) => name !== stream.name)) ||
    checkStreamSubjects(own, []).some(({ severity }) => severity === 'error');
  return isSuspect ? checkStream(canvas.design, stream) : null;
}

function isTolerant({ planned }: Subject): boolean {
  return planned.durability === 'loss-tolerant' && planned.keep === undefined;
}

function checkSubject(canvas: Canvas, subject: Subject, stream: PlannedStream): Refused | null {
  const boxes = boxesOf(canvas);
  const patterns = streamPatternsOf(canvas.design, subject.name);
  const other = patterns
    .flatMap((pattern) => [...boxes.stores.colliding(pattern)])
    .find(({ name }) => name !== stream.name);
  const through = boxes.routesOf(subject).find(({ stores }) => stores.at(-1)?.name === stream.name)?.stores;
  if (through)
    return refuse(
      through.length === 1
        ? `${stream.name} stores it already.`
        : `${stream.name} copies it already from ${through.at(-2)?.label}.`,
    );
  const owner = other ?? boxes.storeOf(subject);
  if (owner) {
    const instead = originsOf(stream).some(({ name }) => name === owner.name)
      ? `${stream.name} copies only other subjects of ${owner.label}. Change that filter in its inspector.`
      : `Draw ${owner.label} to ${stream.name} to copy it.`;
    return (other ? serverRefuses : refuse)(`${owner.label} stores it already.`, instead);
  }
  if (stream['mirror'] != null)
    return serverRefuses(
      `${stream.name} is a mirror, and takes no subjects.`,
      'Draw it to the stream that is mirrored.',
    );
  const mapped = canvas.system.mappings.find(({ from }) => from === subject);
  if (mapped)
    return refuse(`A mapping turns it into ${mapped.to.name} first.`, `Draw ${mapped.to.name} to ${stream.name}.`);
  if (subject.planned.kind === 'request')
    return refuse('A stream would answer each request with its ack.', 'Draw it to the service that replies.');
  return null;
}

/** Declares subjects that a line has just stored. Undeclared, Play would pass a design that loses them. */
export function withCritical(design: Design, subjects: readonly Subject[]): Design {
  const drawn = subjects.filter((subject) => subject.planned.durability === undefined || isTolerant(subject));
  return withSubjects(
    design,
    drawn.map(({ name }) => name),
    () => ({ durability: 'loss-critical' }),
  );
}
